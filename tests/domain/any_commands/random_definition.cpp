#include "domain/any_commands/random_definition.hpp"

#include <algorithm>
#include <limits>

namespace sluice::test {

namespace {

using domain::event_definition;

template <class Owner>
std::uint32_t random_setting(dice& d, const domain::setting<Owner>& row) {
  return d.one_of({row.least, row.most, row.usual(), std::min(row.most, row.least + d.below(4))});
}

std::int64_t random_price(dice& d) {
  return d.one_of<std::int64_t>({0, 0, 1, 100, 100, 250, 1'000'000'000'000});
}

std::int32_t random_position(dice& d) {
  using limits = std::numeric_limits<std::int32_t>;
  return d.one_of({0, 0, 1, 10, 20, limits::min(), limits::max()});
}

/// Seat ids follow from the position, and are sometimes shifted, so that edits move and rename sold seats.
domain::block_definition random_block(dice& d, std::uint32_t number) {
  domain::block_definition block{"b" + std::to_string(number), d.chance(80) ? "" : d.name("Block ", 9), {}};
  auto shift = d.chance(80) ? 0 : d.below(9);
  for (std::uint32_t r = 0, rows = 1 + d.below(2); r < rows; ++r) {
    domain::row_definition row{std::to_string(d.chance(90) ? r : r + 2), {}};
    bool has_positions = d.chance(20);
    for (std::uint32_t s = 0, seats = r == 0 ? 2 + d.below(3) : d.below(5); s < seats; ++s) {
      row.seats.push_back({"s" + std::to_string(number * 12 + r * 4 + s + shift), std::to_string(s), d.below(2)});
      if (has_positions)
        row.at.insert(row.at.end(), {random_position(d), random_position(d)});
    }
    block.rows.push_back(std::move(row));
  }
  return block;
}

domain::area_definition random_area(dice& d, std::uint32_t number) {
  return {"a" + std::to_string(number), d.name("Area ", 6), d.below(2), d.one_of({1U, 2U, 3U, 6U, 12U, 10'000'000U})};
}

/// Adds, replaces or removes the item with the id of `item`.
template <class Item>
void edit_list(dice& d, std::vector<Item>& items, Item item) {
  std::erase_if(items, [&item](const Item& other) { return other.id == item.id; });
  if (d.chance(75))
    items.insert(items.begin() + d.below(items.size() + 1), std::move(item));
}

void edit_seat(dice& d, event_definition& definition) {
  definition.off_sale = {{"house"}};
  for (auto& block : definition.sections.front().blocks)
    for (auto& row : block.rows)
      for (auto& seat : row.seats)
        if (d.chance(20)) {
          seat.kind = static_cast<domain::seat_kind>(d.below(3));
          seat.aisle_after = d.chance(30);
          seat.off_sale = d.below(2);
        }
}

void edit_area_rules(dice& d, domain::area_definition& area) {
  area.waiting_list = d.chance(70);
  area.cancelled = d.chance(10);
  area.limit_per_user = d.one_of({0U, 0U, 2U});
  area.credits = d.one_of({0U, 1U, 10'000U});
  area.slots.assign(d.below(2), {d.below(3) * 60, d.one_of({1U, 90U, 1'440U}), d.chance(50)});
}

/// Uses what needs feature level 5.
void edit_sale_settings(dice& d, event_definition& definition) {
  switch (d.below(8)) {
  case 0: {
    domain::ticket_type_definition type{d.name("t", 2)};
    type.price = d.chance(50) ? std::optional{random_price(d)} : std::nullopt;
    type.quota = d.chance(50) ? std::optional{d.below(6)} : std::nullopt;
    return edit_list(d, definition.ticket_types, type);
  }
  case 1:
    definition.categories[d.below(2)].waiting_list = d.chance(80);
    return;
  case 2:
  case 3:
    for (auto& area : definition.areas)
      edit_area_rules(d, area);
    return;
  case 4:
    return edit_seat(d, definition);
  case 5:
    definition.payment = d.one_of({"", "", "external", "other"});
    return;
  case 6:
    edit_list(d, definition.buyer_groups, {d.name("g", 2), "", {"MEMBER"}});
    definition.categories[0].eligible.assign(definition.buyer_groups.empty() ? 0 : d.below(2), "g0");
    return;
  default:
    definition.retention_seconds = d.below(2);
    definition.cancel_until.never = d.chance(30);
  }
}

/// Uses what needs feature level 6.
void edit_billing(dice& d, event_definition& definition) {
  auto rate = [&d] { return domain::tax_rule{d.one_of({0U, 1U, 7'000U, 100'000U})}; };
  definition.tax = rate();
  definition.categories[d.below(2)].tax = d.chance(50) ? std::optional{rate()} : std::nullopt;
  definition.fee = {d.one_of<std::int64_t>({0, 1, 150, 1'000'000'000'000})};
  definition.venue = d.name("Hall ", 2);
  definition.starts_at += std::chrono::hours{4 * d.below(2)};
  definition.sections.front().floor = d.one_of({"", "Upstairs"});
}

std::optional<wall_time> random_time(dice& d, const entry_time& now) {
  if (d.chance(40))
    return std::nullopt;
  return now.wall + milliseconds{d.one_of<std::int64_t>({-1'000, 1, 2'000, 30'000, 86'400'000})};
}

/// Uses what needs `registration_level`.
void edit_registration(dice& d, const entry_time& now, event_definition& definition) {
  std::vector<std::string> groups(definition.buyer_groups.empty() ? 0 : 1, "g0");
  for (auto& area : definition.areas)
    area.reserved.assign(d.below(2) * groups.size(), {groups, d.below(area.capacity + 1), random_time(d, now)});
  definition.phases.clear();
  auto opens = now.wall - milliseconds{d.below(2) * 3'000};
  for (auto count = d.below(4); count > 0; --count, opens += milliseconds{d.one_of({3'000, 30'000})})
    definition.phases.push_back({"p" + std::to_string(count),
                                 {},
                                 opens,
                                 opens + milliseconds{2'000},
                                 d.below(2),
                                 d.chance(30),
                                 d.chance(30) ? groups : std::vector<std::string>{}});
  if (!definition.phases.empty())
    definition.phases.back().closes_at.reset();
  definition.sale_opens_at = definition.phases.empty() ? std::nullopt : definition.phases.front().opens_at;
  definition.sale_closes_at.reset();
}

} // namespace

void edit_definition(dice& d, const entry_time& now, event_definition& definition) {
  if (now.level >= domain::registration_level && d.chance(6))
    return edit_registration(d, now, definition);
  if (now.level >= domain::billing_level && d.chance(12))
    return edit_billing(d, definition);
  if (now.level >= domain::sale_settings_level && d.chance(40))
    return edit_sale_settings(d, definition);
  switch (d.below(12)) {
  case 0:
  case 1:
  case 2: {
    auto block = random_block(d, d.below(3));
    return edit_list(d, definition.sections.front().blocks, block);
  }
  case 3:
  case 4: {
    auto area = random_area(d, d.below(3));
    return edit_list(d, definition.areas, area);
  }
  case 5:
  case 6: {
    const auto& row = d.among(domain::event_table);
    return row.set(definition, random_setting(d, row));
  }
  case 7:
    definition.admission = patched(definition.admission, random_patch(d));
    return;
  case 8: {
    auto& category = definition.categories[d.below(2)];
    category.price = random_price(d);
    category.id += d.chance(20) ? "x" : "";
    return;
  }
  case 9:
    definition.sale_opens_at = random_time(d, now);
    definition.starts_at += std::chrono::hours{d.below(2)};
    return;
  case 10:
    return edit_list(d, definition.lanes, {"lane", "", d.one_of({1U, 100U}), {"LANE"}});
  default:
    definition.currency = d.one_of({"EUR", "KRW"});
    definition.sale_closes_at = d.chance(20) ? random_time(d, now) : std::nullopt;
  }
}

event_definition random_definition(dice& d, const entry_time& now) {
  event_definition definition;
  definition.id = definition.name = "show";
  definition.starts_at = now.wall + std::chrono::days{400};
  definition.local_date = "2031-01-01";
  definition.categories = {{"c0", "", random_price(d)}, {"c1", "", random_price(d)}};
  definition.sections = {{"hall", "", {random_block(d, 0), random_block(d, 1)}}};
  definition.areas = {random_area(d, 0), random_area(d, 1)};
  definition.admission.users_per_minute = d.one_of({600U, 6'000'000U});
  definition.limit_per_user = d.one_of({4U, 30U, 10'000U});
  definition.hold_ttl_seconds = d.one_of({5U, 20U, 300U});
  definition.keep_active_after_booking = d.chance(60);
  if (now.level >= 4) {
    definition.party_size = 3;
    definition.admission.admit_by_stock = d.chance(20);
    definition.admission.away_after_seconds = d.below(2);
    definition.notices = domain::notice_languages::english;
    definition.pre_queue_seconds = 60;
    definition.raffle = d.chance(15);
    if (definition.raffle)
      definition.sale_opens_at = now.wall + std::chrono::seconds{2};
  }
  definition.fair_share = now.level >= domain::clients_level && d.chance(30);
  if (now.level >= domain::accounts_level && d.chance(25))
    definition.payment = domain::external_payment;
  if (now.level >= domain::sale_settings_level && d.chance(40)) {
    definition.categories[0].waiting_list = d.chance(70);
    for (auto& area : definition.areas) {
      area.waiting_list = true;
      area.capacity = 1 + d.below(4);
    }
  }
  for (auto edits = d.below(6); edits > 0; --edits) {
    auto edited = definition;
    edit_definition(d, now, edited);
    if (check(edited).empty())
      definition = std::move(edited);
  }
  return definition;
}

domain::admission_patch random_patch(dice& d) {
  domain::admission_patch patch;
  auto row = d.below(patch.values.size());
  patch.values[row] = random_setting(d, domain::admission_table[row]);
  return patch;
}

} // namespace sluice::test
