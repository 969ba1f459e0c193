#include "formats/event_file/event_text.hpp"

#include "base/core/text/edited_text.hpp"

#include <algorithm>
#include <charconv>

namespace sluice::event_file {

namespace {

/// The value a JSON pointer names. If there is none, the innermost existing value on its path.
const json::document& value_at(const json::document& root, std::string_view pointer) {
  const auto* at = &root;
  while (pointer.starts_with('/')) {
    pointer.remove_prefix(1);
    auto end = std::min(pointer.find('/'), pointer.size());
    std::string name;
    for (std::size_t i = 0; i < end; ++i) {
      bool escaped = pointer[i] == '~' && i + 1 < end && (pointer[i + 1] == '0' || pointer[i + 1] == '1');
      name += escaped ? (pointer[i + 1] == '1' ? '/' : '~') : pointer[i];
      i += escaped ? 1 : 0;
    }
    pointer.remove_prefix(end);
    const json::document* next = nullptr;
    if (at->is == json::document::kind::object) {
      next = at->find(name);
    } else if (at->is == json::document::kind::array) {
      std::size_t index = 0;
      auto parsed = std::from_chars(name.data(), name.data() + name.size(), index);
      if (parsed.ec == std::errc{} && index < at->items.size())
        next = &at->items[index];
    }
    if (next == nullptr)
      return *at;
    at = next;
  }
  return *at;
}

} // namespace

bool is_json_text(std::string_view file_name, std::string_view text) {
  auto first = text.find_first_not_of(" \t\r\n");
  return first != std::string_view::npos && text[first] == '{' && !file_name.ends_with(".yaml") &&
         !file_name.ends_with(".yml");
}

std::optional<json::text_error> parse_event_text(std::string_view file_name, std::string_view text, json::document& to,
                                                 const json::text_limits& limits) {
  if (is_json_text(file_name, text))
    return json::parse_json_with_lines(text, to, limits);
  std::string spaced{text};
  replace_all(spaced, "\u00a0", " "); // from web pages: YAML takes them for letters
  return json::parse_yaml(spaced, to, limits);
}

std::vector<domain::definition_error> cut_by_comments(std::string_view text) {
  std::vector<domain::definition_error> doubts;
  for (int line = 1; !text.empty(); ++line) {
    auto row = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(text.size(), row.size() + 1));
    auto sign = row.find(" #");
    bool is_text = sign != std::string_view::npos && sign + 2 < row.size() && row.find(": ") < sign &&
                   std::string_view{" \t\r#"}.find(row[sign + 2]) == std::string_view::npos;
    if (is_text && row.substr(0, sign).find_first_of("\"'#") == std::string_view::npos)
      doubts.push_back({"line " + std::to_string(line), "ends before " + std::string{row.substr(sign + 1, 20)} +
                                                            ", which is a comment: put text with a # in quotes"});
  }
  return doubts;
}

void locate_mistake(const json::document& file, json::document_error& mistake) {
  if (mistake.line == 0)
    mistake.line = value_at(file, mistake.pointer).line;
}

} // namespace sluice::event_file
