#include "node/monitoring/json_log.hpp"

#include "base/core/text/letters.hpp"
#include "base/json/document.hpp"
#include "base/json/times.hpp"

#include <algorithm>
#include <map>

namespace sluice::node {

namespace {

constexpr std::string_view log_key_letters = "abcdefghijklmnopqrstuvwxyz0123456789-_";

/// The length of the key if the text begins with "key=", else 0.
std::size_t log_key_size(std::string_view text) {
  auto end = text.find_first_not_of(log_key_letters);
  return end != std::string_view::npos && text[end] == '=' ? end : 0;
}

/// A value without quotes ends before the next key, or before the explanation.
std::size_t log_value_size(std::string_view text) {
  for (auto at = text.find(' '); at != std::string_view::npos; at = text.find(' ', at + 1)) {
    if (at > 0 && text[at - 1] == ':')
      return at - 1;
    if (log_key_size(text.substr(at + 1)) > 0)
      return at;
  }
  return text.size();
}

/// Of two equal keys the first counts: quoted outside text comes later in a line.
std::map<std::string_view, std::string_view> log_fields(std::string_view text) {
  std::map<std::string_view, std::string_view> fields;
  while (text.starts_with(' ') && log_key_size(text.substr(1)) > 0) {
    auto key = text.substr(1, log_key_size(text.substr(1)));
    text.remove_prefix(key.size() + 2);
    auto closing = text.starts_with('"') ? text.find('"', 1) : std::string_view::npos;
    bool is_quoted = closing != std::string_view::npos;
    auto size = is_quoted ? closing + 1 : log_value_size(text);
    fields.try_emplace(key, is_quoted ? text.substr(1, closing - 1) : text.substr(0, size));
    text.remove_prefix(size);
  }
  return fields;
}

} // namespace

std::string json_log_line(const log_record& r) {
  auto whole = on_one_line(r.text);
  std::string_view text = whole;
  auto event = text.substr(0, text.find_first_of(" :"));
  bool has_event = event.find('.') != std::string_view::npos;
  auto fields = log_fields(has_event ? text.substr(event.size()) : std::string_view{});
  auto id = fields.extract("request-id");
  std::string line;
  json::json_writer w{line};
  w.begin_object().field("time", json::to_text(r.time)).field("level", r.level).field("node", on_one_line(r.node));
  if (has_event)
    w.field("event", event);
  if (id || !r.request_id.empty())
    w.field("requestId", id ? id.mapped() : r.request_id);
  w.field("message", text).key("fields").begin_object();
  for (const auto& [key, value] : fields)
    w.field(key, value);
  w.end_object().end_object();
  return line;
}

} // namespace sluice::node
