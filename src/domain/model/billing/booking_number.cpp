#include "domain/model/billing/booking_number.hpp"

#include "base/core/hash/sha256.hpp"

#include <algorithm>
#include <limits>

namespace sluice::domain {

namespace {

constexpr std::size_t number_check_digits = 5;
constexpr std::size_t number_entry_digits_min = 4;
constexpr std::size_t number_entry_digits_max = 10;

constexpr std::uint64_t power_of_ten(std::size_t digits) {
  return digits == 0 ? 1 : 10 * power_of_ten(digits - 1);
}

/// What is added to the queue entry, so that a number does not tell how many have bought.
std::uint64_t entry_shift(std::uint64_t check, std::size_t digits) {
  return check * 2'654'435'761 / 1'000 % power_of_ten(digits);
}

std::string padded_digits(std::uint64_t number, std::size_t digits) {
  return std::to_string(power_of_ten(digits) + number % power_of_ten(digits)).substr(1);
}

/// Groups of three; the last one takes a single remaining digit.
std::string in_groups(std::string digits) {
  for (std::size_t at = 3; at + 1 < digits.size(); at += 4)
    digits.insert(at, "-");
  return digits;
}

} // namespace

std::string booking_number_of(const reservation_id& id) {
  constexpr std::size_t routing_bytes = 6; // they change if a restore has lost the event
  auto digest = sha256(std::string{id.bytes.begin() + routing_bytes, id.bytes.end()});
  std::uint64_t check = 0;
  for (std::size_t i = 0; i < sizeof(check); ++i)
    check = check << 8 | digest[i];
  check %= power_of_ten(number_check_digits);
  auto entry = id.queue_entry().value;
  auto digits = std::max(number_entry_digits_min, std::to_string(entry).size());
  return in_groups(padded_digits(entry + entry_shift(check, digits), digits) +
                   padded_digits(check, number_check_digits));
}

std::string receipt_number_of(const reservation_id& id, std::uint32_t refund) {
  return "E" + std::to_string(id.event().value) + "-" + booking_number_of(id) +
         (refund == 0 ? "" : "-R" + std::to_string(refund));
}

std::optional<typed_booking_number> read_booking_number(std::string_view typed) {
  if (typed.starts_with('E') && typed.find('-') != std::string_view::npos) // a receipt's number
    typed = typed.substr(0, typed.rfind("-R")).substr(std::min(typed.find('-'), typed.rfind("-R")));
  std::string text{typed};
  std::erase_if(text, [](char c) { return c == ' ' || c == '-'; });
  if (text.size() < number_entry_digits_min + number_check_digits ||
      text.size() > number_entry_digits_max + number_check_digits ||
      text.find_first_not_of("0123456789") != std::string::npos)
    return std::nullopt;
  auto digits = text.size() - number_check_digits;
  auto range = power_of_ten(digits);
  auto entry =
      (std::stoull(text.substr(0, digits)) + range - entry_shift(std::stoull(text.substr(digits)), digits)) % range;
  if (entry > std::numeric_limits<std::uint32_t>::max())
    return std::nullopt;
  return typed_booking_number{in_groups(std::move(text)), {static_cast<std::uint32_t>(entry)}};
}

} // namespace sluice::domain
