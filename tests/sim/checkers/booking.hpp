// A reservation as the feed describes it.
#pragma once

#include "sim/agenda.hpp"

#include "domain/model/payment/payment_types.hpp"
#include "domain/model/states.hpp"

#include <algorithm>
#include <string>
#include <vector>

namespace sluice::simulation {

/// What reservations add to the figures of their event.
struct sale_totals {
  std::int64_t seats = 0;
  std::int64_t revenue = 0;
  std::int64_t refunds_owed = 0;
  std::int64_t money_owed = 0;
  std::int64_t payouts_due = 0;
  std::int64_t payout_amount = 0;
  std::int64_t at_shop = 0; // buyers at the shop's checkout
  std::int64_t at_page = 0; // who got a link and are still PAYING; the feed does not say when they leave the page

  void add(const sale_totals& other, std::int64_t times) {
    seats += times * other.seats;
    revenue += times * other.revenue;
    refunds_owed += times * other.refunds_owed;
    money_owed += times * other.money_owed;
    payouts_due += times * other.payouts_due;
    payout_amount += times * other.payout_amount;
    at_shop += times * other.at_shop;
    at_page += times * other.at_page;
  }
};

struct booking {
  event_number event;
  hold_id hold;
  std::string user;
  domain::reservation_state state{};
  std::uint32_t seats = 0; // that it still has; a cancelled one keeps its last
  std::int64_t amount = 0;
  micros failed_at = 0;
  log_time began{};
  log_index changed_at = 0;

  domain::payment_method method{};
  std::string account;
  std::string order_id;
  std::vector<domain::priced_part> parts; // like `seats`; empty below feature level 4
  std::vector<domain::refund_record> refunds;
  domain::dispute_state dispute{};
  std::uint32_t dispute_level = 0; // the feature level at which `dispute` last changed
  bool has_lost_dispute = false;   // at any time
  std::int64_t withheld = 0;       // from the refunds of a cancelled event or area, while the dispute was lost
  std::int64_t overpaid = 0;       // the differences of exchanges while it was frozen, which refund nothing
  std::int64_t unassigned = 0;     // of the refunds at the provider
  std::int64_t counted_once = 0;   // the part of that which the feed says may be the same as other refunds
  std::uint32_t revision = 0;
  bool has_link = false;
  bool was_confirmed = false;
  bool is_cancelled = false; // by a refund record
  bool is_restored = false;
  bool is_unpaid = false;
  bool is_incomplete = false; // its rebooking has failed, so it is to be cancelled
  sale_totals counted;        // in its event's totals

  /// What no refund has claimed.
  std::int64_t left() const {
    auto rest = amount + counted_once;
    for (const auto& refund : refunds)
      rest -= (refund.replaced_by == 0 ? refund.amount : 0) + refund.moved + refund.credited;
    return rest;
  }

  bool has_refund(domain::refund_state wanted) const {
    return std::any_of(refunds.begin(), refunds.end(), [wanted](const auto& r) { return r.state == wanted; });
  }

  bool owes_money() const {
    return has_refund(domain::refund_state::failed) || has_refund(domain::refund_state::uncertain);
  }

  /// Whether Sluice has a payment or a refund of it that the provider has not yet accepted.
  bool awaits_provider() const {
    auto is_unsent = [](const auto& r) { return r.state == domain::refund_state::pending && r.provider_id.empty(); };
    return state == domain::reservation_state::paying || state == domain::reservation_state::stuck ||
           (state == domain::reservation_state::refund_pending && refunds.empty()) ||
           std::any_of(refunds.begin(), refunds.end(), is_unsent);
  }
};

} // namespace sluice::simulation
