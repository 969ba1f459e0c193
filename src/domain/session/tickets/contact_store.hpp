// Where a buyer wants mail that is about no booking, such as an offer. A booking has its own address. Also the
// claims of their latest join.
#pragma once

#include "domain/model/queue/join_messages.hpp"
#include "domain/model/replies.hpp"
#include "domain/model/tickets/contact.hpp"
#include "domain/model/tickets/ticket_messages.hpp"

#include <optional>

namespace sluice::domain {

class reservation_table;
struct session_context;

class contact_store {
public:
  bool empty() const { return contact_.email.empty() && contact_.language.empty(); }

  void on(const session_context& ctx, const set_offer_contact& c);

  void on(const claims_given& t) { claims_ = t.claims; }

  /// Gives the claims to the bookings that lack them, such as those that staff made before the user's first join.
  void add_claims_to(const session_context& ctx, reservation_table& reservations) const;

  bool has_claims() const { return !claims_.empty(); }

  /// Falls back to the address of the latest booking.
  contact_reply ask(const ask_contact& q, const reservation_table& reservations) const;

  static void fields(auto& m, auto& f) { f.unless(buyer_contact{}, 160, m.contact_); }

  static void claim_fields(auto& m, auto& f) { f(245, m.claims_); }

  bool operator==(const contact_store&) const = default;

private:
  buyer_contact contact_;
  std::vector<claim_value> claims_;
};

std::optional<refusal> why_not_storable(const buyer_contact& contact);

} // namespace sluice::domain
