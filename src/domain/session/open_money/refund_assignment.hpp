// An operator's command to assign money that was refunded at the provider. Feature level 8.
#pragma once

#include "domain/model/payment/refund_messages.hpp"
#include "domain/session/reservation_handle.hpp"
#include "domain/session/rules/return_dependants.hpp"

#include <functional>

namespace sluice::domain {

using dependants_lookup = std::function<std::optional<return_dependants>(const divided_parts&)>;

/// Previews, executes or refuses a command that has `assigns`, and answers it. `digest`: of the command, to recognise a
/// repeat. `may_pay` is asked if the tickets cost more than is assigned to them. When it says no, or `dependants_of` is
/// empty, the caller answers.
void assign_refund(reservation_handle r, const refund_reservation& c, std::uint64_t digest,
                   const std::function<bool()>& may_pay, const dependants_lookup& dependants_of);

} // namespace sluice::domain
