// Random refunds, failures and dashboard changes against a simple ledger of the provider.
#include "support/paid_sale.hpp"
#include "support/property.hpp"

#include <set>

namespace refund_model_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;
using test::group;
using test::paid_sale;

namespace {

enum class deed : std::uint8_t {
  seat,
  place,
  amount,
  cancel,
  repeat,
  accept,
  refuse,
  silence,
  fail_later,
  dashboard,
  retry,
  count
};

struct action {
  deed what{};
  std::uint32_t value = 0;
};

/// One booking of four seats and five places, and the provider's record of it.
class model : paid_sale {
public:
  model() : paid_sale{""} {
    get<done>(alice, release_hold{alice_visit, hold_named(1)});
    hold("alice", alice_visit, 2, {seats(1, {0, 1, 2, 3}), places(3, 5)});
    pay("alice", alice_visit, 2, 1);
    settle("alice", charge_step::authorise, charge_outcome::done);
    settle("alice", charge_step::capture, charge_outcome::done);
  }

  void act(const action& a) {
    auto key = std::to_string(index);
    std::int64_t amount = 100 + a.value * 70;
    switch (a.what) {
    case deed::seat:
      return request({first, key, {seats(1, {a.value % 4})}});
    case deed::place:
      return request({first, key, {places(3, 1 + a.value % 3)}});
    case deed::amount:
      return request({first, key, {}, amount});
    case deed::cancel:
      return a.value < 30 ? request({first, key}) : void();
    case deed::repeat:
      if (!accepted_.empty())
        get<reservation_reply>(alice, accepted_[a.value % accepted_.size()]);
      return;
    case deed::accept:
      return answer_refund();
    case deed::refuse:
    case deed::silence:
      if (awaits(charge_step::refund))
        settle("alice", charge_step::refund,
               a.what == deed::refuse ? charge_outcome::refused : charge_outcome::unknown);
      pass(5min);
      return pulse_all();
    case deed::fail_later:
      if (!ledger_.empty())
        ledger_[a.value % ledger_.size()].state = refund_state::failed;
      return reconcile();
    case deed::dashboard:
      if (amount <= paid - refunded_amount(look().refunds))
        ledger_.push_back({"dashboard" + key, 0, amount, refund_state::succeeded});
      return reconcile();
    case deed::retry:
      run(alice, resolve_refund{first, 1 + a.value % 6, true});
      return;
    case deed::count:
      return;
    }
  }

  std::optional<std::string> what_is_wrong() {
    auto r = look();
    auto kept = free_seats_.size() + free_places_ < 9;
    std::int64_t owed = 0;
    std::int64_t succeeded = 0;
    for (const auto& refund : r.refunds) {
      owed += refund.is_owed() ? refund.amount : 0;
      succeeded += refund.state == refund_state::succeeded ? refund.amount : 0;
    }
    if (refunded_amount(r.refunds) > paid || paid_out() > paid)
      return "more was refunded than was paid";
    if (succeeded != paid_out())
      return "the records differ from the provider's";
    if (owed != head().payments.money_owed)
      return "the event has another amount owed";
    if (kept != (r.state == reservation_state::confirmed))
      return "the state does not follow the seats";
    if (head().sales.revenue != paid - refunded_amount(r.refunds))
      return "the revenue is wrong";
    if (block(1).counts().confirmed != 4 - free_seats_.size() || the_area(3).counts().confirmed != 5 - free_places_ ||
        head().sales.sold != 9 - free_seats_.size() - free_places_)
      return "the stock is wrong";
    return std::nullopt;
  }

  /// With a provider that accepts everything, each refund is then paid or listed as owed.
  std::optional<std::string> finish() {
    while (awaits(charge_step::refund))
      answer_refund();
    if (head().payments.charges_open != 0 || head().payments.payments_stuck != 0 || of("alice").next_deadline(now))
      return "something is still open";
    if (refunded_amount(look().refunds) != paid_out() + head().payments.money_owed)
      return "a refund was neither paid nor listed as owed";
    return what_is_wrong();
  }

private:
  static constexpr std::int64_t paid = 23'500;

  void request(const refund_reservation& c) {
    if (std::holds_alternative<refusal>(*run(alice, c)))
      return;
    accepted_.push_back(c);
    for (const auto& part : c.parts) {
      free_seats_.insert(part.seats.begin(), part.seats.end());
      free_places_ += part.quantity;
    }
    if (c.parts.empty() && !c.amount) {
      free_seats_ = {0, 1, 2, 3};
      free_places_ = 5;
    }
  }

  void answer_refund() {
    if (!awaits(charge_step::refund))
      return;
    auto c = open_charge(charge_step::refund);
    auto n = c.details->refund_number;
    ledger_.push_back({"re_" + std::to_string(n), n, c.amount, refund_state::succeeded});
    accept_refund();
  }

  void reconcile() {
    auto known = static_cast<std::uint32_t>(look().refunds.size());
    run(alice, note_provider_change{first, {.refunded = paid_out(), .refunds = ledger_}, known});
  }

  std::int64_t paid_out() const {
    std::int64_t sum = 0;
    for (const auto& refund : ledger_)
      sum += refund.state == refund_state::succeeded ? refund.amount : 0;
    return sum;
  }

  std::vector<refund_report> ledger_;
  std::vector<refund_reservation> accepted_;
  std::set<seat_index> free_seats_;
  std::uint32_t free_places_ = 0;
};

} // namespace

TEST_CASE("refund: random sequences agree with the provider's ledger", "[domain][refund][model]") {
  test::check_sequences<action>(
      1, 200,
      [](test::rng& random) {
        std::vector<action> actions(40);
        for (auto& a : actions)
          a = {static_cast<deed>(test::below(random, static_cast<std::uint64_t>(deed::count))),
               static_cast<std::uint32_t>(test::below(random, 100))};
        return actions;
      },
      [](const std::vector<action>& actions) {
        model m;
        for (const auto& a : actions) {
          m.act(a);
          if (auto wrong = m.what_is_wrong())
            return wrong;
        }
        return m.finish();
      },
      [](const action& a) {
        return "deed " + std::to_string(static_cast<int>(a.what)) + ", " + std::to_string(a.value);
      });
}

} // namespace refund_model_test
