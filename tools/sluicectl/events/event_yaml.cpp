// Lays out the JSON of an event file as YAML, as a person would write it by hand.
#include "base/core/text/ascii.hpp"
#include "formats/event_file/event_file.hpp"
#include "sluicectl/events/event_text.hpp"

#include <algorithm>
#include <utility>

namespace sluice::ctl {

namespace {

using value_kind = json::document::kind;

/// Unquoted if every YAML reader takes it for a string, else in double quotes (JSON strings are valid YAML).
std::string scalar(const std::string& text) {
  auto is_letter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); };
  auto is_plain = [&](char c) {
    return is_letter(c) || (c >= '0' && c <= '9') || c == ' ' || c == '-' || c == '_' || c == '.' || c == '/';
  };
  auto lower = ascii_lower_case(text);
  constexpr std::string_view words[] = {"true", "false", "yes", "no", "on", "off", "y", "n", "null"};
  bool is_word = std::find(std::begin(words), std::end(words), lower) != std::end(words);
  if (!text.empty() && is_letter(text.front()) && text.back() != ' ' && !is_word &&
      std::all_of(text.begin(), text.end(), is_plain))
    return text;
  if (auto unit = text.find_first_not_of("0123456789");
      text.size() > 1 && unit == text.size() - 1 && text.find_first_of("smhd") == unit)
    return text; // a duration
  std::string quoted;
  json::append_json(quoted, text);
  return quoted;
}

bool repeats_id(const json::document& entry, const json::document_field& field) {
  return field.name == "name" && field.value.text == entry.text_of("id");
}

/// A value in YAML's flow style, on one line.
std::string flow(const json::document& value) {
  if (value.is == value_kind::real)
    return value.text;
  if (value.is != value_kind::array && value.is != value_kind::object)
    return value.is == value_kind::string ? scalar(value.text) : json::canonical_json(value);
  std::string text;
  for (const auto& item : value.items)
    text.append(text.empty() ? "" : ", ").append(flow(item));
  for (const auto& field : value.fields)
    if (!repeats_id(value, field))
      text.append(text.empty() ? "" : ", ").append(scalar(field.name)).append(": ").append(flow(field.value));
  return value.is == value_kind::array ? "[" + text + "]" : "{" + text + "}";
}

bool is_entry_list(const json::document_field& field) {
  return !field.value.items.empty() && field.value.items.front().is == value_kind::object;
}

/// Each entry of a list gets one line, unless it is part of a seating plan and has such a list itself.
void append_field(std::string& out, const json::document_field& field, const std::string& indent, bool is_seating) {
  const auto& [name, value] = field;
  auto inner = indent + "  ";
  out.append(name).append(":");
  if (indent.empty() && !value.fields.empty()) {
    out += '\n';
    for (const auto& member : value.fields)
      append_field(out += inner, member, inner, is_seating);
    return;
  }
  if (!is_entry_list(field)) {
    out.append(" ").append(flow(value)) += '\n';
    return;
  }
  out += '\n';
  for (const auto& entry : value.items) {
    out.append(inner).append("- ");
    if (!is_seating || std::ranges::none_of(entry.fields, is_entry_list)) {
      out.append(flow(entry)) +=
          name == "categories" && entry.find("price") == nullptr ? " # price: is missing\n" : "\n";
      continue;
    }
    for (const auto& member : entry.fields)
      if (!repeats_id(entry, member))
        append_field(out += &member == entry.fields.data() ? "" : inner + "  ", member, inner + "  ", is_seating);
  }
}

/// A file that includes this one may want to set these.
bool is_unset(const json::document_field& field) {
  const auto& [name, value] = field;
  return (value.is == value_kind::array && value.items.empty()) || (name == "venue" && value.text.empty());
}

json::document editable_document(const domain::event_definition& definition) {
  auto text =
      event_file::write_event_file(definition, event_file::access_codes::shown, event_file::file_style::editable);
  auto file = json::parse_json(text, {.values_max = text.size(), .keys_max = text.size()});
  if (!file)
    throw failure{exit_code::refused, "cannot write the event as YAML: " + file.why().detail};
  return std::move(*file);
}

} // namespace

std::string write_yaml(const domain::event_definition& definition, const std::string& heading,
                       const std::set<std::string>& unpriced, const std::set<std::string>& omitted) {
  auto file = editable_document(definition);
  auto out = heading;
  for (auto& field : file.fields) {
    for (auto& entry : field.value.items)
      if (field.name == "categories" && unpriced.contains(std::string{entry.text_of("id")}))
        std::erase_if(entry.fields, [](const auto& member) { return member.name == "price"; });
    if (!is_unset(field) && !omitted.contains(field.name))
      append_field(out, field, {}, field.name == "sections");
  }
  return out;
}

} // namespace sluice::ctl
