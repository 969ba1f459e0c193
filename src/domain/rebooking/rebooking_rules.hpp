// What a session checks when a rebooking begins, and how its messages travel.
#pragma once

#include "domain/effects.hpp"

#include <optional>
#include <variant>
#include <vector>

namespace sluice::domain {

struct buyer_view;

std::optional<refusal> why_malformed(const replaced_items& old);

/// Whether a hold or an unfinished purchase of this session is to replace items of the booking. These count against no limit
/// meanwhile, so the buyer cannot change them or use them for a second rebooking.
bool is_being_replaced(const buyer_view& buyer, const reservation_id& booking);
refusal being_replaced_refusal();

/// The items as this session's booking has them, or why they cannot be replaced.
std::variant<std::vector<priced_part>, refusal> items_to_replace(const buyer_view& buyer, const replaced_items& old,
                                                                 refund_source source);

/// Within one event it arrives in this log entry, and otherwise through the outbox.
template <class Body>
void send_to_event(effects& out, event_number from, event_number to, Body body) {
  if (from == to)
    out.emplace_back(tell{entity_ref::of_event(to), std::move(body)});
  else
    out.emplace_back(note{entity_ref::of_event(to), std::move(body)});
}

} // namespace sluice::domain
