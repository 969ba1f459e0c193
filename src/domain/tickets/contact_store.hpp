// Where a buyer wants mail that is about no booking, such as an offer. A booking has its own address.
#pragma once

#include "domain/replies.hpp"
#include "domain/tickets/contact.hpp"
#include "domain/tickets/ticket_messages.hpp"

#include <optional>

namespace sluice::domain {

class reservation_table;
struct session_context;

class contact_store {
public:
  bool empty() const { return contact_.email.empty(); }

  void on(const session_context& ctx, const set_offer_contact& c);
  /// Falls back to the address of the latest booking.
  contact_reply ask(const ask_contact& q, const reservation_table& reservations) const;

  static void fields(auto& m, auto& f) { f.unless(buyer_contact{}, 160, m.contact_); }

  bool operator==(const contact_store&) const = default;

private:
  buyer_contact contact_;
};

std::optional<refusal> why_not_storable(const buyer_contact& contact);

} // namespace sluice::domain
