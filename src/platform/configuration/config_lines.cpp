#include "platform/configuration/config_lines.hpp"

#include "base/core/text/edited_text.hpp"

#include <sstream>

namespace sluice::configuration {

namespace {

constexpr std::string_view blanks = " \t\r";

/// A value in “quotes” gets "those".
std::string with_plain_quotes(std::string value) {
  for (std::string_view open : {"\u201c", "\u201d", "\u201e", "\u00ab", "\u00bb", "\u2018", "\u2019", "\u201a"})
    if (value.starts_with(open))
      for (std::string_view close : {"\u201c", "\u201d", "\u00ab", "\u00bb", "\u2018", "\u2019"})
        if (value.size() >= open.size() + close.size() && value.ends_with(close))
          return '"' + value.substr(open.size(), value.size() - open.size() - close.size()) + '"';
  return value;
}

/// Text in quotes as TOML has it, or what stands before a comment. Empty: the quotes make no sense.
std::optional<std::string> value_in(const std::string& written) {
  char quote = written.empty() ? ' ' : written.front();
  if (quote != '"' && quote != '\'')
    return trimmed(written.substr(0, written.find('#')), blanks);
  std::string value;
  for (std::size_t at = 1; at < written.size(); ++at) {
    if (written[at] == quote) {
      auto rest = trimmed(written.substr(at + 1), blanks);
      return rest.empty() || rest.front() == '#' ? std::optional{value} : std::nullopt;
    }
    if (quote == '"' && written[at] == '\\' && at + 1 < written.size()) {
      char next = written[++at];
      value += next == 'n' ? '\n' : next == 't' ? '\t' : next;
    } else {
      value += written[at];
    }
  }
  return std::nullopt;
}

/// ["a", "b"] means the same as "a,b". Empty: it is no such array.
std::optional<std::string> list_in(const std::string& written) {
  auto text = trimmed(written.substr(0, written.find('#')), blanks);
  if (!text.starts_with('[') || !text.ends_with(']'))
    return std::nullopt;
  std::string list;
  std::istringstream elements{trimmed(text.substr(1, text.size() - 2), blanks)};
  for (std::string element; std::getline(elements, element, ',');) {
    element = with_plain_quotes(trimmed(element, blanks));
    if (list.empty() && !element.starts_with('"') && !element.starts_with('\''))
      return std::nullopt; // such as [::1]
    list.append(list.empty() ? "" : ",").append(trimmed(element, "\"'"));
  }
  return list.empty() ? std::nullopt : std::optional{list};
}

} // namespace

std::optional<std::string> config_line::section_of(std::string_view kind) const {
  auto opening = "[" + std::string{kind} + ".";
  if (!header.starts_with(opening) || !header.ends_with(']'))
    return std::nullopt;
  return trimmed(header.substr(opening.size(), header.size() - opening.size() - 1), " \t\"'");
}

result<std::vector<config_line>> config_lines(std::string text) {
  if (text.starts_with("\xFF\xFE") || text.starts_with("\xFE\xFF"))
    return error{errc::bad_value, "is UTF-16; save it as UTF-8"};
  if (text.starts_with("\xEF\xBB\xBF"))
    text.erase(0, 3);
  replace_all(text, "\u00a0", " ");
  end_lines(text);
  std::vector<config_line> all;
  std::istringstream lines{text};
  for (std::string written; std::getline(lines, written);) {
    auto& line = all.emplace_back(config_line{written});
    written = trimmed(written, blanks);
    if (written.empty() || written.front() == '#' || written.front() == ';')
      continue;
    if (written.front() == '[') {
      line.header = trimmed(written.substr(0, written.find('#')), blanks);
      continue;
    }
    auto equals = written.find('=');
    line.name = trimmed(written.substr(0, equals), blanks);
    line.has_equals = equals != std::string::npos;
    auto value = line.has_equals ? with_plain_quotes(trimmed(written.substr(equals + 1), blanks)) : std::string{};
    line.is_quoted = value.starts_with('"') || value.starts_with('\'');
    auto list = list_in(value);
    line.value = list ? list : value_in(value);
  }
  return all;
}

std::string line_for(std::string_view name, std::string_view value) {
  auto line = std::string{name} + " = \"";
  for (char c : value)
    line += c == '\n' ? "\\n" : c == '"' || c == '\\' ? std::string{'\\', c} : std::string{c};
  return line + '"';
}

} // namespace sluice::configuration
