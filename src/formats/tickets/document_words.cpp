#include "formats/tickets/document_words.hpp"

#include "base/crypto/crypto.hpp"
#include "base/json/times.hpp"
#include "domain/definition/lookups.hpp"
#include "domain/money.hpp"
#include "domain/seating/places.hpp"

#include <algorithm>
#include <array>

namespace sluice::tickets {

namespace {

/// "2030년 6월 21일 (금) 20:00".
std::string time_in_korean(wall_time at, const std::string& time_zone) {
  constexpr std::array<std::string_view, 7> weekdays{"일", "월", "화", "수", "목", "금", "토"};
  auto text = json::zoned_text(at, time_zone);
  auto part = [&text](std::size_t from, std::size_t size) { return std::stoi(text.substr(from, size)); };
  std::chrono::weekday weekday{std::chrono::sys_days{std::chrono::year{part(0, 4)} / part(5, 2) / part(8, 2)}};
  return std::to_string(part(0, 4)) + "년 " + std::to_string(part(5, 2)) + "월 " + std::to_string(part(8, 2)) + "일 (" +
         std::string{weekdays.at(weekday.c_encoding())} + ") " + text.substr(11, 5) +
         (json::is_time_zone(time_zone) ? "" : " UTC");
}

template <class Named>
std::string name_or_id(const std::vector<Named>& all, const std::string& id) {
  const auto* found = domain::find_by_id(all, id);
  return found == nullptr || found->name.empty() ? id : found->name;
}

} // namespace

logo_image logo_of(const domain::event_definition& event) {
  std::string_view uri = event.organiser.logo;
  constexpr std::string_view scheme = "data:";
  auto comma = uri.find(',');
  if (!uri.starts_with(scheme) || comma == std::string_view::npos)
    return {};
  std::string text{uri.substr(comma + 1, uri.find('=', comma) - comma - 1)};
  std::ranges::replace(text, '+', '-');
  std::ranges::replace(text, '/', '_');
  auto bytes = crypto::from_base64url(text);
  if (!bytes)
    return {};
  return {std::string{uri.substr(scheme.size(), uri.find(';') - scheme.size())}, std::move(*bytes)};
}

std::string document_words::operator()(std::string_view english, std::string_view korean) const {
  if (languages_ == domain::notice_languages::both && english != korean)
    return std::string{korean}.append(" / ").append(english);
  return std::string{has_korean() ? korean : english};
}

std::string document_words::time(wall_time at) const {
  const auto& zone = definition().time_zone;
  return (*this)(json::local_text(at, zone), time_in_korean(at, zone));
}

std::string document_words::place(block_number number, seat_index seat) const {
  if (!number || number.value > event_.blocks.size())
    return {};
  const auto& block = event_.blocks[number.value - 1];
  if (block.area)
    return domain::place_name(event_, block);
  if (seat >= block.seats.size())
    return {};
  return domain::place_name(event_, block) + ", " +
         (*this)(seat_in_english(block.seats[seat]), seat_in_korean(block.seats[seat]));
}

std::string document_words::category(std::uint32_t number) const {
  return number < event_.categories.size() ? name_or_id(definition().categories, event_.categories[number]) : "";
}

std::string document_words::ticket_type(const std::string& id) const {
  return name_or_id(definition().ticket_types, id);
}

std::string document_words::tax_name() const {
  return definition().tax_name.empty() ? (*this)("VAT", "부가세") : definition().tax_name;
}

std::string document_words::fee_name() const {
  return definition().fee.name.empty() ? (*this)("Booking fee", "예매 수수료") : definition().fee.name;
}

std::string_view document_words::colour() const {
  const auto& own = definition().organiser.colour;
  return own.empty() ? std::string_view{"#24424c"} : own;
}

std::string document_words::contact() const {
  const auto& seller = definition().seller;
  return joined_texts({seller.email, seller.phone, seller.website});
}

std::string seat_in_english(const domain::placed_seat& seat) {
  return "row " + seat.row + ", seat " + seat.number;
}

std::string seat_in_korean(const domain::placed_seat& seat) {
  return seat.row + (seat.row.ends_with("열") ? " " : "열 ") + seat.number + "번";
}

std::string money_text(std::int64_t amount, const std::string& currency) {
  auto text = domain::amount_text(amount, currency);
  if (currency == "KRW") // it has no decimals, so its commas cannot be misread
    for (auto at = std::ssize(text) - 3; at > (amount < 0 ? 1 : 0); at -= 3)
      text.insert(static_cast<std::size_t>(at), ",");
  return text + " " + currency;
}

std::string joined_texts(const std::vector<std::string>& texts, std::string_view separator) {
  std::string joined;
  for (const auto& text : texts)
    if (!text.empty())
      joined.append(joined.empty() ? "" : separator).append(text);
  return joined;
}

} // namespace sluice::tickets
