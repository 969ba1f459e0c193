#include "domain/session/reservation_table.hpp"

#include "domain/session/session_context.hpp"
#include "domain/session/session_holds.hpp"

#include <utility>

namespace sluice::domain {

const reservation* reservation_table::find(const reservation_id& id) const {
  auto found = records_.find(id);
  return found == records_.end() ? nullptr : &found->second;
}

const reservation_id* reservation_table::of_hold(const hold_id& hold) const {
  for (const auto& [id, r] : records_)
    if (r.hold == hold && r.state != reservation_state::failed)
      return &id;
  return nullptr;
}

const reservation* reservation_table::keeping(const hold_id& hold) const {
  for (const auto& [id, r] : records_)
    if (r.hold == hold && r.is_being_paid() && r.pay.hold)
      return &r;
  return nullptr;
}

std::optional<log_time> reservation_table::next_deadline() const {
  std::optional<log_time> next;
  for (const auto& [id, r] : records_)
    if (auto due = r.next_deadline(); due && (!next || *due < *next))
      next = due;
  return next;
}

reply reservation_table::describe(const reservation_id& id) const {
  if (const auto* r = find(id))
    return describe_reservation(id, *r);
  return refusal{errc::reservation_unknown, {}, {}};
}

reservation_handle reservation_table::open(const session_context& ctx, const reservation_id& id) {
  auto found = records_.find(id);
  return found == records_.end() ? reservation_handle{} : reservation_handle{ctx, found->first, found->second};
}

reservation_handle reservation_table::open_or_refuse(const session_context& ctx, const reservation_id& id) {
  auto r = open(ctx, id);
  if (!r)
    ctx.refuse(errc::reservation_unknown);
  return r;
}

reservation_handle reservation_table::add(const session_context& ctx, const reservation_id& id, reservation&& r) {
  auto& entry = *records_.try_emplace(id, std::move(r)).first;
  return {ctx, entry.first, entry.second};
}

reservation_handle reservation_table::add_pinned(const session_context& ctx, const reservation_id& id,
                                                 const hold_id& hold, session_hold&& held) {
  auto r = add(ctx, id);
  r->hold = hold;
  r->fence = ctx.index;
  r->parts = std::move(held.parts);
  r->amount = held.amount;
  r->currency = std::move(held.currency);
  r->created = ctx.now.wall;
  if (held.replaces)
    r->replaces = rebooking{std::move(*held.replaces)};
  return r;
}

reservation reservation_table::take(const reservation_id& id) {
  return std::move(records_.extract(id).mapped());
}

} // namespace sluice::domain
