// What reports need of a booking beside its present state: when its tickets and its money came and went.
#pragma once

#include "domain/model/publications.hpp"
#include "services/bookings/booking.hpp"
#include "services/reports/payout_log.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace sluice::reports {

/// Counts of tickets, and amounts in minor units.
struct sales_figures {
  std::int64_t sold = 0;
  std::int64_t returned = 0;
  std::int64_t exchanged = 0; // taken minus given
  std::int64_t gross = 0;
  std::int64_t refunded = 0;
  std::int64_t moved = 0;    // by exchanges and moves, into this category and ticket type
  std::int64_t disputed = 0; // the part of the revenue whose dispute is open or lost

  std::int64_t tickets() const { return sold - returned + exchanged; }

  std::int64_t revenue() const { return gross - refunded + moved; }

  sales_figures& operator+=(const sales_figures& more);

  friend bool operator==(const sales_figures&, const sales_figures&) = default;
};

/// A category, by number, and a ticket type.
using product = std::pair<std::uint32_t, std::string>;

struct movement {
  wall_time at;
  product of;
  sales_figures figures;
};

/// Items that have left a booking.
struct dropped_items {
  wall_time at;
  std::vector<domain::priced_part> parts;
  std::string_view cause; // returned, removed, cancelled, requirement, exchanged or rebooked
  std::string reason = {};
  std::string by = {};
  std::vector<domain::priced_part> replacement = {}; // of an exchange
};

/// The reservation whose history needs this record; null: none does.
const reservation_id* history_of(const domain::fact& f);

/// Invariant: the movements add up to what the reservation contributes to the event's `sold` and `revenue`.
class booking_history {
public:
  /// `placed` must outlive this object.
  explicit booking_history(const domain::placed_event& placed) : placed_{&placed} {}

  /// Takes the records that `history_of` names, in order.
  void take(wall_time at, const domain::fact& f);

  bool was_confirmed() const { return booked_at_.has_value(); }

  /// This and the next three need `was_confirmed`.
  const domain::reservation_moved& booking() const { return view_.last; }

  wall_time booked_at() const { return booked_at_.value_or(wall_time{}); }

  wall_time disputed_at() const { return disputed_at_; }

  /// "card", "redirect", "external" or "free", or how it was paid at the box office.
  std::string_view payment() const { return payment_word(booking().method, booking().box_office, booking().amount); }

  /// `with_open_disputes`: also what they have withdrawn, and what came back when they were decided.
  std::vector<domain::ledger_line> ledger(bool with_open_disputes = false) const;

  std::vector<domain::open_item> open_items(const bookings::event_filter& needs_payments) const {
    return view_.open_items(needs_payments);
  }

  const domain::buyer_contact& contact() const { return view_.contact; }

  /// Oldest first. A cancellation from before feature level 5 has one too.
  const std::vector<domain::refund_record>& refunds() const { return view_.refunds; }

  /// What it has now; nothing once it is cancelled.
  const std::vector<domain::line_item>& items() const { return items_; }

  /// Oldest first.
  const std::vector<dropped_items>& drops() const { return drops_; }

  std::vector<domain::issued_ticket> valid_tickets() const;
  std::vector<movement> movements() const;

private:
  using amounts = std::map<product, std::int64_t>;

  void on(wall_time at, const domain::reservation_moved& m);
  void on(wall_time at, const domain::refund_moved& m);
  void on(wall_time at, const domain::items_exchanged& m);
  void on(wall_time at, const domain::ticket_scanned& m);
  void on(wall_time at, const domain::tickets_requested& m);
  void on(wall_time at, const domain::payment_noted& m);

  void reverse_payment(wall_time at);
  void follow_withdrawals(wall_time at, const domain::payment_noted& m);
  void confirm(wall_time at, const domain::reservation_moved& m);
  /// Takes the refund from the products in `first`, as far as they have it, and the rest from all in proportion.
  void deduct(wall_time at, const domain::refund_record& refund, amounts first);
  /// The prices of these items, but at most what their products have left.
  amounts value_of(const std::vector<domain::line_item>& items) const;
  void set_items(std::vector<domain::line_item> items, domain::ticket_status of_removed);
  void add(wall_time at, const product& of, const sales_figures& figures);

  const domain::placed_event* placed_;
  bookings::booking view_;
  std::vector<domain::priced_part> bought_;
  std::optional<wall_time> booked_at_;
  std::vector<domain::line_item> items_;
  domain::ticket_ledger tickets_;
  payout_log payouts_;
  std::vector<domain::ledger_line> reversed_;    // recorded payments that were wrong, and their reversals
  std::vector<domain::ledger_line> withdrawals_; // by open disputes
  wall_time disputed_at_{};                      // when the dispute last changed
  std::int64_t lost_ = 0;                        // what the ledger has as a lost dispute
  std::vector<movement> movements_;
  std::vector<dropped_items> drops_;
  amounts revenue_;
  amounts given_up_;                // what the last exchange left for its refund
  bool has_implied_refund_ = false; // its only refund has no record
};

} // namespace sluice::reports
