#include "domain/model/seating/off_sale.hpp"

#include "domain/model/definition/lookups.hpp"
#include "domain/model/exchange/exchange_rules.hpp"

#include <algorithm>
#include <set>
#include <string_view>

namespace sluice::domain {

namespace {

using seat_id_set = std::set<std::string_view>;

/// The seats that the file lists in this group, counted from 1, or with 0 in any group.
seat_id_set listed_off_sale(const event_definition& definition, std::uint32_t group = 0) {
  seat_id_set ids;
  for (const auto& section : definition.sections)
    for (const auto& block : section.blocks)
      for (const auto& row : block.rows)
        for (const auto& seat : row.seats)
          if (seat.off_sale != 0 && (group == 0 || seat.off_sale == group))
            ids.insert(seat.id);
  return ids;
}

seat_id_set now_off_sale(const placed_event* placed) {
  seat_id_set ids;
  if (placed != nullptr)
    for (const auto& block : placed->blocks)
      for (const auto& seat : block.seats)
        if (seat.off_sale && !seat.retired)
          ids.insert(seat.id);
  return ids;
}

/// Seats that a forced file left with their owners. They have no state of their own until a later file places them.
seat_id_set only_kept(const placed_event* placed) {
  seat_id_set ids;
  if (placed == nullptr)
    return ids;
  for (const auto& block : placed->blocks)
    for (const auto& seat : block.seats)
      if (seat.kept)
        ids.insert(seat.id);
  for (const auto& block : placed->blocks)
    for (const auto& seat : block.seats)
      if (!seat.retired)
        ids.erase(seat.id);
  return ids;
}

} // namespace

void place_off_sale(const placed_event* before, placed_event& made) {
  auto listed = listed_off_sale(made.definition);
  auto were_listed = before != nullptr ? listed_off_sale(before->definition) : seat_id_set{};
  auto were_off_sale = now_off_sale(before);
  auto were_kept = only_kept(before);
  for (auto& block : made.blocks)
    block.off_sale = std::min(block.off_sale, block.capacity);
  for (auto& block : made.blocks)
    for (auto& seat : block.seats) {
      bool is_listed = listed.contains(seat.id);
      bool follows_file = is_listed != were_listed.contains(seat.id) || were_kept.contains(seat.id);
      seat.off_sale = !seat.retired && (follows_file ? is_listed : were_off_sale.contains(seat.id));
    }
}

result<std::vector<wanted_part>> items_named_by(const placed_event& placed, const set_off_sale& command) {
  seat_id_set ids;
  if (!command.group.empty()) {
    const auto& groups = placed.definition.off_sale;
    const auto* group = find_by_id(groups, command.group);
    if (group == nullptr)
      return error{errc::bad_value, "the event file has no offSale group '" + command.group + "'"};
    ids = listed_off_sale(placed.definition, static_cast<std::uint32_t>(group - groups.data()) + 1);
    for (auto id : only_kept(&placed))
      ids.erase(id);
  }
  ids.insert(command.seats.begin(), command.seats.end());
  std::vector<wanted_part> parts;
  for (const auto& block : placed.blocks)
    for (seat_index s = 0; s < block.seats.size(); ++s)
      if (!block.seats[s].retired && ids.erase(block.seats[s].id) == 1)
        add_wanted(parts, {block.number, false, s});
  if (!ids.empty())
    return error{errc::seat_unknown, "the event has no seat '" + std::string{*ids.begin()} + "'"};
  for (const auto& [id, quantity] : command.places) {
    const auto* area = area_named(placed, id);
    if (area == nullptr)
      return error{errc::area_unknown, "the event has no area '" + clipped(id, reason_max) + "'"};
    auto most = command.off_sale ? area->capacity - area->off_sale : area->off_sale;
    if (quantity == 0 || std::ranges::count(parts, area->number, &wanted_part::block) > 0)
      return error{errc::bad_value, "name each area once, with a quantity of at least 1"};
    if (quantity > most)
      return error{errc::bad_value, "area '" + id + "' has only " + std::to_string(most) + " places " +
                                        (command.off_sale ? "that are not off sale" : "off sale")};
    add_wanted(parts, {area->number, true, 0, quantity});
  }
  return parts;
}

std::vector<off_sale_changed> off_sale_changes(const placed_event* before, const placed_event& after,
                                               const std::string& by) {
  auto were_off_sale = now_off_sale(before);
  std::vector<off_sale_changed> records{{true, {}, by}, {false, {}, by}};
  for (const auto& block : after.blocks)
    for (const auto& seat : block.seats)
      if (!seat.retired && seat.off_sale != were_off_sale.contains(seat.id))
        records[seat.off_sale ? 0 : 1].seats.push_back(seat.id);
  for (std::size_t i = 0; before != nullptr && i < before->blocks.size(); ++i)
    if (auto was = before->blocks[i].off_sale, is = after.blocks[i].off_sale; was != is)
      records[is > was ? 0 : 1].places.push_back({after.blocks[i].id, is > was ? is - was : was - is});
  std::erase_if(records, [](const auto& record) { return record.seats.empty() && record.places.empty(); });
  return records;
}

} // namespace sluice::domain
