// What a session checks of the items that a rebooking pins.
#pragma once

#include "domain/model/rebooking/rebooking_rules.hpp"

namespace sluice::domain {

struct buyer_view;
struct session_context;

/// The booking's items that a hold or an unfinished purchase is to replace, in this session or another.
std::optional<std::vector<wanted_part>> pinned_items(const buyer_view& buyer, const reservation_id& booking);

/// Refuses a change of either booking until their rebooking has ended. Below feature level 7, staff can change them.
std::optional<refusal> why_pinned(const session_context& ctx, const buyer_view& buyer, const reservation_id& booking,
                                  refund_source source);

/// Like `plan_replacement`, before a purchase begins, for a booking of this session.
std::variant<refund_plan, refusal> items_to_replace(const session_context& ctx, const buyer_view& buyer,
                                                    const replaced_items& old);

/// Refuses a purchase whose pin the old session may have released.
std::optional<refusal> why_pin_is_stale(const session_context& ctx, const replaced_items& old);

/// What a purchase of `parts` records of the items that its command names.
replaced_items as_pinned(replaced_items old, const hold_spec& spec, const std::vector<priced_part>& parts);

/// Tells the old session, if it is another one, that the purchase has ended without a booking.
void unpin_items(const session_context& ctx, const replaced_items& old);

} // namespace sluice::domain
