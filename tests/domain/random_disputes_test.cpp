// Disputes together with refunds in the provider's dashboard, which the model test keeps apart.
#include "domain/any_commands/dice.hpp"
#include "support/paid_booking.hpp"

#include <set>
#include <sstream>

namespace random_disputes_test {

using namespace sluice;
using namespace sluice::domain;

namespace {

/// Refunds that fail or are paid in other ways, assignments and disputes in any order. It counts only what staff and the provider see.
struct random_story : test::paid_booking {
  explicit random_story(std::uint64_t seed) : d{seed} {}

  void step() {
    switch (d.below(9)) {
    case 0:
      return return_next_seats();
    case 1:
      return answer(d.chance(40));
    case 2:
      return use_dashboard();
    case 3:
      return advance_dispute();
    case 4:
      return assign_to_refund();
    case 5:
      return pay_in_cash();
    case 6:
      return name_amount();
    case 7:
      return fail_late();
    default:
      return retry(d.below(look().refunds.size() + 1));
    }
  }

  /// The organiser wins, and staff pay all that Sluice lists.
  void finish() {
    if (report.dispute == dispute_state::open || report.dispute == dispute_state::lost)
      report_dispute(dispute_state::won, 0);
    reconcile(report);
    for (std::size_t index = 0; index <= look().refunds.size(); ++index) {
      while (!charges.empty())
        answer(true);
      if (open(open_kind::unassigned) > 0)
        assign();
      retry(index);
    }
  }

  std::int64_t promised() const { return std::min(returned + named, price); }

  std::int64_t balance() const { return price - sent - in_cash - in_dashboard - report.lost_to_disputes; }

  void return_next_seats() {
    if (returned == price)
      return;
    auto seat = static_cast<seat_index>(returned / 5'000);
    bool cancels = d.chance(15);
    if (cancels ? !accepts(cancel_reservation{first, true})
                : !accepts(refund_reservation{first, next_key(), {seats(1, {seat})}}))
      return;
    returned = cancels ? price : returned + 5'000;
    story << (cancels ? "cancel; " : "return; ");
  }

  void name_amount() {
    auto amount = d.one_of<std::int64_t>({900, 4'000});
    if (!d.chance(40) || !accepts(refund_reservation{.reservation = first, .key = next_key(), .amount = amount}))
      return;
    named += amount;
    story << "name " << amount << "; ";
  }

  /// The buyer's bank returns a refund that the provider has paid.
  void fail_late() {
    if (paid.empty() || !d.chance(40))
      return;
    story << "fail " << paid.back().number << "; ";
    sent -= paid.back().amount;
    paid.back().state = refund_state::failed;
    report.refunds.push_back(paid.back());
    paid.pop_back();
    reconcile(report);
  }

  void answer(bool is_willing) {
    if (charges.empty())
      return;
    auto call = open_charge(charge_step::refund);
    bool pays = is_willing && report.dispute != dispute_state::open && call.amount <= balance();
    story << (pays ? "pay " : "refuse ") << call.amount << "; ";
    if (!pays)
      return refuse_refund();
    sent += call.amount;
    paid.push_back({"re_" + std::to_string(call.details->refund_number), call.details->refund_number, call.amount});
    accept_refund();
  }

  void use_dashboard() {
    auto amount = d.one_of<std::int64_t>({1'000, 2'300, 5'000});
    if (report.dispute == dispute_state::open || amount > balance())
      return;
    story << "dashboard " << amount << "; ";
    in_dashboard += amount;
    report.refunds.push_back({"re_dashboard" + next_key(), 0, amount, refund_state::succeeded});
    if (d.chance(70)) // otherwise it comes with the next report
      reconcile(report);
  }

  void advance_dispute() {
    if (report.dispute == dispute_state::open && d.chance(75))
      report_dispute(dispute_state::lost, std::min(balance(), d.one_of<std::int64_t>({1'700, 6'000, price})));
    else if (report.dispute == dispute_state::open || report.dispute == dispute_state::lost)
      report_dispute(dispute_state::won, 0);
    else if (balance() > 0)
      report_dispute(dispute_state::open, 0);
  }

  void report_dispute(dispute_state state, std::int64_t amount) {
    story << word_of(state) << " " << amount << "; ";
    report.dispute = state;
    report.lost_to_disputes = amount;
    reconcile(report);
  }

  void assign_to_refund() {
    auto refunds = look().refunds;
    if (refunds.empty())
      return;
    const auto& refund = d.among(refunds);
    auto command = assignment(refund.number);
    command.amount = std::min({open(open_kind::unassigned), refund.amount, d.one_of<std::int64_t>({700, price})});
    if (paid_in_cash.contains(refund.number) || !accepts(command))
      return;
    story << "assign " << *command.amount << " to " << refund.number << "; ";
    assigned += *command.amount;
  }

  void pay_in_cash() {
    for (const auto& refund : look().refunds)
      if (refund.is_owed() && !refund.is_waiting() && refund.amount <= balance() && d.chance(30)) {
        story << "cash " << refund.amount << " for " << refund.number << "; ";
        get<reservation_reply>(alice, resolve_refund{first, refund.number});
        paid_in_cash.insert(refund.number);
        in_cash += refund.amount;
        return;
      }
  }

  void retry(std::size_t index) {
    auto refunds = look().refunds;
    if (index < refunds.size() && refunds[index].is_owed() &&
        accepts(resolve_refund{first, refunds[index].number, true}))
      story << "retry " << index + 1 << "; ";
  }

  bool accepts(const test::any_message& command) {
    return std::holds_alternative<reservation_reply>(run(alice, command).value());
  }

  test::dice d;
  std::ostringstream story;
  payment_report report;
  std::vector<refund_report> paid;      // of those that Sluice has sent
  std::set<std::uint32_t> paid_in_cash; // the refunds' numbers
  std::int64_t returned = 0;            // the seats' price
  std::int64_t named = 0;               // refunds of an amount, without seats
  std::int64_t sent = 0;                // by Sluice, and paid by the provider
  std::int64_t in_cash = 0;             // by staff
  std::int64_t in_dashboard = 0;        // refunded there
  std::int64_t assigned = 0;            // the part of that which staff say has paid for returned seats
};

} // namespace

TEST_CASE("dispute: with refunds in the dashboard, a returned seat is paid once, whatever the order",
          "[domain][refund]") {
  for (std::uint64_t seed = 1; seed <= 500; ++seed) {
    random_story s{seed};
    for (auto steps = 5 + s.d.below(30); steps > 0; --steps)
      s.step();
    s.finish();
    INFO("seed " << seed << ": " << s.story.str());
    CHECK(s.sent + s.in_cash + s.assigned <= s.promised());
    CHECK(s.sent + s.in_cash + s.in_dashboard >= s.promised());
    CHECK(s.open(open_kind::failed) == 0);
    CHECK(s.head().sales.revenue == s.balance());
  }
}

} // namespace random_disputes_test
