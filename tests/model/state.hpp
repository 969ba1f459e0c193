// The model: what people were told that they have, have paid and are owed.
#pragma once

#include "model/tickets.hpp"

#include <list>

namespace sluice::model {

/// What one change did to one booking.
struct outcome {
  ticket_list gave = {};
  ticket_list took = {};
  std::int64_t charge = 0;
  std::int64_t refund = 0;
  bool is_known = true; // otherwise Sluice cannot know `refund` yet
};

struct booking {
  std::string id;
  std::string date;
  std::string user;
  people party;        // with the user; its tickets count against the limits of any of them
  std::string payment; // as reports name it
  ticket_list tickets;
  std::int64_t amount = total(tickets);
  std::int64_t refunded = 0;     // whether it was paid out or is owed
  std::int64_t paid_by_hand = 0; // the part of that which a clerk or the shop has paid out
  std::int64_t withheld = 0;     // not refunded, since a lost dispute has returned it already
  std::int64_t forwarded = 0;    // the part of `refunded` that `source` has taken over
  std::int64_t moved = 0;        // to other bookings
  std::int64_t credited = 0;     // no longer due
  bool is_paid = payment != "invoice";
  booking* source = nullptr; // whose value has paid for it
  std::string dispute = {};
  bool has_chosen_refund = false; // somebody has named an amount: a fee that was kept, or goodwill
  std::optional<std::int64_t> replaced_refund = std::nullopt; // what the booking that it replaced has got back
  std::int64_t house_places = 0;                              // of the floor; they were off sale
  std::string paid_by = payment;                              // as the ledger names it
  bool has_parked = false;                                    // one of its parking tickets was redeemed
  std::optional<std::int64_t> arriving_fees =
      std::nullopt;            // of a move that has only refunded what the new tickets lack
  bool was_reversed = false;   // a recorded payment of its invoice
  std::int64_t lost = 0;       // by the dispute, as Sluice understands it
  bool knows_loss = false;     // otherwise Sluice takes it for the whole payment
  std::int64_t by_dispute = 0; // the part of `refunded` that this has returned
  // The provider or staff know something that they have not told Sluice yet:
  bool is_unclear = false;
  bool is_reconciled = true;        // only the staff do
  std::int64_t unread_failures = 0; // refunds that have failed since Sluice last read the payment
  std::int64_t advance = 0;         // was refunded in the dashboard for debts or tickets. Goodwill is in `refunded`
  std::map<std::int64_t, std::int64_t> marked = {}; // by number: debts that were paid there, and then marked as paid
  std::int64_t assigned = 0;                        // as the booking showed it when it was last clear

  bool has_provider() const { return payment == "card" || payment == "redirect"; }

  bool is_disputed() const { return dispute == "OPEN" || dispute == "LOST"; }

  std::int64_t revenue() const { return amount - refunded - moved - credited; }

  const booking& original() const { return source != nullptr ? source->original() : *this; }

  bool has_moved_online_payment() const {
    return source != nullptr && (original().has_provider() || original().payment == "external");
  }

  /// Refunds this much, or what is left if that is less. Returns the amount.
  /// `is_extra`: staff have named the amount, so a lost dispute does not stand in for it.
  std::int64_t refund(std::int64_t due, bool is_paid_out = false, bool is_extra = false);

  /// A lost dispute settles as much of this debt as it has left.
  void settle_by_dispute(std::int64_t debt) { by_dispute += std::min(debt, unused_loss()); }

  std::int64_t unused_loss() const { return std::max<std::int64_t>(lost - withheld - by_dispute, 0); }

  /// What the dispute has taken beyond the fees that were kept. `returned`: the value of the tickets that have just left.
  std::int64_t loss_for_tickets(std::int64_t returned) const {
    auto kept = std::max<std::int64_t>(revenue() - withheld - returned - total(tickets), 0);
    return std::max<std::int64_t>(unused_loss() - (knows_loss ? kept : 0), 0);
  }

  /// Without `chosen`, the refund is the tickets' price.
  outcome give_back(const ticket_list& named, std::optional<std::int64_t> chosen = std::nullopt,
                    bool is_paid_out = false);
  /// `after`: all that it has afterwards.
  outcome exchange(const ticket_list& named, const ticket_list& after, bool is_paid_out = false);
  /// `price` of their value pays for another booking. Without `chosen`, the rest is refunded.
  outcome move(const ticket_list& named, std::int64_t price, std::optional<std::int64_t> chosen, bool is_paid_out);
  /// Has the original payment refund what is owed, unless a dispute is open.
  void forward(std::int64_t debt);
  void set_dispute(const std::string& state, std::int64_t amount, std::int64_t debt);

private:
  ticket_list remove(const ticket_list& named);
};

/// A hold or an offer. It stays in the model when it has ended, since tabs stay open too.
struct hold {
  std::string id;
  std::string date;
  std::string user;
  people party;
  std::string token;
  ticket_list tickets;
  std::int64_t expires = 0;
  std::int64_t visit = 0; // the number of its queue entry; an offer has none
  booking* replaces = nullptr;
  ticket_list replaced = {};
  std::string reservation = {}; // while it is being paid for
  std::int64_t pay_before = 0;
  int attempts = 0;
  std::int64_t may_return_until = 0; // its buyer left during the payment, so a failure may or may not bring it back
  bool loses_extras = false;         // its buyer's last admission went during the payment
  ticket_list replaced_extras = {};  // of `replaced`, those that have gone with their buyer's last admission meanwhile

  std::string path() const { return "/api/v1/events/" + date + "/holds/" + id; }
};

/// On the floor's waiting list.
struct waiting_entry {
  std::string id;
  std::string user;
  std::int64_t quantity = 0;
  booking* exchanges = nullptr;
  ticket_list gives = {};
  std::string state = "WAITING";
  std::string offer = {}; // the hold's id
  bool has_seen_terms = true;
};

struct date_state {
  bool is_cancelled = false;
  bool is_stopped = false; // paused or closed
  std::set<std::string> cancelled_areas;
  std::set<std::string> seats_off_sale;
  std::int64_t floor_off_sale = 0;
  std::map<std::string, std::string> tokens;    // the latest of each user
  std::map<std::int64_t, people> queue_entries; // by number
  std::vector<waiting_entry> waiting_list;
  /// How far overrides have raised a limit, by rule and user. Those of the stock have no user.
  std::map<std::pair<std::string, std::string>, std::int64_t> overridden;
  people may_lack_admission; // staff have let them have parking alone

  void keep_off_sale(const ticket_list& tickets);
  ticket_list cancelled_among(const ticket_list& tickets) const;
};

} // namespace sluice::model
