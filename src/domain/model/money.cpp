#include "domain/model/money.hpp"

#include "base/core/text/ascii.hpp"

#include <algorithm>
#include <array>
#include <vector>

namespace sluice::domain {

namespace {

constexpr std::string_view hundredths =
    "AED AFN ALL AMD ANG AOA ARS AUD AWG AZN BAM BBD BDT BGN BMD BND BOB BOV BRL BSD BTN BWP BYN BZD CAD CDF CHE CHF CHW "
    "CNY COP COU CRC CUP CVE CZK DKK DOP DZD EGP ERN ETB EUR FJD FKP GBP GEL GHS GIP GMD GTQ GYD HKD HNL HTG HUF IDR ILS "
    "INR IRR JMD KES KGS KHR KPW KYD KZT LAK LBP LKR LRD LSL MAD MDL MGA MKD MMK MNT MOP MRU MUR MVR MWK MXN MXV MYR MZN "
    "NAD NGN NIO NOK NPR NZD PAB PEN PGK PHP PKR PLN QAR RON RSD RUB SAR SBD SCR SDG SEK SGD SHP SLE SOS SRD SSP STN SVC "
    "SYP SZL THB TJS TMT TOP TRY TTD TWD TZS UAH USD USN UYU UZS VED VES WST XCD XCG YER ZAR ZMW ZWG XTS";
constexpr std::string_view whole = "BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF";
constexpr std::string_view thousandths = "BHD IQD JOD KWD LYD OMR TND";
constexpr std::string_view fourths = "CLF UYW";

struct spelling {
  std::string_view text;
  std::string_view currency;
};

constexpr spelling spellings[] = {{"€", "EUR"},   {"EURO", "EUR"}, {"EUROS", "EUR"}, {"£", "GBP"},   {"₩", "KRW"},
                                  {"WON", "KRW"}, {"원", "KRW"},   {"YEN", "JPY"},   {"円", "JPY"},  {"RMB", "CNY"},
                                  {"元", "CNY"},  {"CHFR", "CHF"}, {"ZŁ", "PLN"},    {"KČ", "CZK"},  {"₹", "INR"},
                                  {"₺", "TRY"},   {"US$", "USD"},  {"UKP", "GBP"},   {"STG", "GBP"}, {"NTD", "TWD"}};

bool is_digit(char c) {
  return c >= '0' && c <= '9';
}

/// Blanks of all kinds, and apostrophes. Between digits they part thousands: false if they part anything else.
bool drop_blanks(std::string& text) {
  for (std::string_view blank : {"\t", "\u00a0", "\u202f", "\u2009", "'", "\u2019"})
    for (auto at = text.find(blank); at != std::string::npos; at = text.find(blank, at))
      text.replace(at, blank.size(), " ");
  std::string kept;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] != ' ') {
      kept += text[i];
      continue;
    }
    auto next = text.find_first_not_of(' ', i);
    bool is_between = !kept.empty() && is_digit(kept.back()) && next != std::string::npos && is_digit(text[next]);
    auto end = is_between ? std::min(text.find_first_not_of("0123456789", next), text.size()) : 0;
    if (is_between && end - next != 3)
      return false;
  }
  text = std::move(kept);
  return true;
}

/// Signs that several currencies share.
bool is_sign_of(std::string_view sign, std::string_view currency) {
  constexpr std::string_view dollars = "USD CAD AUD NZD SGD HKD TWD MXN ARS CLP COP BRL";
  if (sign == "$")
    return dollars.find(currency) != std::string_view::npos;
  if (sign == "¥" || sign == "￥")
    return currency == "JPY" || currency == "CNY";
  return (sign == "kr" || sign == "kr." || sign == "Kr") &&
         (currency == "SEK" || currency == "NOK" || currency == "DKK" || currency == "ISK");
}

} // namespace

std::optional<unsigned> decimals_of(std::string_view currency) {
  if (currency.size() != 3 || currency.find(' ') != std::string_view::npos)
    return std::nullopt;
  auto has = [&](std::string_view list) { return list.find(currency) != std::string_view::npos; };
  if (has(whole))
    return 0;
  if (has(thousandths))
    return 3;
  if (has(fourths))
    return 4;
  return has(hundredths) ? std::optional{2u} : std::nullopt;
}

std::int64_t units_of(std::string_view currency) {
  std::int64_t units = 1;
  for (auto left = decimals_of(currency).value_or(2); left > 0; --left)
    units *= 10;
  return units;
}

std::string_view currency_meant(std::string_view text) {
  auto upper = ascii_upper_case(text);
  for (const auto& known : spellings)
    if (known.text == upper || known.text == text)
      return known.currency;
  for (auto list : {hundredths, whole, thousandths, fourths})
    if (auto at = list.find(upper); upper.size() == 3 && at != std::string_view::npos && decimals_of(upper))
      return list.substr(at, 3);
  return {};
}

std::string amount_text(std::int64_t minor_units, std::string_view currency) {
  auto decimals = decimals_of(currency).value_or(2);
  auto units = units_of(currency);
  auto text = std::string{minor_units < 0 ? "-" : ""} + std::to_string(std::abs(minor_units / units));
  if (decimals > 0) {
    auto rest = std::to_string(std::abs(minor_units % units));
    text += '.' + std::string(decimals - rest.size(), '0') + rest;
  }
  return text;
}

std::optional<std::int64_t> amount_from(std::string_view written, std::string_view currency) {
  std::string text{written};
  if (!drop_blanks(text))
    return std::nullopt;
  // The currency's name or sign may stand before or behind.
  auto first = std::find_if(text.begin(), text.end(), is_digit);
  if (first == text.end())
    return std::nullopt;
  auto last = std::find_if(text.rbegin(), text.rend(), is_digit).base();
  for (std::string_view name : {std::string_view{text.begin(), first}, std::string_view{last, text.end()}}) {
    if (name.starts_with(",-") || name.starts_with(".-")) // 20,- and 20,- EUR
      name.remove_prefix(2);
    if (!name.empty() && !is_sign_of(name, currency) && currency_meant(name) != currency)
      return std::nullopt;
  }
  std::string digits{first, last};
  std::size_t decimals = decimals_of(currency).value_or(2);
  std::string fraction;
  if (auto mark = digits.find_last_of(".,"); mark != std::string::npos) {
    auto behind = digits.substr(mark + 1);
    bool is_only = digits.find_first_of(".,") == mark;
    bool repeats = digits.find(digits[mark]) != mark;
    bool is_zeros = behind.find_first_not_of('0') == std::string::npos; // 150000.0, as spreadsheets write whole numbers
    bool is_decimal = !repeats && (behind.size() <= decimals || (is_zeros && behind.size() < 3));
    if (!is_decimal && (behind.size() != 3 || (is_only && decimals != 0)))
      return std::nullopt; // "1.234" EUR is a thousand to some and a mistake to others
    if (is_decimal) {
      fraction = behind.substr(0, decimals);
      digits.resize(mark);
    }
  }
  // What is left over are marks between thousands: all alike, each before three digits.
  if (auto at = digits.find_first_of(".,"); at != std::string::npos) {
    auto between = digits[at];
    if (digits.front() == '0' || at > 3)
      return std::nullopt;
    for (; at < digits.size(); at += 4)
      if (digits[at] != between || (digits.size() - at) % 4 != 0)
        return std::nullopt;
    std::erase(digits, between);
  }
  if (!std::all_of(digits.begin(), digits.end(), is_digit) || digits.size() > 13)
    return std::nullopt;
  fraction.resize(decimals, '0');
  std::int64_t amount = 0;
  for (char c : digits + fraction)
    amount = amount * 10 + (c - '0');
  return amount;
}

std::string complaint_about_whole_amount(std::int64_t number, std::string_view currency) {
  auto major = std::to_string(number) + '.' + std::string(decimals_of(currency).value_or(2), '0');
  return "needs its decimals: write " + major + " for " + std::to_string(number) + ' ' + std::string{currency} +
         ", or " + amount_text(number, currency) + " if minor units are meant";
}

} // namespace sluice::domain
