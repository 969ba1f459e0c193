// Decides scans at the door.
#pragma once

#include "domain/model/session/reservation.hpp"
#include "domain/model/tickets/ticket_replies.hpp"

#include <optional>
#include <vector>

namespace sluice::domain {

/// Whether it is or was confirmed. Only then does it have tickets, or get mail.
bool was_confirmed(const reservation& r);

/// All its tickets; those of a cancelled booking are void.
std::vector<issued_ticket> tickets_of(const reservation& r);

/// Checks the ticket in, unless it is void or another scan has done so. Empty: the booking never had this ticket.
std::optional<scan_reply> admit_ticket(reservation& r, const ticket_key& key, check_in scan, std::uint32_t level,
                                       const std::vector<wanted_part>& pinned = {});

/// Undoes the check-in by this scan. If another scan has checked the ticket in, that stays. Empty as above.
std::optional<scan_reply> undo_scan(reservation& r, const ticket_key& key, const std::string& scan_id);

} // namespace sluice::domain
