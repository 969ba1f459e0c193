// A booking at feature level 8, with what staff and the provider do to its money.
#pragma once

#include "domain/model/open_money/open_money.hpp"
#include "support/paid_sale.hpp"

namespace sluice::test {

/// Alice has paid 200.00 for four seats.
struct paid_booking : paid_sale {
  paid_booking() : paid_sale{"stripe", unassigned_level} { buy(); }

  std::uint32_t revision() { return of("alice").state().reservations.at(first).revision; }

  void reconcile(const payment_report& said) {
    auto known = static_cast<std::uint32_t>(look().refunds.size());
    auto seen = now.level >= unassigned_level ? std::optional{revision()} : std::nullopt;
    get<reservation_reply>(alice, note_provider_change{first, said, known, look().dispute, seen});
  }

  void refund_in_dashboard(std::int64_t amount) {
    reconcile({.refunds = {{"re_dashboard" + next_key(), 0, amount, refund_state::succeeded}}});
  }

  void return_seats(std::vector<seat_index> returned) {
    get<reservation_reply>(alice, refund_reservation{first, next_key(), {seats(1, std::move(returned))}});
  }

  refund_reservation assignment(std::uint32_t debt = 0, std::vector<wanted_part> parts = {}) {
    return {.reservation = first, .key = next_key(), .parts = std::move(parts), .assigns = refund_assignment{debt}};
  }

  void assign(std::uint32_t debt = 0, std::vector<wanted_part> parts = {}) {
    get<reservation_reply>(alice, assignment(debt, std::move(parts)));
  }

  void refuse_refund() { settle("alice", charge_step::refund, charge_outcome::refused, "balance_insufficient"); }

  /// The provider pays all that it is asked for. Returns the sum.
  std::int64_t pay_out() {
    std::int64_t sum = 0;
    for (; !charges.empty(); accept_refund())
      sum += open_charge(charge_step::refund).amount;
    return sum;
  }

  std::int64_t open(open_kind kind) {
    open_money all;
    all.add(open_items_of(number, look()));
    return all[kind].amount;
  }

  std::string next_key() { return std::to_string(++keys); }

  int keys = 0;
};

} // namespace sluice::test
