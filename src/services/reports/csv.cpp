#include "services/reports/csv.hpp"

#include "base/core/text/ascii.hpp"

#include <algorithm>
#include <array>

namespace sluice::reports {

namespace {

constexpr std::string_view decimal_digits = "0123456789";
constexpr std::string_view number_marks = "0123456789 .,:/-+%()$";

bool begins_formula(std::string_view text) {
  // East Asian versions of Excel accept the full-width forms too.
  constexpr std::array<std::string_view, 10> signs{"=", "+", "-", "@", "\t", "\r", "＝", "＋", "－", "＠"};
  text.remove_prefix(std::min(text.find_first_not_of(" \n"), text.size()));
  return std::ranges::any_of(signs, [&](auto sign) { return text.starts_with(sign); });
}

/// Whether a date, a time or an amount can have this word, in lower case. `before` is the text before it.
bool belongs_to_value(std::string_view word, std::string_view before) {
  constexpr std::array<std::string_view, 21> months{
      "january",  "february", "march",   "april", "may", "june", "july", "august", "september", "october", "november",
      "december", "januar",   "februar", "märz",  "mrz", "mai",  "juni", "juli",   "oktober",   "dezember"};
  constexpr std::array<std::string_view, 13> units{"am", "pm",   "년",   "월", "일", "시", "분",
                                                   "초", "오전", "오후", "€",  "£",  "₩"};
  if (word == "e" || word == "t") // 1E5, or 2030-06-21T20:00
    return !before.empty() && decimal_digits.find(before.back()) != std::string_view::npos;
  if (word == "a" || word == "p") // "9 A" is nine in the morning, but "9A" is a seat
    return before.size() > 1 && before.back() == ' ';
  return std::ranges::count(units, word) > 0 ||
         (word.size() >= 3 && std::ranges::any_of(months, [&](auto month) { return month.starts_with(word); }));
}

bool looks_like_value(std::string_view text) {
  constexpr std::size_t digits_shown = 11; // longer numbers are shown with an exponent
  if (text.find_first_not_of(decimal_digits) == std::string_view::npos)
    return text.size() > digits_shown || (text.size() > 1 && text.front() == '0');
  if (text.find_first_of(decimal_digits) == std::string_view::npos)
    return text == "true" || text == "false" || text == "wahr" || text == "falsch";
  // No date has three digits in its first two parts, as a booking number does.
  if (text.size() >= 11 && text[3] == '-' && text[7] == '-' && text.find_first_not_of(decimal_digits) == 3 &&
      text.find_first_not_of(decimal_digits, 4) == 7)
    return false;
  // Nor is a key such as 2025-10004 or 7294601-01 a year and a month.
  if (auto dash = text.find_first_not_of(decimal_digits); dash >= 3 && text[dash] == '-' &&
                                                          text.size() > dash + (dash > 4 ? 1 : 3) &&
                                                          dash == text.find_last_not_of(decimal_digits))
    return false;
  for (auto at = text.find_first_not_of(number_marks); at != std::string_view::npos;) {
    auto end = std::min(text.find_first_of(number_marks, at), text.size());
    if (!belongs_to_value(text.substr(at, end - at), text.substr(0, at)))
      return false;
    at = text.find_first_not_of(number_marks, end);
  }
  return true;
}

} // namespace

bool is_misread(std::string_view text) {
  return begins_formula(text) || looks_like_value(ascii_lower_case(text));
}

void append_text_cell(std::string& out, std::string_view text, char separator) {
  bool is_marked = is_misread(text) || text.starts_with('\'');
  bool is_quoted = is_marked || text.find_first_of(",;\"\r\n\t") != std::string_view::npos || text.starts_with(' ') ||
                   text.ends_with(' ');
  out.append(is_quoted ? "\"" : "").append(is_marked ? "'" : "");
  char other_separator = separator == ',' ? ';' : ',';
  for (std::size_t i = 0; i < text.size(); ++i) {
    out.append(text[i] == '"' ? 2 : 1, text[i]);
    // A spreadsheet that expects the other separator ignores the quotes, and begins a cell here.
    bool may_split = text[i] == other_separator || text[i] == '\n' || text[i] == '\r';
    auto rest = text.substr(std::min(text.find_first_not_of('"', i + 1), text.size()));
    if (may_split && !rest.starts_with(' ') && !rest.starts_with('\n') && !rest.starts_with('\r') &&
        begins_formula(rest))
      out += '\'';
  }
  out.append(is_quoted ? "\"" : "");
}

} // namespace sluice::reports
