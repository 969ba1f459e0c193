#include "domain/model/definition/sale_checks.hpp"

#include "base/core/text/near_word.hpp"
#include "domain/model/definition/json_pointer.hpp"
#include "domain/model/definition/lookups.hpp"

#include <set>

namespace sluice::domain {

namespace {

constexpr std::uint32_t rule_limit_max = 10'000;
constexpr std::size_t claim_values_max = 1'000;
constexpr std::uint32_t days_max = 2'932'896; // 9999-12-31
constexpr std::size_t claims_max = 8;
constexpr std::uint32_t credits_per_user_max = 1'000'000;

/// The ids of one list of the event, to which other settings refer.
class known_ids {
public:
  template <class Item>
  known_ids(const std::vector<Item>& items, std::string list) : list_{std::move(list)} {
    for (const auto& item : items)
      ids_.insert(item.id);
  }

  void check(const std::string& pointer, const std::string& id, definition_checker& c) const {
    if (ids_.contains(id) || c.errors.size() >= definition_checker::errors_max)
      return;
    auto meant = word_meant(id, ids_);
    c.fail(pointer, "names '" + id + "', which is not in `" + list_ + "`" +
                        (meant.empty() ? ": add it there" : "; did you mean " + std::string{meant} + "?"));
  }

  void check_all(const std::string& pointer, const std::vector<std::string>& ids, definition_checker& c) const {
    std::unordered_set<std::string> seen;
    for (std::size_t i = 0; i < ids.size(); ++i) {
      check(pointer_to(pointer, i), ids[i], c);
      c.unique(pointer_to(pointer, i), seen, ids[i]);
    }
  }

private:
  std::string list_;
  std::set<std::string_view> ids_;
};

class sale_checker {
public:
  sale_checker(const event_definition& d, definition_checker& c) : d_{d}, c_{c} {}

  void run() {
    check_list(d_.buyer_groups, "/buyerGroups", buyer_groups_max);
    check_list(d_.ticket_types, "/ticketTypes", ticket_types_max);
    check_list(d_.groups, "/groups", area_groups_max);
    check_list(d_.off_sale, "/offSale", off_sale_groups_max);
    c_.range("/creditsPerUser", d_.credit_decimals, 0, credit_decimals_max);
    check_buyer_groups();
    for (std::size_t i = 0; i < d_.ticket_types.size(); ++i)
      check_ticket_type(d_.ticket_types[i], pointer_to("/ticketTypes", i));
    for (std::size_t i = 0; i < d_.groups.size(); ++i)
      check_group(d_.groups[i], pointer_to("/groups", i));
    check_extras();
    for (std::size_t i = 0; i < d_.categories.size(); ++i)
      check_category(d_.categories[i], pointer_to("/categories", i));
    for (std::size_t i = 0; i < d_.areas.size(); ++i)
      check_area(d_.areas[i], pointer_to("/areas", i));
    check_seats();
    check_phases();
    if (d_.series != series_link{}) {
      c_.name("/series/id", d_.series.id);
      c_.text("/series/name", d_.series.name, 200);
    }
  }

private:
  template <class Item>
  void check_list(const std::vector<Item>& items, const std::string& pointer, std::size_t most) {
    if (items.size() > most)
      c_.fail(pointer, "must have at most " + std::to_string(most) + " entries");
    std::unordered_set<std::string> seen;
    for (std::size_t i = 0; i < items.size(); ++i) {
      auto here = pointer_to(pointer, i);
      c_.name(here + "/id", items[i].id);
      c_.unique(here + "/id", seen, items[i].id);
      c_.text(here + "/name", items[i].name, 200);
    }
  }

  void check_buyer_groups() {
    std::size_t codes = 0;
    for (std::size_t i = 0; i < d_.buyer_groups.size(); ++i) {
      const auto& group = d_.buyer_groups[i];
      auto here = pointer_to("/buyerGroups", i);
      codes += group.codes.size();
      for (const auto& code : group.codes)
        c_.text(here + "/codes", code, 64, false);
      c_.range(here + "/creditsPerUser", group.credits_per_user, 0, credits_per_user_max);
      check_claims(group, here);
    }
    if (codes > codes_max)
      c_.fail("/buyerGroups", "have more than " + std::to_string(codes_max) + " access codes");
  }

  void check_claims(const buyer_group_definition& group, const std::string& here) {
    auto names = here + (group.claims.empty() ? "/claim" : "/claims");
    auto lists = here + (group.claims.empty() ? "/values" : "/claims");
    if (group.claim.empty() && !group.values.empty())
      c_.fail(here + "/values", "need a `claim`: the name of the token's claim that must have one of them");
    if (!group.claim.empty() && !group.claims.empty())
      return c_.fail(names, "cannot be combined with `claim`: move that claim and its values here");
    if (group.claims.size() > claims_max)
      c_.fail(names, "must have at most " + std::to_string(claims_max) + " entries");
    for (const auto& [claim, values] : group.conditions()) {
      c_.text(names, claim, 200, false);
      for (const auto& value : values)
        c_.text(lists, value, 200, false);
      if (values.empty() || values.size() > claim_values_max)
        return c_.fail(lists, "must list 1 to 1000 values, one of which the claim must have");
    }
    if (!group.conditions().empty() && d_.identity != identity_mode::signed_)
      c_.fail(names, "needs `identity: signed`, since claims come from the signed token; or use `codes`");
  }

  void check_ticket_type(const ticket_type_definition& type, const std::string& here) {
    if (type.price && !type.prices.empty())
      c_.fail(here + "/prices", "cannot be combined with `price`: give one price, or one for each category");
    c_.price(here + "/price", type.price.value_or(0));
    std::unordered_set<std::string> seen;
    for (const auto& entry : type.prices) {
      auto at = here + "/prices/" + entry.category;
      categories_.check(at, entry.category, c_);
      c_.unique(at, seen, entry.category);
      c_.price(at, entry.price);
    }
    c_.range(here + "/quota", type.quota.value_or(0), 0, 10'000'000);
    buyer_groups_.check_all(here + "/eligible", type.eligible, c_);
  }

  void check_group(const area_group_definition& group, const std::string& here) {
    c_.range(here + "/limitPerUser", group.limit_per_user, 0, rule_limit_max);
    c_.range(here + "/capacity", group.capacity.value_or(0), 0, 10'000'000);
    buyer_groups_.check_all(here + "/eligible", group.eligible, c_);
    if (group.needs.size() > requirements_max)
      return c_.fail(here + "/requires", "must have at most " + std::to_string(requirements_max) + " entries");
    for (const auto& id : group.needs)
      if (id == group.id)
        c_.fail(here + "/requires", "names the group itself: name the other groups that its buyers must have");
      else if (id != any_admission)
        groups_.check(here + "/requires", id, c_);
      else if (!group.is_extra && find_by_id(d_.groups, id) == nullptr)
        c_.fail(here + "/requires", "names `admission`, which these areas are themselves: add `extra: true`");
  }

  void check_extras() {
    if (std::ranges::none_of(d_.groups, &area_group_definition::is_extra))
      return;
    std::set<std::uint32_t> of_admissions;
    for (const auto& section : d_.sections)
      for (const auto& block : section.blocks)
        for (const auto& row : block.rows)
          for (const auto& seat : row.seats)
            of_admissions.insert(seat.category);
    for (const auto& area : d_.areas)
      if (extra_group_of(d_, area) == nullptr)
        of_admissions.insert(area.category);
    if (of_admissions.empty())
      c_.fail("/groups", "make everything an extra, so nothing admits anybody: remove `extra`");
    for (std::size_t i = 0; i < d_.areas.size(); ++i) {
      const auto& area = d_.areas[i];
      if (extra_group_of(d_, area) == nullptr || area.category >= d_.categories.size())
        continue;
      if (of_admissions.contains(area.category))
        c_.fail(pointer_to("/areas", i) + "/category",
                "is also that of an admission, but '" + area.id + "' is an extra: give it a category of its own");
      else if (area.waiting_list || d_.categories[area.category].waiting_list)
        c_.fail(pointer_to("/areas", i), "is an extra, which can have no waiting list: remove `waitingList`");
    }
  }

  void check_category(const category_definition& category, const std::string& here) {
    c_.range(here + "/limitPerUser", category.limit_per_user, 0, rule_limit_max);
    buyer_groups_.check_all(here + "/eligible", category.eligible, c_);
    ticket_types_.check_all(here + "/ticketTypes", category.ticket_types, c_);
    for (const auto& id : category.ticket_types)
      if (const auto* type = find_by_id(d_.ticket_types, id); type != nullptr && !price_of(*type, category))
        c_.fail(here + "/ticketTypes", "names '" + id + "', whose `prices` lack this category: add a price there");
  }

  void check_area(const area_definition& area, const std::string& here) {
    c_.range(here + "/limitPerUser", area.limit_per_user, 0, rule_limit_max);
    c_.range(here + "/credits",
             (area.credits + credit_units(d_.credit_decimals) - 1ULL) / credit_units(d_.credit_decimals), 0, 10'000);
    c_.text(here + "/description", area.description, 2'000);
    buyer_groups_.check_all(here + "/eligible", area.eligible, c_);
    groups_.check_all(here + "/groups", area.groups, c_);
    check_shares(area, here + "/reserved");
    if (area.groups.size() > groups_per_area_max)
      c_.fail(here + "/groups", "must have at most " + std::to_string(groups_per_area_max) + " entries");
    if (area.slots.size() > slots_per_area_max)
      c_.fail(here + "/slots", "must have at most " + std::to_string(slots_per_area_max) + " time slots");
    for (const auto& slot : area.slots)
      if (slot.minutes == 0 || slot.minutes > time_slot::day_minutes ||
          (!slot.dated && slot.start >= time_slot::week_minutes))
        c_.fail(here + "/slots", "must each last between a minute and a day");
      else if (auto [first, last] = slot.starts();
               first > last ||
               (slot.has_date_range() && (slot.dated || std::max(slot.first_day, slot.last_day) > days_max)))
        c_.fail(here + "/slots",
                "can have a range of dates only if they are weekly, and it must include their weekday");
  }

  void check_shares(const area_definition& area, const std::string& here) {
    if (area.reserved.size() > shares_per_area_max)
      return c_.fail(here, "must have at most " + std::to_string(shares_per_area_max) + " entries");
    std::uint64_t places = 0;
    for (std::size_t i = 0; i < area.reserved.size(); ++i) {
      const auto& share = area.reserved[i];
      auto groups = pointer_to(here, i) + "/for";
      places += share.places;
      buyer_groups_.check_all(groups, share.groups, c_);
      if (share.groups.empty())
        c_.fail(groups, "must name the buyer groups for which the places are reserved");
      else if (&*std::ranges::find(area.reserved, share.groups, &area_share::groups) != &share)
        c_.fail(groups, "names the same groups as an earlier entry: add their places up");
    }
    if (places > area.capacity)
      c_.fail(here, "has " + std::to_string(places) + " places, but the area's capacity is " +
                        std::to_string(area.capacity) + ": reserve fewer");
  }

  void check_phases() {
    const auto& phases = d_.phases;
    if (phases.empty())
      return;
    check_list(phases, "/sale/phases", phases_max);
    if (d_.sale_opens_at != phases.front().opens_at || d_.sale_closes_at != phases.back().closes_at)
      c_.fail("/sale", "must open with its first phase and close with its last");
    for (std::size_t i = 0; i < phases.size(); ++i) {
      const auto& phase = phases[i];
      auto here = pointer_to("/sale/phases", i);
      buyer_groups_.check_all(here + "/eligible", phase.eligible, c_);
      if (phase.pre_queue_seconds > d_.admission.waiting_ttl_seconds)
        c_.fail(here + "/preQueueSeconds", "must not be longer than admission.waitingTtlSeconds");
      bool is_followed_too_early = i + 1 < phases.size() && phases[i + 1].opens_at <= phase.opens_at;
      if (phase.opens_at && phase.has_closed_by(*phase.opens_at) && !is_followed_too_early)
        c_.fail(here + "/closesAt", "must be later than the phase's opensAt. To end a phase that was opened early, "
                                    "move its opensAt into the past too");
      if (i > 0)
        check_succession(phases[i - 1], phase, here + "/opensAt");
    }
  }

  void check_succession(const sale_phase& earlier, const sale_phase& phase, const std::string& here) {
    if (!phase.opens_at)
      c_.fail(here, "is required in every phase but the first");
    else if (phase.opens_at <= earlier.opens_at)
      c_.fail(here, "is not later than that of '" + earlier.id + "': list the phases in order of time");
    else if (!earlier.has_closed_by(*phase.opens_at))
      c_.fail(here, "is before '" + earlier.id +
                        "' closes. Phases cannot overlap: to let a group go on, also name it in "
                        "the `eligible` of the later phase");
    else if (!earlier.has_closed_by(*phase.queue_opens_at()))
      c_.fail(here, "lets its pre-queue begin before '" + earlier.id +
                        "' closes. They cannot overlap: shorten this "
                        "phase's preQueueSeconds, or close the other earlier");
  }

  void check_seats() {
    for (const auto& section : d_.sections)
      for (const auto& block : section.blocks)
        for (const auto& row : block.rows)
          for (const auto& seat : row.seats)
            if (seat.off_sale > d_.off_sale.size())
              c_.fail("/offSale", "lacks the group of seat '" + seat.id + "'");
  }

  const event_definition& d_;
  definition_checker& c_;
  known_ids buyer_groups_{d_.buyer_groups, "buyerGroups"};
  known_ids ticket_types_{d_.ticket_types, "ticketTypes"};
  known_ids groups_{d_.groups, "groups"};
  known_ids categories_{d_.categories, "categories"};
};

} // namespace

void check_sale_settings(const event_definition& definition, definition_checker& checker) {
  sale_checker{definition, checker}.run();
}

std::string buyer_group_conflict(const event_definition& before, const event_definition& after, std::uint32_t level) {
  for (std::size_t i = 0; level < catalogue_level && i < before.buyer_groups.size(); ++i)
    if (i >= after.buyer_groups.size() || after.buyer_groups[i].id != before.buyer_groups[i].id)
      return "/buyerGroups must keep \"" + before.buyer_groups[i].id +
             "\" once people have joined: remove its codes and claim instead, so that it gets no new members";
  return {};
}

std::string phase_conflict(const event_definition& before, const event_definition& after, std::string_view phase_id,
                           wall_time now) {
  auto current = phase_named(before, phase_id);
  auto due = phase_at(after, now);
  const auto* edited = find_by_id(after.phases, current->id);
  if (current->has_closed_by(now) || due->id == current->id || (edited != nullptr && edited->has_closed_by(now)))
    return {};
  if (edited != nullptr && find_by_id(before.phases, due->id) != nullptr)
    return "/sale/phases would reopen '" + due->id + "', and end the queue of '" + current->id + "'. Give '" + due->id +
           "' a `closesAt` in the past: without one, a phase lasts until the next begins";
  return "/sale/phases would end the queue that people are in now" +
         (current->id.empty() ? ""
                              : ", that of '" + current->id + "'. Keep that phase, and put no open one before it") +
         ". To end the queue, run `sluicectl event close` first";
}

} // namespace sluice::domain
