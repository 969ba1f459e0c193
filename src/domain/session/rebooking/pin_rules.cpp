#include "domain/session/rebooking/pin_rules.hpp"

#include "domain/session/buyer_view.hpp"

#include <algorithm>

namespace sluice::domain {

std::optional<std::vector<wanted_part>> pinned_items(const buyer_view& buyer, const reservation_id& booking) {
  for (const auto& [id, h] : buyer.holds)
    if (h.replaces && h.replaces->reservation == booking)
      return h.replaces->parts;
  for (const auto& [id, pending] : buyer.requested)
    if (const auto& spec = pending.spec;
        !spec.replaces.empty() && !spec.terms.is_trial && spec.terms.reservation == booking)
      return wanted_of(spec.replaces);
  for (const auto& [id, r] : buyer.reservations) {
    if (id == booking && r.pin)
      return r.pin->parts;
    if (r.is_replacing() && r.replaces->old.reservation == booking && counts_against_limit(r))
      return r.replaces->old.parts;
  }
  return std::nullopt;
}

std::optional<refusal> why_pinned(const session_context& ctx, const buyer_view& buyer, const reservation_id& booking,
                                  refund_source source) {
  const auto& r = buyer.reservations.at(booking);
  if (r.state != reservation_state::confirmed)
    return std::nullopt;
  if (r.is_replacing() && r.replaces->old.is_pinned)
    return refusal{errc::node_not_ready, "this booking is still replacing another; try again", {}};
  bool applies = source == refund_source::buyer || ctx.now.level >= pin_level;
  return applies && pinned_items(buyer, booking) ? std::optional{being_replaced_refusal()} : std::nullopt;
}

std::variant<refund_plan, refusal> items_to_replace(const session_context& ctx, const buyer_view& buyer,
                                                    const replaced_items& old) {
  const auto* r = buyer.reservations.find(old.reservation);
  if (r == nullptr)
    return refusal{errc::reservation_unknown, "there is no such reservation to replace", {}};
  if (auto why = old.by.empty() ? why_buyer_cannot_return(*r, old.parts) : std::nullopt)
    return std::move(*why);
  if (pinned_items(buyer, old.reservation))
    return being_replaced_refusal();
  if (auto why = why_pinned(ctx, buyer, old.reservation, source_of(old)))
    return std::move(*why);
  return plan_replacement(*r, old, ctx.now.level);
}

std::optional<refusal> why_pin_is_stale(const session_context& ctx, const replaced_items& old) {
  if (!old.pin || ctx.now.wall < old.pin->use_before)
    return std::nullopt;
  return refusal{errc::node_not_ready, "the rebooking took too long to begin; try again", {}};
}

replaced_items as_pinned(replaced_items old, const hold_spec& spec, const std::vector<priced_part>& parts) {
  old.is_pinned = old.pin || spec.takes_over;
  old.carried = spec.takes_over ? net_parts(parts, net_parts(parts, spec.replaces)) : std::vector<priced_part>{};
  return old;
}

void unpin_items(const session_context& ctx, const replaced_items& old) {
  if (old.pin)
    send_to_event(ctx.out, ctx.event, old.event, release_pin{old.reservation, old.pin->id});
}

} // namespace sluice::domain
