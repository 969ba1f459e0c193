#include "formats/tickets/document_words.hpp"

#include "domain/definition/lookups.hpp"
#include "domain/seating/places.hpp"
#include "formats/event_file/event_file_assets.hpp"

#include <algorithm>

namespace sluice::tickets {

namespace {

template <class Named>
std::string name_or_id(const std::vector<Named>& all, const std::string& id) {
  const auto* found = domain::find_by_id(all, id);
  return found == nullptr || found->name.empty() ? id : found->name;
}

} // namespace

logo_image logo_of(const domain::event_definition& event) {
  std::string_view uri = event.organiser.logo;
  constexpr std::string_view scheme = "data:";
  auto bytes = event_file::decode_data_uri(uri);
  if (bytes.empty())
    return {};
  return {std::string{uri.substr(scheme.size(), uri.find(';') - scheme.size())}, std::move(bytes)};
}

std::string document_words::operator()(std::string_view english, std::string_view korean) const {
  if (languages_ == domain::notice_languages::both && english != korean)
    return std::string{korean}.append(" / ").append(english);
  return std::string{has_korean() ? korean : english};
}

std::string document_words::time(wall_time at, zone_label label) const {
  const auto& zone = definition().time_zone;
  return (*this)(format_time(at, zone, "en", label), format_time(at, zone, "ko", label));
}

std::string document_words::start_time(wall_time at) const {
  return time(at, definition().venue.empty() ? zone_label::shown : zone_label::omitted);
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

std::string joined_texts(const std::vector<std::string>& texts, std::string_view separator) {
  std::string joined;
  for (const auto& text : texts)
    if (!text.empty())
      joined.append(joined.empty() ? "" : separator).append(text);
  return joined;
}

} // namespace sluice::tickets
