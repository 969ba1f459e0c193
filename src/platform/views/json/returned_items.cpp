#include "platform/views/json/returned_items.hpp"

#include <algorithm>
#include <initializer_list>
#include <set>

namespace sluice::views {

namespace {

void erase_members(json::document& object, std::initializer_list<std::string_view> names) {
  std::erase_if(object.fields, [&](const auto& f) { return std::ranges::find(names, f.name) != names.end(); });
}

bool repeats_seats(const json::document& seats, const json::document& items) {
  std::multiset<std::string_view> listed;
  std::multiset<std::string_view> in_items;
  for (const auto& seat : seats.items)
    listed.insert(seat.text);
  for (const auto& item : items.items)
    if (auto seat = item.text_of("seat"); !seat.empty())
      in_items.insert(seat);
  return seats.is == json::document::kind::array && listed == in_items;
}

/// Only returned items count, which have a category. Beside others, staff may name further places of the same area.
bool repeats_area(const json::document& body, const json::document& items) {
  auto quantity_in = [](const json::document& object) {
    const auto* quantity = object.find("quantity");
    return quantity != nullptr ? static_cast<std::uint64_t>(quantity->integer) : 0;
  };
  auto area = body.text_of("area");
  std::uint64_t places = 0;
  for (const auto& item : items.items)
    places += item.text_of("area") == area && item.find("category") != nullptr ? quantity_in(item) : 0;
  return !area.empty() && places > 0 && places == quantity_in(body);
}

} // namespace

json::document without_descriptions(json::document item) {
  if (item.find("category") != nullptr)
    erase_members(item, {"price"});
  erase_members(item, {"block", "place", "row", "number", "name", "category", "ticketTypeName", "bookingFee"});
  return item;
}

const json::document& seat_id_in(const json::document& seat) {
  const auto* id = seat.find("id");
  return id != nullptr && seat.find("row") != nullptr && seat.find("ticketType") == nullptr ? *id : seat;
}

json::document in_request_form(json::document body) {
  const auto* given_items = body.find("items");
  bool is_area_repeated = given_items != nullptr && repeats_area(body, *given_items);
  for (auto& [name, list] : body.fields)
    for (auto& one : list.items)
      if (name == "items")
        one = without_descriptions(std::move(one));
      else if (name == "seats")
        one = json::document{seat_id_in(one)};
  for (const auto* name : {"seats", "area", "quantity", "items"})
    if (const auto* given = body.find(name); given != nullptr && given->is == json::document::kind::null)
      erase_members(body, {name});
  const auto* seats = body.find("seats");
  const auto* items = body.find("items");
  if (seats != nullptr &&
      (items != nullptr ? repeats_seats(*seats, *items) : body.find("area") != nullptr && repeats_seats(*seats, {})))
    erase_members(body, {"seats"});
  if (is_area_repeated)
    erase_members(body, {"area", "quantity"});
  return body;
}

} // namespace sluice::views
