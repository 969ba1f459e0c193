#include "api/http/requests/request_parsing.hpp"

#include "base/core/text/ascii.hpp"
#include "base/core/text/edited_text.hpp"

#include <boost/beast/core/string.hpp>

#include <algorithm>
#include <charconv>
#include <utility>

namespace sluice::http {

result<json::document> json_body(const net::request& r, const net::server_limits& limits) {
  std::string_view type = r.content_type;
  type = type.substr(0, type.find(';'));
  while (type.ends_with(' '))
    type.remove_suffix(1);
  bool is_json = boost::beast::iequals(boost::beast::string_view{type.data(), type.size()}, "application/json");
  if (!is_json)
    return error{errc::unsupported_media_type, "the body must be application/json"};
  json::json_limits allowed;
  if (r.body.size() > limits.body_bytes_max)
    allowed.values_max = 4'000'000; // enough for an event file of 200 000 seats
  std::string_view body = r.body;
  if (body.starts_with("\xEF\xBB\xBF"))
    body.remove_prefix(3); // a byte-order mark, from an editor that writes one
  auto parsed = json::parse_json(body, allowed);
  if (!parsed)
    return error{errc::bad_json, "the body is not valid JSON: " + parsed.why().detail};
  if (parsed->is != json::document::kind::object)
    return error{errc::bad_json, "the body must be a JSON object"};
  return parsed;
}

result<json::document> optional_json_body(const net::request& r, const net::server_limits& limits) {
  if (!r.body.empty() && trimmed_view(r.body, " \r\n") != "null")
    return json_body(r, limits);
  json::document empty;
  empty.is = json::document::kind::object;
  return empty;
}

net::response validation_problem(std::span<const json::document_error> mistakes, std::string_view request_id,
                                 std::string_view path, std::string_view summary) {
  // A single mistake of status 400, such as an unknown field, makes the whole answer 400; otherwise it is 422.
  auto worst =
      std::find_if(mistakes.begin(), mistakes.end(), [](const auto& m) { return net::status_of(m.code) == 400; });
  const auto& first = worst == mistakes.end() ? mistakes.front() : *worst;
  constexpr std::size_t listed_max = 100;
  std::string extra = ",\"errors\":";
  json::json_writer w{extra};
  w.begin_array();
  for (const auto& m : mistakes.first(std::min(mistakes.size(), listed_max)))
    w.begin_object()
        .field("pointer", m.pointer)
        .field("detail", m.detail)
        .field("code", code_of(m.code))
        .field("cause", m.cause)
        .end_object();
  w.end_array();
  return net::problem(first.code, summary.empty() ? first.pointer + " " + first.detail : std::string{summary},
                      request_id, path, extra);
}

result<std::uint64_t> query_number(const net::request& r, std::string_view name, std::uint64_t otherwise) {
  auto text = r.parameter(name);
  if (!text)
    return otherwise;
  std::uint64_t value = 0;
  const auto* end = text->data() + text->size();
  auto parsed = std::from_chars(text->data(), end, value);
  if (parsed.ec == std::errc{} && parsed.ptr == end && value <= std::uint64_t{1} << 53)
    return value;
  return error{errc::bad_value, std::string{name} + " must be a whole number"};
}

result<std::chrono::milliseconds> query_wait(const net::request& r, std::chrono::milliseconds most) {
  auto ms = query_number(r, "waitMs", 0);
  if (!ms)
    return ms.why();
  return std::min(std::chrono::milliseconds{static_cast<std::int64_t>(*ms)}, most);
}

std::optional<std::chrono::milliseconds> preferred_wait(const net::request& r, std::chrono::milliseconds most) {
  // RFC 7240: names in any letter case, values also in quotes, several separated by commas.
  std::string text;
  for (char c : r.prefer)
    if (c != ' ' && c != '\t' && c != '"')
      text += ascii_lower_case(c);
  text.insert(0, 1, ',');
  auto at = text.find(",wait=");
  if (at == std::string::npos)
    return std::nullopt;
  unsigned seconds = 0;
  auto parsed = std::from_chars(text.data() + at + 6, text.data() + text.size(), seconds);
  if (parsed.ec != std::errc{})
    return std::nullopt;
  return std::min<std::chrono::milliseconds>(std::chrono::seconds{seconds}, most);
}

result<std::string> idempotency_key(const net::request& r) {
  if (!r.has_idempotency_key || r.idempotency_key.empty())
    return error{errc::idempotency_key_missing, "this needs the header field Idempotency-Key"};
  std::string_view key = r.idempotency_key;
  // The IETF draft requires a quoted string, but most clients send the key bare: accept both as the same key.
  if (key.size() >= 2 && key.starts_with('"') && key.ends_with('"'))
    key = key.substr(1, key.size() - 2);
  bool printable = std::all_of(key.begin(), key.end(), [](char x) { return x > 0x20 && x < 0x7F; });
  if (key.empty() || key.size() > 128 || !printable)
    return error{errc::idempotency_key_invalid, "an Idempotency-Key is 1 to 128 printable characters without spaces"};
  return std::string{key};
}

std::string_view bearer_token(const net::request& r) {
  std::string_view authorization = r.authorization;
  constexpr std::string_view scheme = "Bearer ";
  auto given = authorization.substr(0, scheme.size());
  bool same = boost::beast::iequals({given.data(), given.size()}, {scheme.data(), scheme.size()});
  return same ? authorization.substr(scheme.size()) : std::string_view{};
}

std::string_view visitor_token(const net::request& r) {
  auto given = bearer_token(r);
  return given.empty() ? std::string_view{r.queue_token} : given;
}

} // namespace sluice::http
