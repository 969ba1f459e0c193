#include "formats/event_file/seat_numbers.hpp"

#include "base/core/text/edited_text.hpp"

#include <algorithm>
#include <charconv>
#include <cstdint>

namespace sluice::event_file {

namespace {

constexpr std::size_t range_end_bytes_max = 64;
constexpr std::size_t seat_list_bytes_max = 256 * 1024;

/// One end of a range: "A07" has the prefix "A", the number 7 and two digits.
struct range_end {
  std::string prefix;
  std::int64_t number = 0;
  std::size_t digits = 0;
  std::string suffix;
};

std::optional<range_end> range_end_in(const std::string& text) {
  auto from = text.find_first_of("0123456789");
  if (from == std::string::npos || text.size() > range_end_bytes_max)
    return std::nullopt;
  auto to = std::min(text.find_first_not_of("0123456789", from), text.size());
  range_end end{text.substr(0, from), 0, to - from, text.substr(to)};
  auto parsed = std::from_chars(text.data() + from, text.data() + to, end.number);
  bool is_valid = parsed.ec == std::errc{} && end.number <= 1'000'000'000 &&
                  (end.prefix + end.suffix).find_first_of("0123456789-:/\\|+.") == std::string::npos;
  return is_valid ? std::optional{std::move(end)} : std::nullopt;
}

} // namespace

std::optional<std::vector<std::string>> seat_numbers(std::string_view written, std::size_t most) {
  if (written.size() > seat_list_bytes_max)
    return std::nullopt;
  std::string text{written};
  for (std::string_view dash :
       {"\u2026", "...", "..", "\u2010", "\u2011", "\u2012", "\u2013", "\u2014", "\u2212", "\uFF0D", "~", "\u301C"})
    replace_all(text, dash, "-");
  for (std::string_view blank : {"\u00a0", "\u202f", "\u2009"})
    replace_all(text, blank, " ");
  replace_all(text, "\uFF0C", ",");
  replace_all(text, ";", ",");
  std::vector<std::string> numbers;
  std::string_view rest = text;
  while (!rest.empty()) {
    auto part = trimmed(rest.substr(0, rest.find(',')));
    rest.remove_prefix(
        std::min(rest.size(), rest.find(',') == std::string_view::npos ? rest.size() : rest.find(',') + 1));
    if (part.empty())
      continue;
    auto dash = part.find('-');
    if (dash == std::string_view::npos) {
      if (part.find_first_of(" :/\\|+") != std::string_view::npos || numbers.size() >= most)
        return std::nullopt;
      numbers.emplace_back(part);
      continue;
    }
    auto first = range_end_in(trimmed(part.substr(0, dash)));
    auto last = range_end_in(trimmed(part.substr(dash + 1)));
    if (!first || !last || first->prefix != last->prefix || first->suffix != last->suffix ||
        last->number < first->number || static_cast<std::size_t>(last->number - first->number) >= most - numbers.size())
      return std::nullopt;
    auto width = first->prefix.empty() ? 0 : first->digits; // A01-A10 keeps its zeros
    for (auto n = first->number; n <= last->number; ++n) {
      auto digits = std::to_string(n);
      digits.insert(0, width - std::min(width, digits.size()), '0');
      numbers.push_back(first->prefix + digits + first->suffix);
    }
  }
  return numbers.empty() ? std::nullopt : std::optional{std::move(numbers)};
}

} // namespace sluice::event_file
