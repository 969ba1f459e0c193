// What a rebooking must satisfy, and how its messages travel.
#pragma once

#include "domain/model/effects.hpp"
#include "domain/model/payment/refund_rules.hpp"

#include <optional>
#include <variant>
#include <vector>

namespace sluice::domain {

std::optional<refusal> why_malformed(const replaced_items& old);

refusal being_replaced_refusal();
refusal other_series_refusal();

refund_source source_of(const replaced_items& old);

/// What returning the items would refund or, with `old.moved`, their whole value.
std::variant<refund_plan, refusal> plan_replacement(const reservation& r, const replaced_items& old,
                                                    std::uint32_t level);

/// Within one event it arrives in this log entry, and otherwise through the outbox.
template <class Body>
void send_to_event(effects& out, event_number from, event_number to, Body body) {
  if (from == to)
    out.emplace_back(tell{entity_ref::of_event(to), std::move(body)});
  else
    out.emplace_back(note{entity_ref::of_event(to), std::move(body)});
}

} // namespace sluice::domain
