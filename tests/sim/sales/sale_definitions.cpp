#include "sim/sales/sale_definitions.hpp"
#include "sim/sales/items.hpp"

#include <algorithm>
#include <array>

namespace sluice::simulation {

constexpr std::uint32_t a_monday = 4 * domain::time_slot::day_minutes + 3'000 * domain::time_slot::week_minutes;

const std::vector<domain::buyer_group_definition>& simulated_buyer_groups() {
  static const std::vector<domain::buyer_group_definition> groups{{"members", "Members", {"CLUB"}},
                                                                  {"year4", "Fourth year", {"SENIOR"}}};
  return groups;
}

bool sale_definitions::is_active() const {
  return run_.settings.kind == scenario::sales && run_.level() >= domain::sale_settings_level;
}

void sale_definitions::begin(domain::event_definition& d) {
  if (run_.settings.kind != scenario::sales)
    return;
  for (auto count = between(1, 3); count > 0; --count)
    add_small_area(d);
  if (!one_in(4)) { // more people get to buy
    d.admission.max_active_users = between(6, 16);
    d.limit_per_user = between(3, 8);
  }
  if (is_active() && !one_in(3))
    vary(d, 2);
  if (is_active() && run_.level() >= domain::group_rules_level && links_.coin()) {
    draw_group_rules(d);
    if (mix(run_.options.seed) % 8 == 0)
      sell_only_the_room(d);
  }
}

/// Then the shared capacity sells the event out, while its buyers still change their places.
void sale_definitions::sell_only_the_room(domain::event_definition& d) {
  add_small_area(d);
  for (auto& area : d.areas)
    area.groups = {"room"};
  keep_parking_extra(d);
  d.off_sale = {{"house", "House seats"}};
  for (auto& section : d.sections)
    for (auto& block : section.blocks)
      for (auto& row : block.rows)
        for (auto& seat : row.seats)
          seat.off_sale = 1;
  d.keep_active_after_booking = true;
}

void sale_definitions::change(domain::event_definition& d) {
  if (!is_active())
    return;
  vary(d, 5);
  if (run_.level() >= domain::announcements_level && billing_.below(3) == 0)
    move_event(d);
  // By chance alone, hardly any postponement meets a ticket that is checked in.
  if (run_.level() >= domain::announcements_level && run_.counts[deed::checked_in] > 0 && billing_.coin()) {
    d.tickets = true;
    d.starts_at += std::chrono::hours{4};
  }
  if (d.areas.empty() || (d.areas.size() < 5 && one_in(8)))
    add_small_area(d);
  auto& area = dice_.one_of(d.areas);
  if (one_in(6))
    area.capacity = between(0, 4);
  if (one_in(area.cancelled ? 3 : 16))
    area.cancelled = !area.cancelled;
  if (run_.level() >= domain::group_rules_level && links_.below(8) == 0)
    draw_group_rules(d);
  keep_parking_extra(d);
}

void sale_definitions::draw_group_rules(domain::event_definition& d) {
  auto is_own = [](const std::string& id) { return id == "room" || id == "lecture" || id == "practical"; };
  std::erase_if(d.groups, [&](const auto& group) { return is_own(group.id); });
  d.groups.push_back({.id = "room", .name = "Room", .capacity = static_cast<std::uint32_t>(links_.between(1, 4))});
  d.groups.push_back({.id = "practical", .name = "Practical", .needs = {"lecture"}});
  auto& lecture = d.groups.emplace_back(domain::area_group_definition{.id = "lecture", .name = "Lecture"});
  if (links_.below(3) == 0)
    lecture.needs = {"practical"};
  if (!d.buyer_groups.empty() && links_.below(4) == 0)
    lecture.eligible = {d.buyer_groups.front().id};
  for (auto& area : d.areas) {
    std::erase_if(area.groups, is_own);
    if (links_.coin())
      area.groups.emplace_back("room");
    if (links_.below(3) != 0)
      area.groups.emplace_back(links_.coin() ? "lecture" : "practical");
  }
  if (std::ranges::count(d.areas, parking_area, &domain::area_definition::id) == 0 && links_.below(4) != 0)
    d.areas.push_back({parking_area, "Parking", 0, 20});
  keep_parking_extra(d);
}

/// The other draws know nothing of extras.
void sale_definitions::keep_parking_extra(domain::event_definition& d) {
  auto area = std::ranges::find(d.areas, parking_area, &domain::area_definition::id);
  if (area == d.areas.end())
    return;
  auto category = std::ranges::find(d.categories, parking_area, &domain::category_definition::id);
  area->category = static_cast<std::uint32_t>(category - d.categories.begin());
  if (category == d.categories.end())
    d.categories.push_back({parking_area, "Parking", links_.between(0, 2) * 400});
  area->groups = {"extras"};
  area->waiting_list = d.categories.at(area->category).waiting_list = false;
  if (std::ranges::count(d.groups, "extras", &domain::area_group_definition::id) == 0)
    d.groups.push_back({.id = "extras", .name = "Extras", .needs = {"admission"}, .is_extra = true});
}

void sale_definitions::vary(domain::event_definition& d, std::uint64_t odds) {
  if (const auto& all = simulated_buyer_groups(); d.buyer_groups.size() < all.size() && (odds == 2 || one_in(odds)))
    d.buyer_groups.assign(all.begin(), all.begin() + dice_.between(std::ssize(d.buyer_groups), std::ssize(all)));
  for (auto draw :
       {&sale_definitions::draw_ticket_types, &sale_definitions::draw_limits, &sale_definitions::draw_timetable,
        &sale_definitions::draw_eligibility, &sale_definitions::draw_waiting_lists,
        &sale_definitions::draw_waiting_lists, &sale_definitions::draw_seats})
    if (one_in(odds))
      (this->*draw)(d);
  if (one_in(odds)) {
    d.tickets = dice_.coin();
    d.contact = static_cast<domain::contact_policy>(dice_.below(3));
  }
  if (run_.level() >= domain::billing_level && billing_.below(odds) == 0)
    draw_billing(d);
  if (run_.level() >= domain::catalogue_level && billing_.below(odds) == 0)
    draw_catalogue(d);
}

void sale_definitions::draw_catalogue(domain::event_definition& d) {
  d.credit_decimals = static_cast<std::uint32_t>(billing_.below(2));
  for (auto& group : d.buyer_groups)
    group.credits_per_user = billing_.coin() ? static_cast<std::uint32_t>(billing_.between(1, 7)) : 0;
  // Around the dates of `draw_timetable`. Each range has every weekday.
  auto some_day = [this](std::int64_t from, std::int64_t to) {
    return billing_.coin()
               ? static_cast<std::uint32_t>(a_monday / domain::time_slot::day_minutes + billing_.between(from, to))
               : 0;
  };
  for (auto& area : d.areas)
    for (auto& slot : area.slots)
      if (!slot.dated) {
        slot.first_day = some_day(6, 15);
        slot.last_day = slot.first_day == 0 ? some_day(5, 14) : 0;
      }
  if (run_.level() >= domain::group_rules_level) // so that holders are told of a change more often
    for (auto& area : d.areas)
      area.credits = (area.credits + 1) % 4;
}

void sale_definitions::draw_billing(domain::event_definition& d) {
  constexpr std::array<std::uint32_t, 4> rates{0, 7'000, 8'875, 19'000};
  auto own_rate = [&] {
    return billing_.below(4) == 0 ? std::optional{domain::tax_rule{billing_.one_of(rates)}} : std::nullopt;
  };
  d.tax = {billing_.one_of(rates)};
  for (auto& category : d.categories)
    category.tax = own_rate();
  d.fee = {};
  if (billing_.coin() && !d.pays_externally())
    d.fee = {billing_.between(1, 199), {}, own_rate()};
}

void sale_definitions::move_event(domain::event_definition& d) {
  if (billing_.coin())
    d.venue = d.venue == "Hall" ? "Church" : "Hall";
  else
    d.starts_at += std::chrono::hours{billing_.between(2, 6)};
}

/// Sells out at once, so that people wait for it.
void sale_definitions::add_small_area(domain::event_definition& d) {
  auto id = "course" + std::to_string(++areas_made_);
  d.areas.push_back({id, "Course " + id, between(0, 2), between(1, 3)});
}

std::vector<std::string> sale_definitions::some_groups(const domain::event_definition& d) {
  std::vector<std::string> ids;
  for (const auto& group : d.buyer_groups)
    if (one_in(5))
      ids.push_back(group.id);
  return ids;
}

/// In any order, so that the default changes and no index of a type lasts.
void sale_definitions::draw_ticket_types(domain::event_definition& d) {
  d.ticket_types.clear();
  for (auto& category : d.categories) {
    category.lists_ticket_types = false;
    category.ticket_types.clear();
  }
  for (const char* id : {"adult", "child", "member"}) {
    if (one_in(4))
      continue;
    domain::ticket_type_definition type{id};
    if (auto choice = dice_.below(3); choice == 0)
      type.price = dice_.between(0, 3'000);
    else if (choice == 1)
      type.prices = {{"front", dice_.between(0, 4'500)}, {dice_.coin() ? "back" : "press", dice_.between(0, 900)}};
    if (dice_.coin())
      type.quota = between(0, 5);
    type.eligible = some_groups(d);
    d.ticket_types.insert(d.ticket_types.begin() + dice_.between(0, std::ssize(d.ticket_types)), std::move(type));
  }
  if (!one_in(4))
    return;
  auto& category = dice_.one_of(d.categories);
  category.lists_ticket_types = true;
  for (const auto& type : d.ticket_types)
    if (type.prices.empty() && dice_.coin())
      category.ticket_types.push_back(type.id);
}

void sale_definitions::draw_limits(domain::event_definition& d) {
  d.groups = {{"shirts", "Shirts", between(0, 2)}, {"labs", "Labs", between(1, 3)}};
  if (dice_.coin())
    std::swap(d.groups[0], d.groups[1]);
  for (auto& category : d.categories)
    category.limit_per_user = one_in(3) ? between(1, 3) : 0;
  for (auto& area : d.areas) {
    area.limit_per_user = one_in(3) ? between(1, 2) : 0;
    area.groups.clear();
    for (const auto& group : d.groups)
      if (one_in(3))
        area.groups.push_back(group.id);
  }
}

/// Around the midnight at which the week ends.
void sale_definitions::draw_timetable(domain::event_definition& d) {
  using domain::time_slot;
  d.credits_per_user = dice_.coin() ? between(2, 6) : 0;
  for (auto& area : d.areas) {
    area.credits = between(0, 3);
    area.slots.clear();
    while (area.slots.size() < 2 && dice_.coin()) {
      auto start = time_slot::week_minutes - 10 + 5 * between(0, 4);
      auto minutes = 5 * between(1, 2);
      area.slots.push_back(one_in(3)
                               ? time_slot{a_monday + start + between(0, 1) * time_slot::week_minutes, minutes, true}
                               : time_slot{start % time_slot::week_minutes, minutes});
    }
  }
}

void sale_definitions::draw_eligibility(domain::event_definition& d) {
  for (auto& category : d.categories)
    category.eligible = dice_.coin() ? some_groups(d) : std::vector<std::string>{};
  for (auto& area : d.areas)
    area.eligible = some_groups(d);
}

void sale_definitions::draw_waiting_lists(domain::event_definition& d) {
  d.offer_seconds = between(10, 12);
  for (auto& category : d.categories)
    category.waiting_list = one_in(2);
  for (auto& area : d.areas)
    area.waiting_list = !one_in(4);
}

void sale_definitions::draw_seats(domain::event_definition& d) {
  d.off_sale = {{"house", "House seats"}};
  d.focal_point = dice_.coin() ? std::optional{domain::plan_point{static_cast<std::int32_t>(dice_.between(-99, 99)), 0}}
                               : std::nullopt;
  for (auto& block : d.sections.front().blocks)
    for (auto& row : block.rows)
      for (auto& seat : row.seats) {
        seat.aisle_after = one_in(4);
        seat.kind = one_in(6) ? static_cast<domain::seat_kind>(between(1, 2)) : domain::seat_kind::standard;
        if (dice_.coin()) // most listings stay, so that what operators have released since must stay, too
          seat.off_sale = one_in(3) ? 1 : 0;
      }
}

} // namespace sluice::simulation
