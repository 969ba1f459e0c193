// Small repairs to text that people typed.
#pragma once

#include <string>
#include <string_view>

namespace sluice {

inline void replace_all(std::string& text, std::string_view from, std::string_view to) {
  for (auto at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size()))
    text.replace(at, from.size(), to);
}

/// Lines that end with CR alone, as some spreadsheets still write them, end with LF.
inline void end_lines(std::string& text) {
  for (std::size_t i = 0; i < text.size(); ++i)
    if (text[i] == '\r' && (i + 1 == text.size() || text[i + 1] != '\n'))
      text[i] = '\n';
}

/// The part of `text` between its leading and trailing `blanks`.
constexpr std::string_view trimmed_view(std::string_view text, std::string_view blanks = " \t") {
  auto first = text.find_first_not_of(blanks);
  return first == std::string_view::npos ? std::string_view{}
                                         : text.substr(first, text.find_last_not_of(blanks) - first + 1);
}

/// A copy of `trimmed_view`.
inline std::string trimmed(std::string_view text, std::string_view blanks = " \t") {
  return std::string{trimmed_view(text, blanks)};
}

} // namespace sluice
