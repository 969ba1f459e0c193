// What a session checks when a rebooking begins, and how its messages travel.
#pragma once

#include "domain/effects.hpp"
#include "domain/payment/refund_rules.hpp"

#include <optional>
#include <variant>
#include <vector>

namespace sluice::domain {

struct buyer_view;
struct session_context;

std::optional<refusal> why_malformed(const replaced_items& old);

/// The booking's items that a hold or an unfinished purchase is to replace, in this session or another.
std::optional<std::vector<wanted_part>> pinned_items(const buyer_view& buyer, const reservation_id& booking);

/// Refuses a change of either booking until their rebooking has ended. Below feature level 7, staff can change them.
std::optional<refusal> why_pinned(const session_context& ctx, const buyer_view& buyer, const reservation_id& booking,
                                  refund_source source);
refusal being_replaced_refusal();
refusal other_series_refusal();

refund_source source_of(const replaced_items& old);

/// What returning the items would refund or, with `old.moved`, their whole value.
std::variant<refund_plan, refusal> plan_replacement(const reservation& r, const replaced_items& old,
                                                    std::uint32_t level);

/// The same before a purchase begins, for a booking of this session.
std::variant<refund_plan, refusal> items_to_replace(const session_context& ctx, const buyer_view& buyer,
                                                    const replaced_items& old);

/// Refuses a purchase whose pin the old session may have released.
std::optional<refusal> why_pin_is_stale(const session_context& ctx, const replaced_items& old);

/// What a purchase of `parts` records of the items that its command names.
replaced_items as_pinned(replaced_items old, const hold_spec& spec, const std::vector<priced_part>& parts);

/// Tells the old session, if it is another one, that the purchase has ended without a booking.
void unpin_items(const session_context& ctx, const replaced_items& old);

/// Within one event it arrives in this log entry, and otherwise through the outbox.
template <class Body>
void send_to_event(effects& out, event_number from, event_number to, Body body) {
  if (from == to)
    out.emplace_back(tell{entity_ref::of_event(to), std::move(body)});
  else
    out.emplace_back(note{entity_ref::of_event(to), std::move(body)});
}

} // namespace sluice::domain
