// Bookings that are confirmed before their money has arrived: invoices, and value that moves from another booking.
#pragma once

#include "domain/model/box_office/box_office_messages.hpp"
#include "domain/session/reservation_handle.hpp"

namespace sluice::domain {

/// The booking must be unpaid, and the amount at least what is due.
void receive_payment(reservation_handle r, const record_payment& c);

/// Answers the command.
void pay_invoice(reservation_handle r, const record_payment& c);

} // namespace sluice::domain
