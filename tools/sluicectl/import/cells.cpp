#include "sluicectl/import/cells.hpp"

#include "base/core/text/edited_text.hpp"
#include "base/core/text/letters.hpp"
#include "domain/model/definition/event_definition.hpp"
#include "domain/model/money.hpp"
#include "formats/event_file/seat_numbers.hpp"
#include "sluicectl/import/words.hpp"

#include <algorithm>
#include <charconv>

namespace sluice::ctl {

namespace {

constexpr std::string_view month_words =
    "jan feb mar apr may jun jul aug sep sept oct nov dec january february march april june july august september "
    "october november december mrz mai okt dez janv fevr mars avr juin juil aout ene abr ago dic 월";
constexpr std::string_view placeholder_words =
    "tbd tba tbc todo na nan null nil none unknown empty blank undefined xxx offen leer entfallt 미정 없음 공석";
constexpr std::string_view total_words = "total totals totaux totale subtotal subtotals sum summe gesamt gesamtsumme "
                                         "zwischensumme insgesamt ergebnis gesamtergebnis somme suma count anzahl "
                                         "합계 총계 소계 총합계 총합 누계 계 총 요약";
constexpr std::string_view count_words = "seats places platze sitze sitzplatze sieges asientos pcs stk 석 개 명";

std::size_t count_listed(const std::vector<std::string>& words, std::string_view list) {
  return static_cast<std::size_t>(
      std::count_if(words.begin(), words.end(), [&](const auto& word) { return is_listed(word, list); }));
}

std::size_t count_numbers(const std::vector<std::string>& words) {
  return static_cast<std::size_t>(std::count_if(words.begin(), words.end(), is_digits));
}

bool is_one_letter(std::string_view word) {
  return !word.empty() && !is_digits(word) && code_point_at(word, 0).length == word.size();
}

/// Whether the text has only letters, digits and the characters in `allowed`.
bool has_only(std::string_view text, std::string_view allowed) {
  for (std::size_t at = 0; at < text.size();) {
    auto letter = text.substr(at, std::max(1u, code_point_at(text, at).length));
    if (allowed.find(letter) == std::string_view::npos && (letter == "$" || words_of(letter).empty()))
      return false;
    at += letter.size();
  }
  return true;
}

bool is_seat_label(const std::string& text) {
  if (is_digits(text))
    return true;
  auto label = composed(text);
  auto words = words_of(label);
  if (words.empty() || is_date(label) || count_listed(words, placeholder_words) > 0 ||
      count_listed(words, total_words) > 0 || count_listed(words, count_words) > 0)
    return false;
  auto numbers = count_numbers(words);
  if (numbers == 0) {
    bool is_capitals =
        label.size() == 2 && std::all_of(label.begin(), label.end(), [](char c) { return c >= 'A' && c <= 'Z'; });
    return has_only(label, "") && (is_one_letter(words.front()) || (is_capitals && !is_listed(label, "XX NN NO")));
  }
  if (numbers == 1)
    return has_only(label, " -_.") && label.find_first_of("-_.") != 0 && !label.ends_with('-');
  // "R1S2" is one seat. With a space or punctuation, two numbers may be a range, a date or a fraction.
  return has_only(label, "_") && count_listed(words, "e x to bis") == 0;
}

/// A number with more decimals than money has, in millionths.
std::optional<std::int64_t> computed_number(std::string_view text, std::size_t decimals_min) {
  auto mark = text.find_first_of(".,");
  if (mark == std::string_view::npos)
    return std::nullopt;
  std::string whole{text.substr(0, mark)};
  std::string fraction{text.substr(mark + 1)};
  if (!is_digits(whole) || whole.size() > 11 || !is_digits(fraction) || fraction.size() < decimals_min)
    return std::nullopt;
  fraction.resize(7, '0');
  return (std::stoll(whole + fraction) + 5) / 10;
}

/// "4.95E+01" as "49.500000".
std::string without_exponent(std::string_view text) {
  std::string number{text};
  std::replace(number.begin(), number.end(), ',', '.');
  double value = 0;
  auto parsed = std::from_chars(number.data(), number.data() + number.size(), value);
  return parsed.ec == std::errc{} && parsed.ptr == number.data() + number.size() ? std::to_string(value)
                                                                                 : std::string{};
}

/// Replaces the currency signs that only spreadsheets write.
std::string with_known_sign(std::string_view written, const std::string& currency) {
  std::string text{written};
  if (currency == "KRW")
    for (std::string_view sign : {"\\", "\uFFE6"}) // CP949 has the won sign in place of the backslash
      replace_all(text, sign, "₩");
  if (currency == "CHF")
    for (std::string_view sign : {"SFr.", "Fr."})
      replace_all(text, sign, "CHF");
  return text;
}

} // namespace

std::string plain_cell(std::string_view text) {
  if (text.size() > 3 && text.starts_with("=\"") && text.ends_with('"'))
    return std::string{text.substr(2, text.size() - 3)};
  if (text.starts_with('\'') && text.size() > 1 && is_digits(text.substr(1, 1)))
    return std::string{text.substr(1)};
  auto mark = text.find('.');
  bool is_whole =
      mark != std::string_view::npos && is_digits(text.substr(0, mark)) && is_listed(text.substr(mark + 1), "0 00");
  return std::string{is_whole ? text.substr(0, mark) : text};
}

bool is_date(std::string_view text) {
  if (is_digits(text))
    return false;
  auto words = words_of(text);
  auto numbers = count_numbers(words);
  if (numbers > 0 && count_listed(words, month_words) == 1 &&
      numbers + 1 + count_listed(words, "년 일") == words.size())
    return true;
  // Day, month and year, with or without a time.
  auto day = text.substr(0, text.find_first_of(" T"));
  auto marks = std::count_if(day.begin(), day.end(), [](char c) { return c == '-' || c == '.' || c == '/'; });
  return numbers >= 3 && marks >= 2 && day.size() >= 6 &&
         day.find_first_not_of("0123456789-./") == std::string_view::npos;
}

bool has_exponent(std::string_view text) {
  auto mark = text.find_first_not_of("0123456789.,");
  return mark != 0 && mark != std::string_view::npos && is_listed(text.substr(mark, 2), "E+ E- e+ e-") &&
         text.size() == mark + 4 && is_digits(text.substr(mark + 2));
}

bool is_placeholder(std::string_view text) {
  if (text.empty() || is_digits(text))
    return false;
  auto words = words_of(text);
  std::string joined;
  for (const auto& word : words)
    joined += word;
  bool is_error = text.starts_with('#') && (text.ends_with('!') || text.ends_with('?') || joined == "nv");
  return words.empty() || is_error || text.starts_with('=') || is_listed(joined, placeholder_words);
}

std::optional<bool> flag_in_cell(std::string_view text) {
  auto word = match_key(text);
  if (is_listed(word, "yes y true 1 ja j wahr oui vrai si sí 예 네 ✓ ✔"))
    return true;
  return word.empty() || is_listed(word, "no n false 0 - none nein falsch non faux 아니오 아니요 없음")
             ? std::optional{false}
             : std::nullopt;
}

total_label total_label_in(std::string_view text) {
  if (text.empty() || is_digits(text))
    return total_label::none;
  auto words = words_of(text);
  auto totals = count_listed(words, total_words);
  if (words.size() == 2 && is_listed(words[0] + words[1], total_words)) // "합 계"
    return total_label::wholly;
  if (totals == 0)
    return total_label::none;
  auto fillers = count_listed(words, "grand sub sous general of all") + count_listed(words, count_words);
  return totals + fillers == words.size() ? total_label::wholly : total_label::partly;
}

bool is_several_rows(std::string_view text) {
  if (is_digits(text))
    return false;
  auto words = words_of(text);
  bool are_alike =
      words.size() == 2 && (count_numbers(words) == 2 || std::all_of(words.begin(), words.end(), [](const auto& word) {
                              return word.size() == 1 && !is_digits(word);
                            }));
  return are_alike && !has_only(text, " _.");
}

std::optional<std::vector<std::string>> seats_in_cell(std::string_view text) {
  std::string list{text};
  for (std::string_view word : {" to ", " bis "})
    replace_all(list, word, "-");
  auto seats = event_file::seat_numbers(list, domain::block_seats_max).value_or(std::vector{std::string{text}});
  if (!std::all_of(seats.begin(), seats.end(), is_seat_label))
    return std::nullopt;
  return seats;
}

std::optional<cell_price> price_in_cell(std::string_view text, const price_unit& unit, const std::string& currency,
                                        bool is_number) {
  constexpr std::int64_t million = 1'000'000;
  if (has_exponent(text))
    return price_in_cell(without_exponent(text), unit, currency, is_number);
  for (auto [word, factor] : {std::pair<std::string_view, int>{"만원", 10'000}, {"만 원", 10'000}, {"천원", 1'000}})
    if (currency == "KRW" && text.ends_with(word))
      return price_in_cell(trimmed(text.substr(0, text.size() - word.size())), {false, factor}, currency, false);
  if (!is_digits(text) && is_listed(match_key(text), "free gratis gratuit kostenlos 무료"))
    return cell_price{};
  auto units = domain::units_of(currency);
  auto per_number = unit.is_minor ? 1 : units * unit.factor; // minor units in a cell that says 1
  // "1.299" can be thousands, also in a workbook, where the cell may hold text. "1299.975" cannot.
  bool has_fraction = is_number && units > 1 && text.size() > 7;
  if (auto millionths = computed_number(text, has_fraction ? 3 : 4); millionths && million % per_number == 0) {
    auto step = million / per_number;
    return cell_price{(*millionths + step / 2) / step, *millionths % step != 0};
  }
  if (unit.is_minor) {
    auto amount = domain::amount_from(text, "KRW"); // any currency without decimals reads a whole number
    return amount && text.find_first_not_of("0123456789., ") == std::string_view::npos
               ? std::optional{cell_price{*amount}}
               : std::nullopt;
  }
  if (unit.factor > 1) {
    auto hundredths = domain::amount_from(text, "XTS"); // the test currency has two decimals and no sign
    return hundredths && *hundredths < 1'000 * million ? std::optional{cell_price{*hundredths * per_number / 100}}
                                                       : std::nullopt;
  }
  auto amount = domain::amount_from(with_known_sign(text, currency), currency);
  return amount ? std::optional{cell_price{*amount}} : std::nullopt;
}

} // namespace sluice::ctl
