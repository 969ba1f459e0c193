// A sale at feature level 5, with a buyer who holds seats, and the provider's answers as the dispatcher reports them.
#pragma once

#include "support/group.hpp"

namespace sluice::test {

/// Alice holds seats 0 to 3 of block 1, at 50.00 EUR each, as hold 1. A place of area 3 costs 7.00 EUR.
struct paid_sale : group {
  static constexpr std::int64_t price = 20'000;
  static constexpr std::chrono::seconds window{600};

  explicit paid_sale(const std::string& payment = "stripe", std::uint32_t level = 5) {
    now.level = level;
    show.starts_at = now.wall + std::chrono::hours{1'000};
    show.categories[1].price = 700;
    show.limit_per_user = 20;
    show.payment = payment;
    define(show);
    alice_visit = admit("alice");
    REQUIRE(std::holds_alternative<hold_reply>(*hold("alice", alice_visit, 1, {seats(1, {0, 1, 2, 3})})));
  }

  event_definition show = two_blocks_and_a_floor();
  entity_ref event_ref = entity_ref::of_event(number);
  entity_ref alice = entity_ref::of_session(number, "alice");
  admission_id alice_visit;
  reservation_id first = reservation_named(1);

  event_head_view head() { return the_event().head(); }

  reservation_reply look(const reservation_id& id, const std::string& user = "alice") {
    auto found = of(user).ask(now, ask_reservation{id});
    REQUIRE(std::holds_alternative<reservation_reply>(found));
    return std::get<reservation_reply>(found);
  }

  reservation_reply look() { return look(first); }

  bool has_hold() { return of("alice").state().holds.contains(hold_named(1)); }

  /// Lets time pass second by second, with the pulses that are due.
  void wait(std::chrono::seconds time) {
    for (; time.count() > 0; --time) {
      pass(std::chrono::seconds{1});
      pulse_all();
    }
  }

  pay_hold by_redirect(std::uint8_t n) const {
    return {{"pay-" + std::to_string(n), {1, n}},
            alice_visit,
            hold_named(1),
            reservation_named(n),
            payment_method::redirect,
            {},
            {show.payment, account_mode::test},
            checkout_terms{"https://tickets.example/return", "https://tickets.example/done", "Demo", "en", window}};
  }

  /// The one open charge of this step.
  charge open_charge(charge_step step) const {
    auto is_step = [step](const charge& c) { return c.step == step; };
    REQUIRE(std::count_if(charges.begin(), charges.end(), is_step) == 1);
    return *std::find_if(charges.begin(), charges.end(), is_step);
  }

  static payment_report page() {
    return {{"cs_1", "pi_1"}, "https://provider.example/pay", price, "EUR", account_mode::test};
  }

  void report(charge_step step, payment_state state, const payment_report& said = page(),
              const std::string& user = "alice") {
    auto c = open_charge(step);
    run(entity_ref::of_session(number, user),
        charge_settled{c.reservation, step, c.attempt, charge_outcome::done, {}, state, said});
  }

  void fault(charge_step step, charge_outcome outcome, call_fault why, std::optional<payment_state> state = {}) {
    auto c = open_charge(step);
    run(alice, charge_settled{c.reservation, step, c.attempt, outcome, {}, state, std::nullopt, why});
  }

  /// Alice begins a payment and gets the link.
  void redirect(std::uint8_t n = 1) {
    get<reservation_reply>(alice, by_redirect(n));
    report(charge_step::open, payment_state::open);
  }

  void hint(const std::optional<payment_approval>& approval = std::nullopt) {
    get<reservation_reply>(alice, payment_hint{first, show.payment, approval});
  }

  void buy() {
    redirect();
    hint(payment_approval{"pi_1", price});
    report(charge_step::capture, payment_state::captured);
    REQUIRE(look().state == reservation_state::confirmed);
  }

  /// The provider accepts the refund that is being sent.
  void accept_refund(refund_state state = refund_state::succeeded, const std::string& user = "alice") {
    auto c = open_charge(charge_step::refund);
    auto n = c.details->refund_number;
    report(charge_step::refund, payment_state::captured, {.refunds = {{"re_" + std::to_string(n), n, c.amount, state}}},
           user);
  }

  template <class Fact>
  std::vector<Fact> all() const {
    std::vector<Fact> found;
    for (const auto& f : facts)
      if (const auto* one = std::get_if<Fact>(&f))
        found.push_back(*one);
    return found;
  }

  std::ptrdiff_t times(reservation_state state) const {
    auto moves = all<reservation_moved>();
    return std::count_if(moves.begin(), moves.end(), [state](const auto& m) { return m.state == state; });
  }

  std::ptrdiff_t times(std::string_view what) const {
    auto noted = all<payment_noted>();
    return std::count_if(noted.begin(), noted.end(), [what](const auto& n) { return n.what == what; });
  }

  /// Nothing is open or due, and the event counts nothing as open.
  void check_quiet() {
    CHECK(charges.empty());
    CHECK_FALSE(of("alice").next_deadline(now));
    CHECK(head().payments.charges_open == 0);
    CHECK(head().payments.charges_resting == 0);
    CHECK(head().payments.checkouts_open == 0);
    CHECK(head().payments.payments_stuck == 0);
  }
};

} // namespace sluice::test
