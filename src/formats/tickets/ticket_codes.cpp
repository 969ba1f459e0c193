#include "formats/tickets/ticket_codes.hpp"

#include "base/core/text/ascii.hpp"
#include "base/core/text/text_id.hpp"
#include "domain/model/publications.hpp"

#include <algorithm>
#include <span>

namespace sluice::tickets {

namespace {

// A code is the reservation's id, the ticket's key, and a signature.
constexpr std::size_t id_characters = 32;
constexpr std::size_t number_characters = 5; // 25 bits, for each of the key's three numbers
constexpr std::size_t signature_characters = 25;
constexpr std::size_t code_characters = id_characters + 3 * number_characters + signature_characters;
constexpr std::string_view code_digits = "abcdefghijklmnopqrstuvwxyz234567";

// A short code is a queue entry and a check, without 0 O 1 I L 8 B G S Z U V.
constexpr std::string_view short_digits = "2345679ACDEFHJKMNPQRTWXY";
constexpr std::size_t check_characters = 6;
constexpr std::size_t entry_characters_min = 4;
constexpr std::size_t entry_characters_max = 5;
constexpr std::size_t short_group = 5; // characters before the hyphen

/// The lowest `size` digits.
std::string digits_of(std::uint64_t number, std::string_view digits, std::size_t size) {
  std::string text(size, digits.front());
  for (auto at = text.rbegin(); at != text.rend(); ++at, number /= digits.size())
    *at = digits[number % digits.size()];
  return text;
}

std::optional<std::uint32_t> number_in(std::string_view text, std::string_view digits) {
  std::uint32_t number = 0;
  for (char c : text) {
    auto digit = digits.find(c);
    if (digit == std::string_view::npos)
      return std::nullopt;
    number = static_cast<std::uint32_t>(number * digits.size() + digit);
  }
  return number;
}

/// How many short codes of this size there are.
constexpr std::uint32_t short_range(std::size_t size) {
  return size == 0 ? 1 : static_cast<std::uint32_t>(short_digits.size()) * short_range(size - 1);
}

/// What is added to the queue entry, so that neighbours in the queue have no similar codes. It is not the check itself, whose
/// characters would then appear twice.
std::uint64_t entry_offset(std::uint64_t check) {
  return check * 2'654'435'761 >> 16;
}

std::string key_text(const domain::ticket_key& key) {
  std::string text;
  for (auto number : {key.block.value, key.seat, key.serial})
    text += digits_of(number, code_digits, number_characters);
  return text;
}

std::string signature_text(const std::array<char, 32>& mac) {
  return base32({reinterpret_cast<const std::uint8_t*>(mac.data()), mac.size()}).substr(0, signature_characters);
}

std::string code_by(crypto::hmac_sha256& secret, const ticket_ref& ticket) {
  auto text = to_text(ticket.reservation) + key_text(ticket.key);
  return text + signature_text(secret.sign("ticket " + text));
}

std::string short_code_by(crypto::hmac_sha256& secret, const ticket_ref& ticket) {
  constexpr std::size_t routing_bytes = 6; // they change if a restore has lost the event
  auto entry = ticket.reservation.queue_entry().value;
  if (entry >= short_range(entry_characters_max))
    return {};
  auto mac =
      secret.sign("short " + hex(std::span{ticket.reservation.bytes}.subspan(routing_bytes)) + key_text(ticket.key));
  std::uint64_t check = 0;
  for (std::size_t i = 0; i < sizeof(check); ++i)
    check = check << 8 | static_cast<std::uint8_t>(mac[i]);
  check %= short_range(check_characters);
  auto size = entry < short_range(entry_characters_min) ? entry_characters_min : entry_characters_max;
  return (digits_of(entry + entry_offset(check), short_digits, size) + digits_of(check, short_digits, check_characters))
      .insert(short_group, "-");
}

/// The first generation adds nothing, so its keys are those of earlier versions.
std::string booking_key_by(crypto::hmac_sha256& secret, const reservation_id& reservation, std::uint32_t generation) {
  auto suffix = generation == 0 ? std::string{} : std::to_string(generation);
  return std::string{booking_key_prefix} + signature_text(secret.sign("booking " + to_text(reservation) + suffix)) +
         suffix;
}

} // namespace

std::optional<short_code> read_short_code(std::string_view typed) {
  std::string text;
  for (char c : ascii_upper_case(typed))
    if (c != '-' && static_cast<unsigned char>(c) > ' ')
      text += c == 'Z' ? '2' : c == 'S' ? '5' : c == 'G' ? '6' : c;
  if (text.size() < entry_characters_min + check_characters || text.size() > entry_characters_max + check_characters)
    return std::nullopt;
  auto size = text.size() - check_characters;
  auto shifted = number_in(text.substr(0, size), short_digits);
  auto check = number_in(text.substr(size), short_digits);
  if (!shifted || !check)
    return std::nullopt;
  auto range = short_range(size);
  auto offset = static_cast<std::uint32_t>(entry_offset(*check) % range);
  return short_code{text.insert(short_group, "-"), {(*shifted + range - offset) % range}};
}

ticket_signer::ticket_signer(const domain::catalogue_update& catalogue) {
  for (const auto& secret : catalogue.ticket_secrets.newer)
    secrets_.emplace_back(secret);
  if (!catalogue.ticket_secrets.is_first_retired || secrets_.empty())
    secrets_.emplace_back(catalogue.ticket_secret);
}

std::string ticket_signer::code_of(const ticket_ref& ticket) {
  return code_by(secrets_.front(), ticket);
}

std::optional<ticket_ref> ticket_signer::verify(std::string_view scanned) {
  scanned = scanned.substr(0, scanned.find_last_not_of(" \t\r\n") + 1);
  if (scanned.size() < code_characters)
    return std::nullopt;
  auto code = ascii_lower_case(scanned.substr(scanned.size() - code_characters));
  auto id = reservation_id_from(code.substr(0, id_characters));
  auto number = [&](std::size_t nth) {
    return number_in(code.substr(id_characters + nth * number_characters, number_characters), code_digits).value_or(0);
  };
  if (!id)
    return std::nullopt;
  ticket_ref ticket{*id, {{number(0)}, number(1), number(2)}};
  auto has_signed = [&](auto& secret) { return crypto::equal_secrets(code_by(secret, ticket), code); };
  return std::ranges::any_of(secrets_, has_signed) ? std::optional{ticket} : std::nullopt;
}

std::string ticket_signer::short_code_of(const ticket_ref& ticket) {
  return short_code_by(secrets_.front(), ticket);
}

bool ticket_signer::has_short_code(const ticket_ref& ticket, std::string_view text) {
  return std::ranges::any_of(secrets_, [&](auto& secret) { return short_code_by(secret, ticket) == text; });
}

std::string ticket_signer::booking_key_of(const reservation_id& reservation, std::uint32_t generation) {
  return booking_key_by(secrets_.front(), reservation, generation);
}

std::optional<std::uint32_t> ticket_signer::generation_of(std::string_view booking_key,
                                                          const reservation_id& reservation) {
  auto digits = booking_key.substr(std::min(booking_key.size(), booking_key_prefix.size() + signature_characters));
  auto generation = number_in(digits, "0123456789").value_or(0);
  auto has_signed = [&](auto& secret) {
    return crypto::equal_secrets(booking_key_by(secret, reservation, generation), booking_key);
  };
  return std::ranges::any_of(secrets_, has_signed) ? std::optional{generation} : std::nullopt;
}

std::string qr_text(std::string_view public_url, std::string_view code) {
  return public_url.empty() ? std::string{code} : std::string{public_url}.append("/door#").append(code);
}

std::string booking_path(const reservation_id& reservation, std::string_view booking_key) {
  return ("/#/tickets/" + to_text(reservation)).append("/").append(booking_key);
}

std::string booking_link(std::string_view public_url, const reservation_id& reservation, std::string_view booking_key) {
  if (public_url.empty())
    return {};
  return std::string{public_url}.append(booking_path(reservation, booking_key));
}

} // namespace sluice::tickets
