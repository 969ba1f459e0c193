// The one definition of a booking's money that is not settled. Deletion, erasure, statistics, the certificate and all views use it.
#pragma once

#include "domain/model/box_office/box_office_sale.hpp"
#include "domain/model/payment/payment_split.hpp"

#include <array>
#include <optional>
#include <string_view>
#include <vector>

namespace sluice::domain {

/// The numbers are in checkpoints, counted from 1.
enum class open_kind : std::uint8_t {
  pending,    // a refund that the provider has not paid out
  failed,     // one that is FAILED or UNCERTAIN
  owed,       // one that is OWED
  forwarded,  // one that the original booking of moved value is being asked to make
  unassigned, // refunded at the provider, and nobody has said what for
  unpaid,     // an invoice
  disputed,   // a dispute or an inquiry that is not decided
  moved,      // pays for a booking of another event, whose refunds come from this payment
};

constexpr std::array open_kinds{open_kind::pending,    open_kind::failed, open_kind::owed,     open_kind::forwarded,
                                open_kind::unassigned, open_kind::unpaid, open_kind::disputed, open_kind::moved};

/// What staff do about it. `retry` cannot pay twice, as far as Sluice and the provider know.
enum class next_step : std::uint8_t { wait, retry, check, pay_out, assign, record_payment, answer_dispute };

std::string_view word_of(open_kind kind); // as in the enumeration
std::string_view word_of(next_step step); // likewise, in camel case

struct open_item {
  open_kind kind{};
  std::int64_t amount = 0;
  next_step next{};
  std::uint32_t refund = 0; // its number; 0: it is about the whole booking
};

struct open_total {
  std::int64_t count = 0;
  std::int64_t amount = 0;

  static void fields(auto& m, auto& f) { f(1, m.count)(2, m.amount); }

  friend bool operator==(const open_total&, const open_total&) = default;
};

struct open_money {
  std::array<open_total, open_kinds.size()> totals{};

  open_total& operator[](open_kind kind) { return totals.at(static_cast<std::size_t>(kind)); }

  const open_total& operator[](open_kind kind) const { return totals.at(static_cast<std::size_t>(kind)); }

  /// Refunds that have not reached the buyers.
  open_total refunds() const;

  void add(const std::vector<open_item>& items);
  /// `sign` is 1 or -1.
  void add(const open_money& other, std::int64_t sign = 1);

  static void fields(auto& m, auto& f) {
    for (std::uint32_t number = 1; number <= m.totals.size(); ++number)
      f.unless(open_total{}, number, m.totals[number - 1]);
  }

  friend bool operator==(const open_money&, const open_money&) = default;
};

struct booking_money {
  event_number event;
  std::int64_t amount = 0;
  payment_split split;
  const std::vector<refund_record>& refunds;
  const std::optional<box_office_sale>& sale;
  dispute_state dispute{};
  std::int64_t dispute_amount = 0;
};

std::vector<open_item> open_items(const booking_money& booking);

/// Of a `reservation` or a `reservation_reply`.
template <class Booking>
std::vector<open_item> open_items_of(event_number event, const Booking& b) {
  if (b.refunds.empty() && !b.box_office && b.dispute == dispute_state::none)
    return {};
  return open_items({event, b.amount, split_of(b), b.refunds, b.box_office, b.dispute, b.dispute_amount});
}

/// What has moved to this booking, and has not come back.
std::int64_t moved_to(const std::vector<refund_record>& refunds, const reservation_id& booking);

/// For a refusal: "pending refunds: 2, unpaid invoices: 1". Empty: nothing is open.
std::string open_money_text(const open_money& open);

} // namespace sluice::domain
