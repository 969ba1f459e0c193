// What an entry of a waiting list asks for at its turn. The session and the event's screening both use this.
#pragma once

#include "domain/model/replies.hpp"

#include <variant>
#include <vector>

namespace sluice::domain {

/// The hold, without its id and deadline, or why the buyer cannot ask for it. `area` has the stock; 0: seats of the wish's
/// category. `gives` is empty for an ordinary offer.
std::variant<hold_spec, errc> hold_for_turn(const waiting_wish& wish, block_number area, std::vector<priced_part> gives,
                                            bool has_most_holds);

/// What the session with this standing would send to the event at the entry's turn. `errc::ok`: only the session can tell.
std::variant<route_hold, errc> request_for_turn(const waiting_wish& wish, block_number area,
                                                const buyer_standing& buyer);

/// An entry that is refused for such a reason has not had its turn.
bool refuses_everybody(errc why);

} // namespace sluice::domain
