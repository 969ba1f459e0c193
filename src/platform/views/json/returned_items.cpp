#include "platform/views/json/returned_items.hpp"

#include <algorithm>
#include <initializer_list>
#include <set>

namespace sluice::views {

namespace {

void erase_members(json::document& object, std::initializer_list<std::string_view> names) {
  std::erase_if(object.fields, [&](const auto& f) { return std::ranges::find(names, f.name) != names.end(); });
}

void restore_quantity(json::document& object) {
  restore_integer(object, "quantity");
}

/// What a program leaves in a member that it does not use.
bool is_zero(const json::document& value) {
  return value.is_empty() || (value.is == json::document::kind::integer && value.integer == 0);
}

/// An empty selection stays if the request has no other, so that it is refused as one.
void erase_unused_selections(json::document& body) {
  constexpr std::string_view selections[] = {"seats", "area", "quantity", "items", "best"};
  auto is_selection = [&](const auto& f) { return std::ranges::find(selections, f.name) != std::end(selections); };
  bool selects = std::ranges::any_of(body.fields, [&](const auto& f) {
    return (is_selection(f) && !is_zero(f.value)) ||
           (f.name == "amount" && f.value.is == json::document::kind::integer) ||
           (f.name == "allSeats" && f.value.boolean);
  });
  bool has_area = !body.text_of("area").empty();
  std::erase_if(body.fields, [&](const auto& f) {
    bool is_unused = selects && is_zero(f.value) && !(has_area && f.name == "quantity");
    return is_selection(f) && (f.value.is == json::document::kind::null || is_unused);
  });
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
    places += item.text_of("area") == area && item.find_set("category") != nullptr ? quantity_in(item) : 0;
  return !area.empty() && places > 0 && places == quantity_in(body);
}

} // namespace

void restore_integer(json::document& object, std::string_view member) {
  for (auto& [name, value] : object.fields)
    if (name == member && value.is == json::document::kind::real && value.text.ends_with(".0"))
      if (auto whole = json::parse_json(value.text.substr(0, value.text.size() - 2)))
        value = std::move(*whole);
}

bool is_blank_selection(const json::document& object) {
  return std::ranges::all_of(object.fields, [](const auto& f) { return is_zero(f.value); });
}

json::document without_descriptions(json::document item) {
  restore_quantity(item);
  if (item.find_set("category") != nullptr)
    erase_members(item, {"price"});
  if (const auto* quantity = item.find("quantity");
      quantity != nullptr && is_zero(*quantity) && !item.text_of("seat").empty())
    erase_members(item, {"quantity"});
  erase_members(item, {"block", "place", "row", "number", "name", "category", "ticketTypeName", "bookingFee"});
  return item;
}

const json::document& seat_id_in(const json::document& seat) {
  const auto* id = seat.find("id");
  return id != nullptr && seat.find("row") != nullptr && seat.find_set("ticketType") == nullptr ? *id : seat;
}

json::document in_request_form(json::document body) {
  restore_quantity(body);
  for (auto& field : body.fields)
    std::ranges::for_each(field.value.items, restore_quantity);
  const auto* given_items = body.find("items");
  bool is_area_repeated = given_items != nullptr && repeats_area(body, *given_items);
  for (auto& [name, list] : body.fields)
    for (auto& one : list.items)
      if (name == "items")
        one = without_descriptions(std::move(one));
      else if (name == "seats")
        one = json::document{seat_id_in(one)};
  erase_unused_selections(body);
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
