#include "domain/session/pending_holds.hpp"

#include "base/core/assert.hpp"

#include <algorithm>

namespace sluice::domain {

bool pending_holds::is_running(const request_hold& c) const {
  auto found = holds_.find(c.hold);
  return found != holds_.end() && found->second.once == c.once;
}

bool pending_holds::uses_key(const std::string& key) const {
  return std::any_of(holds_.begin(), holds_.end(), [&](const auto& entry) { return entry.second.once.key == key; });
}

void pending_holds::add(pending_hold&& hold) {
  auto id = hold.spec.hold;
  bool is_new = holds_.emplace(id, std::move(hold)).second;
  SLUICE_ASSERT(is_new, "a hold id was used twice");
}

std::optional<pending_hold> pending_holds::on(const part_held& t) {
  auto found = holds_.find(t.hold);
  SLUICE_ASSERT(found != holds_.end(), "a block held what nobody asked for");
  found->second.spec.needs.which |= t.needed;
  found->second.held.push_back({t.block, t.is_area, t.seats, t.quantity, t.category, t.price});
  found->second.currency = t.currency;
  return count_reply(found);
}

std::optional<pending_hold> pending_holds::on(const part_refused& t) {
  auto found = holds_.find(t.hold);
  SLUICE_ASSERT(found != holds_.end(), "a block refused what nobody asked for");
  auto& p = found->second;
  p.why = t.why;
  p.limit = t.limit;
  p.needs_route = p.needs_route || t.needs_route;
  for (auto s : t.taken)
    p.taken.emplace_back(t.block, s);
  if (t.why == errc::seat_not_available && t.taken.empty() && (!p.sold_out || t.block < p.sold_out->block))
    p.sold_out = item_ref{t.block};
  return count_reply(found);
}

std::optional<pending_hold> pending_holds::on(const hold_routed& t) {
  auto found = holds_.find(t.hold);
  SLUICE_ASSERT(found != holds_.end() && found->second.stage == hold_stage::at_event,
                "the event routed what nobody asked for");
  auto& p = found->second;
  p.stage = hold_stage::routed;
  p.routed = t;
  p.spec.terms.is_frozen = t.is_frozen;
  p.spec.needs = t.needs;
  p.outstanding = t.asked + 1;
  return count_reply(found);
}

std::optional<pending_hold> pending_holds::count_reply(table::iterator pending) {
  if (--pending->second.outstanding > 0)
    return std::nullopt;
  // Blocks answer in the order of their own batches; people see their seats in the order of the plan.
  auto& held = pending->second.held;
  std::sort(held.begin(), held.end(), [](const auto& x, const auto& y) { return x.block < y.block; });
  return std::move(holds_.extract(pending).mapped());
}

} // namespace sluice::domain
