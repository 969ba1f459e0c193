#include "formats/tickets/document_words.hpp"

#include "domain/model/definition/lookups.hpp"
#include "domain/model/seating/places.hpp"
#include "formats/event_file/event_file_assets.hpp"
#include "formats/languages/event_languages.hpp"

#include <algorithm>

namespace sluice::tickets {

using i18n::msg;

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

document_words::document_words(const domain::placed_event& event, const std::vector<std::string>& languages,
                               std::string_view wording)
    : event_{event} {
  for (const auto& tag : languages)
    translators_.push_back(languages::translator_for(event.definition, tag, wording));
}

std::string document_words::in_each(const std::function<std::string(const i18n::translator&)>& text) const {
  std::vector<std::string> texts;
  for (const auto& t : translators_)
    if (auto one = text(t); texts.empty() || one != texts.back())
      texts.push_back(std::move(one));
  return joined_texts(texts, " / ");
}

std::string document_words::operator()(const i18n::message& m, i18n::named_values values) const {
  return in_each([&](const auto& t) { return t(m, values); });
}

std::string document_words::labelled(std::string label, std::string value) const {
  return first()(msg("{label}: {value}"), {{"label", std::move(label)}, {"value", std::move(value)}});
}

const std::string& document_words::name(const std::string& original) const {
  return languages::local_name(definition(), language_tag(), original);
}

std::string document_words::time(wall_time at, zone_label label) const {
  return in_each([&](const auto& t) { return format_time(at, definition().time_zone, t.language(), label); });
}

std::string document_words::seat(const domain::placed_seat& seat) const {
  static constexpr auto text = msg("row {row}, seat {number}");
  return in_each([&seat](const i18n::translator& t) {
    // Plans in Korean, Japanese and Chinese often have the word for "row" in a row's name already.
    auto after_row = t.text(text).substr(t.text(text).find("{row}") + std::string_view{"{row}"}.size());
    after_row.remove_prefix(after_row.starts_with(' ') ? 1 : 0);
    auto word = after_row.substr(0, after_row.find_first_of(" ,{"));
    auto row = seat.row.substr(0, seat.row.size() - (seat.row.ends_with(word) ? word.size() : 0));
    return t(text, {{"row", row}, {"number", seat.number}});
  });
}

std::string document_words::start_time(wall_time at) const {
  return time(at, definition().venue.empty() ? zone_label::shown : zone_label::omitted);
}

std::string document_words::place(block_number number, seat_index seat) const {
  if (!number || number.value > event_.blocks.size())
    return {};
  const auto& block = event_.blocks[number.value - 1];
  if (block.area)
    return name(domain::place_name(event_, block));
  if (seat >= block.seats.size())
    return {};
  return domain::place_name(event_, block) + ", " + this->seat(block.seats[seat]);
}

std::string document_words::category(std::uint32_t number) const {
  return number < event_.categories.size() ? name(name_or_id(definition().categories, event_.categories[number])) : "";
}

std::string document_words::ticket_type(const std::string& id) const {
  return name(name_or_id(definition().ticket_types, id));
}

std::string document_words::tax_name() const {
  return definition().tax_name.empty() ? (*this)(msg("VAT")) : name(definition().tax_name);
}

std::string document_words::fee_name() const {
  return definition().fee.name.empty() ? (*this)(msg("Booking fee")) : name(definition().fee.name);
}

std::string_view document_words::colour() const {
  const auto& own = definition().organiser.colour;
  return own.empty() ? std::string_view{"#24424c"} : own;
}

std::string document_words::contact() const {
  const auto& seller = definition().seller;
  return joined_texts({seller.email, seller.phone, seller.website});
}

std::string joined_texts(const std::vector<std::string>& texts, std::string_view separator) {
  std::string joined;
  for (const auto& text : texts)
    if (!text.empty())
      joined.append(joined.empty() ? "" : separator).append(text);
  return joined;
}

} // namespace sluice::tickets
