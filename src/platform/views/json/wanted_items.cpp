#include "platform/views/json/wanted_items.hpp"

#include "base/core/text/text_id.hpp"
#include "domain/model/definition/lookups.hpp"
#include "domain/model/seating/seat_request.hpp"
#include "platform/views/json/returned_items.hpp"
#include "platform/views/json/wanted_parts.hpp"

#include <set>
#include <utility>

namespace sluice::views {

namespace {

constexpr std::size_t items_per_request_max = 100;
constexpr std::uint32_t places_per_request_max = 1'000;
constexpr std::int64_t best_price_max = 1'000'000'000'000;

error first_of(const std::vector<json::document_error>& mistakes) {
  return {mistakes.front().code, mistakes.front().detail};
}

named_item read_named_item(const json::document& object, std::string pointer,
                           std::vector<json::document_error>& mistakes) {
  named_item item;
  if (object.is != json::document::kind::object) {
    mistakes.push_back({errc::bad_value, std::move(pointer), "must be an object with a seat or an area"});
    return item;
  }
  auto before = mistakes.size();
  json::object_reader r{object, std::move(pointer), mistakes};
  r.read("seat", item.seat).read("area", item.area).read("quantity", item.quantity, 1, places_per_request_max);
  r.read("ticketType", item.type);
  if (r.take("price") != nullptr)
    r.fail("price", "cannot be set; choose a ticketType", errc::unknown_field);
  if (mistakes.size() == before && item.seat.empty() == item.area.empty())
    r.fail("seat", "name either a seat or an area", errc::missing_field);
  else if (!item.seat.empty() && item.quantity != 1)
    r.fail("quantity", "must be 1 for a seat");
  else if (!item.type.empty() && !is_valid_name(item.type))
    r.fail("ticketType", "must be the id of a ticket type");
  r.finish();
  return item;
}

/// {"adult": 2, "child": 1} as one id for each seat, in the order of the event's types: equal requests are equal commands.
void read_best_types(const domain::event_definition& d, const json::document& counts, json::object_reader& r,
                     domain::best_wish& best) {
  for (const auto& [name, count] : counts.fields) {
    if (domain::find_by_id(d.ticket_types, name) == nullptr)
      return r.fail("ticketTypes", "names a ticket type that the event does not have", errc::ticket_type_unknown);
    if (count.is != json::document::kind::integer || count.integer < 0 || count.integer > domain::best_quantity_max)
      return r.fail("ticketTypes", "must give each ticket type a number from 0 to 100");
  }
  for (const auto& type : d.ticket_types)
    if (const auto* count = counts.find(type.id))
      best.types.insert(best.types.end(), static_cast<std::size_t>(count->integer), type.id);
  if (best.types.size() != best.quantity)
    r.fail("ticketTypes", "must add up to the quantity");
}

} // namespace

const domain::placed_block* find_area(const plan_view& plan, const std::string& id, removed_areas removed) {
  if (const auto* place = plan.find_place(id); place != nullptr || removed == removed_areas::refused)
    return place != nullptr && place->area ? place : nullptr;
  const auto& blocks = plan.placed().blocks;
  auto found = std::find_if(blocks.rbegin(), blocks.rend(), [&id](const auto& b) { return b.area && b.id == id; });
  return found == blocks.rend() ? nullptr : &*found;
}

std::vector<named_item> read_items(const json::document& array, const std::string& pointer,
                                   std::vector<json::document_error>& mistakes) {
  std::vector<named_item> items;
  if (array.is != json::document::kind::array) {
    mistakes.push_back({errc::bad_value, pointer, "must be an array of items"});
    return items;
  }
  if (array.items.empty() || array.items.size() > items_per_request_max) {
    mistakes.push_back({errc::too_many_seats, pointer, "must have 1 to 100 items"});
    return items;
  }
  std::uint32_t count = 0;
  std::set<std::string> seats;
  for (const auto& object : array.items) {
    auto at = pointer + '/' + std::to_string(items.size());
    const auto& item = items.emplace_back(read_named_item(without_descriptions(object), at, mistakes));
    count += item.quantity;
    if (!item.seat.empty() && !seats.insert(item.seat).second)
      mistakes.push_back({errc::bad_value, at + "/seat", "is named twice"});
  }
  if (count > places_per_request_max)
    mistakes.push_back({errc::too_many_seats, pointer, "must have at most 1000 seats and places"});
  return items;
}

result<std::vector<domain::line_item>> listed_items(const plan_view& plan, const json::document& array,
                                                    const std::string& pointer,
                                                    std::vector<json::document_error>& mistakes,
                                                    removed_areas removed) {
  auto items = read_items(array, pointer, mistakes);
  if (!mistakes.empty())
    return first_of(mistakes);
  std::vector<domain::line_item> found;
  for (std::size_t i = 0; i < items.size(); ++i) {
    auto& item = items[i];
    auto unknown = [&](errc why, const char* what) { return error{why, pointer + '/' + std::to_string(i) + what}; };
    if (item.seat.empty()) {
      const auto* place = find_area(plan, item.area, removed);
      if (place == nullptr)
        return unknown(errc::area_unknown, ": the event has no such area");
      found.push_back({place->number, true, 0, item.quantity, 0, std::move(item.type)});
    } else {
      auto seat = plan.find_seat(item.seat);
      if (!seat)
        return unknown(errc::seat_unknown, ": the event has no seat of that id");
      found.push_back({seat->first, false, seat->second, 1, 0, std::move(item.type)});
    }
  }
  return found;
}

result<std::vector<domain::wanted_part>> wanted_items(const plan_view& plan, const json::document& array,
                                                      const std::string& pointer,
                                                      std::vector<json::document_error>& mistakes,
                                                      removed_areas removed) {
  auto items = listed_items(plan, array, pointer, mistakes, removed);
  if (!items)
    return items.why();
  std::vector<domain::wanted_part> parts;
  for (const auto& item : *items)
    domain::add_wanted(parts, item);
  for (auto& part : parts)
    domain::sort_seats(part);
  return parts;
}

result<domain::best_wish> wanted_best(const plan_view& plan, const json::document& object, const std::string& pointer,
                                      std::vector<json::document_error>& mistakes) {
  domain::best_wish best;
  json::object_reader r{object, pointer, mistakes};
  r.read("quantity", best.quantity, 1, domain::best_quantity_max, true).read("category", best.category);
  r.read("maxPrice", best.max_price, 0, best_price_max).read("allowSplit", best.allow_split);
  r.read("wheelchair", best.wheelchair, 0, domain::best_quantity_max);
  const auto* types = r.take("ticketTypes", json::document::kind::object);
  if (mistakes.empty() && best.wheelchair > best.quantity)
    r.fail("wheelchair", "must not be above the quantity, which includes the wheelchair spaces");
  if (!best.category.empty() && domain::find_by_id(plan.definition().categories, best.category) == nullptr)
    r.fail("category", "is not a category of the event");
  if (mistakes.empty() && types != nullptr && !types->fields.empty())
    read_best_types(plan.definition(), *types, r, best);
  r.finish();
  if (!mistakes.empty())
    return first_of(mistakes);
  return best;
}

result<wanted_hold> wanted_hold_of(const plan_view& plan, const json::document& body,
                                   std::vector<json::document_error>& mistakes) {
  auto request = in_request_form(body);
  if (request.find("items") == nullptr && request.find("best") == nullptr) {
    auto parts = wanted_parts(plan, request, mistakes);
    if (!parts)
      return parts.why();
    return wanted_hold{std::move(*parts)};
  }
  json::object_reader r{request, "", mistakes};
  const auto* items = r.take("items", json::document::kind::array);
  const auto* best = r.take("best", json::document::kind::object);
  for (const char* name : {"seats", "area", "quantity"})
    if (r.take(name) != nullptr)
      r.fail(name, "cannot be combined with items or best; list it in items");
  if (items == nullptr && best == nullptr && mistakes.empty())
    r.fail("items", "name items, or best", errc::missing_field);
  r.finish();
  if (!mistakes.empty())
    return first_of(mistakes);
  wanted_hold wanted;
  if (items != nullptr && (best == nullptr || !items->items.empty())) {
    auto parts = wanted_items(plan, *items, "/items", mistakes);
    if (!parts)
      return parts.why();
    wanted.parts = std::move(*parts);
  }
  if (best != nullptr) {
    auto wish = wanted_best(plan, *best, "/best", mistakes);
    if (!wish)
      return wish.why();
    wanted.best = std::move(*wish);
  }
  return wanted;
}

} // namespace sluice::views
