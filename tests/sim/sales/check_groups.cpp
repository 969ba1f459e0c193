#include "sim/sales/check_groups.hpp"

#include <algorithm>

namespace sluice::simulation {

void group_checker::on(const entry_stamp& at, event_number event, const domain::user_joined& f) {
  check_phase(at, event, f.user, "joined the queue");
}

void group_checker::on(const entry_stamp& at, event_number event, const domain::waiting_entry_moved& f) {
  auto& last = sales_[event].last_entry;
  if (f.entry > last && !may_have_visit(at, event, f.user))
    check_phase(at, event, f.user, "joined a waiting list");
  last = std::max(last, f.entry);
}

void group_checker::check_phase(const entry_stamp& at, event_number event, const std::string& user, const char* what) {
  auto groups = model_.most_groups(at, event, user);
  auto is_open_to_user = [&](const auto* d) { return is_admissible(domain::phase_at(*d, at.wall)->eligible, groups); };
  if (std::ranges::none_of(lines_.in_force(event, at.index), is_open_to_user))
    fail_at(run_, "phases", at, event, user + " " + what + " in another group's phase");
}

bool group_checker::may_have_visit(const entry_stamp& at, event_number event, const std::string& user) const {
  const auto* own = lines_.find(event, lines_.ticket_of(event, user).value_or(ticket_number{}));
  return lines_.visit_changed(event, user, at.index) || (own != nullptr && own->state == domain::ticket_state::active);
}

void group_checker::answered(const entry_stamp& at, const entity_ref& to, const domain::join& m,
                             const domain::refusal& r) {
  if (!r.rule || r.rule->kind != domain::rule_kind::phase || model_.is_redefined(at, to.event))
    return;
  ++run_.counts[deed::phase_refused];
  for (const auto& phase : lines_.definition(to.event)->phases) {
    if (phase.id == r.rule->id)
      return;
    if (!phase.has_closed_by(at.wall) && is_admissible(phase.eligible, m.groups))
      break;
  }
  fail_at(run_, "phases", at, to.event, m.user + " is sent to '" + r.rule->id + "', which is not their next phase");
}

void group_checker::end_entry(const entry_stamp& at, event_number event, const std::vector<acquisition>& acquired) {
  bool is_settled = !model_.is_redefined(at, event);
  for (const auto& a : acquired) {
    std::ranges::copy(model_.most_groups(at, event, a.user), std::back_inserter(sales_[event].groups[a.hold]));
    is_settled = is_settled && !a.overrides.limits && !a.overrides.capacity && !a.overrides.off_sale &&
                 !a.may_be_off_sale && !asked_.hold(a.hold)->ignores_limits();
    if (a.purpose == domain::hold_purpose::exchange && a.source == domain::refund_source::buyer && !a.entry &&
        !may_have_visit(at, event, a.user))
      check_phase(at, event, a.user, "exchanged");
  }
  for (const auto& a : acquired)
    for (const auto& place : a.took)
      if (is_settled && place.area &&
          std::ranges::count(a.took, place.block, &item::block) > std::ranges::count(a.gave, place.block, &item::block))
        check_shares(at, event, a, place);
}

/// A buyer who is in no share leaves at least the places that members cannot have taken.
void group_checker::check_shares(const entry_stamp& at, event_number event, const acquisition& a, const item& place) {
  auto rules = model_.rules(at, event);
  const auto* area = rules.empty() ? nullptr : with_id(lines_.definition(event)->areas, rules.front().id_of(place));
  if (area == nullptr)
    return;
  std::int64_t untaken = 0;
  for (const auto& share : area->reserved) {
    if (share.until && *share.until <= at.wall)
      continue;
    if (is_admissible(share.groups, model_.most_groups(at, event, a.user)))
      return;
    std::int64_t left = share.places;
    for (const auto& [hold, groups] : sales_[event].groups)
      if (is_admissible(share.groups, groups))
        left -= std::ranges::count(model_.items_of_hold(hold), place.block, &item::block);
    untaken += std::max<std::int64_t>(left, 0);
  }
  if (std::cmp_less(stock_.available(event, place.block), untaken))
    fail_at(run_, "shares", at, event, a.user + " got a place of " + area->id + " that is reserved for others");
}

} // namespace sluice::simulation
