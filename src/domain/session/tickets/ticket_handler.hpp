// Scans at the door, and requests to send a booking's tickets again.
#pragma once

#include "domain/model/tickets/ticket_messages.hpp"
#include "domain/session/reservation_table.hpp"
#include "domain/session/tickets/contact_store.hpp"

namespace sluice::domain {

struct buyer_view;

class ticket_handler {
public:
  ticket_handler(const session_context& ctx, const buyer_view& buyer, reservation_table& reservations,
                 contact_store& offers)
      : ctx_{ctx}, buyer_{buyer}, reservations_{reservations}, offers_{offers} {}

  void on(const check_in_ticket& c);
  void on(const undo_check_in& c);
  void on(const send_tickets& c);

private:
  const session_context& ctx_;
  const buyer_view& buyer_;
  reservation_table& reservations_;
  contact_store& offers_;
};

reply list_tickets(const ask_tickets& q, const reservation_table& reservations);

} // namespace sluice::domain
