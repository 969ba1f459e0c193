#include "sluicectl/import/courses/course_cells.hpp"

#include "domain/model/definition/credits.hpp"
#include "domain/model/money.hpp"
#include "sluicectl/import/cells.hpp"
#include "sluicectl/import/words.hpp"

#include <algorithm>
#include <chrono>
#include <vector>

namespace sluice::ctl {

namespace {

constexpr std::uint32_t cell_credits_max = 100;
constexpr std::uint32_t hundredths_per_credit = domain::credit_units(domain::credit_decimals_max);

/// The numbers of a cell in hundredths. Empty if one of them cannot be a number of credits.
std::vector<std::uint32_t> credit_numbers(std::string_view text) {
  constexpr std::string_view number_characters = "0123456789.,";
  std::vector<std::uint32_t> numbers;
  for (auto at = text.find_first_of(number_characters); at != std::string_view::npos;
       at = text.find_first_of(number_characters, at)) {
    std::string number{text.substr(at, text.find_first_not_of(number_characters, at) - at)};
    at += number.size();
    number.erase(number.find_last_not_of(".,") + 1);
    if (number.empty())
      continue;
    // "1,5" is a fraction, but "1,2" may be a list.
    if (auto comma = number.find(',');
        comma != std::string::npos && is_listed(number.substr(comma + 1), "0 00 25 5 50 75"))
      number[comma] = '.';
    auto credits = domain::credits_from(number);
    if (!credits || *credits > cell_credits_max * hundredths_per_credit)
      return {};
    numbers.push_back(*credits);
  }
  return numbers;
}

/// The three numbers of a date as written, without a time of 00:00. Empty if the text is something else.
std::vector<std::string> date_numbers(std::string_view text) {
  if (text.size() == 8 && is_digits(text))
    return {std::string{text.substr(0, 4)}, std::string{text.substr(4, 2)}, std::string{text.substr(6)}};
  auto words = words_of(text);
  std::erase_if(words, [](const std::string& word) { return is_listed(word, "년 월 일 t"); });
  while (words.size() > 3 && is_listed(words.back(), "0 00"))
    words.pop_back();
  auto is_part = [](const std::string& word) { return is_digits(word) && word.size() <= 4; };
  if (words.size() != 3 || !std::ranges::all_of(words, is_part))
    words.clear();
  return words;
}

} // namespace

std::optional<std::int64_t> count_in_cell(std::string_view text) {
  auto digits_end = text.find_last_of("0123456789") + 1;
  auto unit = match_key(text.substr(digits_end));
  auto number = text.substr(0, digits_end);
  if (number.empty() || !is_digits(number.substr(0, 1)) ||
      !(unit.empty() || is_listed(unit, "credits credit cr ects cp seats places pcs stk 학점 명 개 석")))
    return std::nullopt;
  return domain::amount_from(number, "KRW"); // any currency without decimals reads a whole number
}

result<std::uint32_t> credits_in_cell(std::string_view text, std::string_view which) {
  if (auto count = count_in_cell(text); count && *count <= cell_credits_max)
    return static_cast<std::uint32_t>(*count) * hundredths_per_credit;
  auto is_known = [](const std::string& word) {
    return is_digits(word) ||
           is_listed(word, "to or bis oder hours hour hrs hr credits credit cr units unit ects cp 학점 시간");
  };
  auto numbers = credit_numbers(text);
  if (numbers.empty() || text.find_first_of("0123456789.") != 0 || !std::ranges::all_of(words_of(text), is_known))
    return error{errc::bad_value, "is not a number from 0 to " + std::to_string(cell_credits_max) +
                                      " with at most two decimals: correct it"};
  if (which.empty() && std::ranges::min(numbers) != std::ranges::max(numbers))
    return error{errc::bad_value, "has several numbers: choose with --credits first or --credits last"};
  return which == "first" ? numbers.front() : numbers.back();
}

result<std::uint32_t> day_in_cell(std::string_view text, std::string_view order) {
  auto numbers = date_numbers(text);
  if (numbers.empty())
    return error{errc::bad_value, "is not a date: write it like 2030-03-04"};
  if (numbers[0].size() != 4) {
    bool is_dotted = text.find('.') != std::string_view::npos && numbers[2].size() == 4;
    if (order.empty() && !is_dotted)
      return error{errc::bad_value, "does not begin with the year: set --date-order mdy or --date-order dmy"};
    if (order == "mdy")
      std::swap(numbers[0], numbers[1]);
    std::swap(numbers[0], numbers[2]);
  }
  auto part = [&numbers](std::size_t i) { return std::min(static_cast<unsigned>(std::stoul(numbers[i])), 99U); };
  std::chrono::year year{std::stoi(numbers[0]) + (numbers[0].size() == 2 ? 2000 : 0)};
  std::chrono::year_month_day date{year, std::chrono::month{part(1)}, std::chrono::day{part(2)}};
  if (!date.ok() || year <= std::chrono::year{1970})
    return error{errc::bad_value, "does not exist: correct it, or check --date-order"};
  return static_cast<std::uint32_t>(std::chrono::sys_days{date}.time_since_epoch().count());
}

bool says_cancelled(std::string_view text) {
  return text.size() <= 20 && is_listed(match_key(text), "cancelled canceled abgesagt entfällt 폐강 폐강됨 폐강과목");
}

bool says_untimed(std::string_view text) {
  return text.empty() || (!text.starts_with('#') && is_placeholder(text)) ||
         is_listed(match_key(text), "online async asynchronous arranged arr byarrangement nv 온라인 사이버 별도공지");
}

bool says_everybody(std::string_view text) {
  return is_listed(match_key(text), "all any everyone everybody open alle 전체 전학년 제한없음");
}

} // namespace sluice::ctl
