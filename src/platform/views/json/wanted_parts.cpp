#include "platform/views/json/wanted_parts.hpp"

#include "platform/views/json/wanted_items.hpp"

#include <map>
#include <set>
#include <string>

namespace sluice::views {

namespace {

using parts = std::vector<domain::wanted_part>;

constexpr std::size_t seats_per_hold_max = 100;

result<parts> wanted_seats(const plan_view& plan, const json::document& list) {
  if (list.items.empty() || list.items.size() > seats_per_hold_max)
    return error{errc::too_many_seats, "name 1 to " + std::to_string(seats_per_hold_max) + " seats"};
  std::map<block_number, std::set<seat_index>> by_block;
  for (const auto& item : list.items) {
    if (item.is != json::document::kind::string)
      return error{errc::bad_value, "/seats must be an array of seat ids"};
    auto seat = plan.find_seat(item.text);
    if (!seat)
      return error{errc::seat_unknown, "the event has no seat of that id"};
    if (!by_block[seat->first].insert(seat->second).second)
      return error{errc::bad_value, "a seat is named twice"};
  }
  parts wanted;
  wanted.reserve(by_block.size());
  for (const auto& [block, seats] : by_block)
    wanted.push_back({block, false, {seats.begin(), seats.end()}, 0});
  return wanted;
}

} // namespace

result<parts> wanted_parts(const plan_view& plan, const json::document& body,
                           std::vector<json::document_error>& mistakes, removed_areas removed) {
  json::object_reader r{body, "", mistakes};
  if (const auto* items = r.take("items", json::document::kind::array)) {
    r.finish();
    return wanted_items(plan, *items, "/items", mistakes, removed);
  }
  const auto* seats = r.take("seats", json::document::kind::array);
  std::string area;
  std::uint32_t quantity = 0;
  r.read("area", area).read("quantity", quantity, 1, 1'000);
  if ((seats != nullptr) == !area.empty() && mistakes.empty())
    r.fail("seats", "name either seats, or an area and a quantity", errc::missing_field);
  else if (!area.empty() && quantity == 0 && mistakes.empty())
    r.fail("quantity", "is required with an area", errc::missing_field);
  else if (seats != nullptr && quantity != 0)
    r.fail("quantity", "is only allowed with an area");
  r.finish();
  if (!mistakes.empty())
    return error{mistakes.front().code, mistakes.front().detail};
  if (seats != nullptr)
    return wanted_seats(plan, *seats);
  const auto* place = find_area(plan, area, removed);
  if (place == nullptr)
    return error{errc::area_unknown, "the event has no such area"};
  return parts{{place->number, true, {}, quantity}};
}

} // namespace sluice::views
