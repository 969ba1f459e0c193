// How staff settle open money.
#include "model/operations.hpp"

#include "model/views.hpp"

#include <utility>

namespace sluice::model {

namespace {

std::int64_t sum_in_refunds(const json_value& booking, std::string_view field) {
  std::int64_t sum = 0;
  for (const auto& refund : booking["refunds"].items())
    sum += refund[field].number();
  return sum;
}

/// Staff who know what each refund in the dashboard was for.
class assigner {
public:
  assigner(sale& s, booking& b) : s_{s}, b_{b} {}

  void run(dice& d) {
    for (const auto& [number, amount] : std::exchange(b_.marked, {}))
      assign({{"assignTo", R"("refund")"}, {"refund", std::to_string(number)}}, amount);
    while (auto debt = next_debt())
      if (!assign({{"assignTo", R"("refund")"}, {"refund", std::to_string(debt)}}, unexplained()))
        break;
    if (auto named = some_of(b_.tickets, d);
        !named.empty() && !s_.is_being_rebooked(&b_) &&
        assign({{"assignTo", R"("tickets")"}, {"items", items_json(named)}}, unexplained(), named))
      b_.give_back(named);
    assign({{"assignTo", R"("goodwill")"}}, b_.amount);
    b_.assigned = sum_in_refunds(shown(), "assigned");
  }

private:
  json_value shown() { return s_.api.get("/admin/v1/reservations/" + b_.id); }

  /// Sluice assigns by itself what cannot be goodwill.
  std::int64_t unexplained() { return b_.advance - (sum_in_refunds(shown(), "assigned") - b_.assigned); }

  std::int64_t next_debt() {
    for (const auto& refund : shown()["refunds"].items())
      if (refund["assignable"] && refund["state"].text() != "RESOLVED")
        return refund["number"].number();
    return 0;
  }

  /// False: there is nothing to assign.
  bool assign(json_fields body, std::int64_t most, const ticket_list& named = {}) {
    auto before = shown();
    auto amount = std::min(most, sum_in_refunds(before, "unassigned"));
    if (amount <= 0)
      return false;
    body.insert({{"amount", std::to_string(amount)}, {"reason", R"("asked a colleague")"}});
    request call{"POST", "/admin/v1/reservations/" + b_.id + "/refunds/preview", std::move(body)};
    auto preview = s_.api.send(call);
    auto lost = s_.loses_admission(b_, named)
                    ? without(matching(s_.booked(b_.date, b_.user), "park"), matching(named, "park"))
                    : ticket_list{};
    expect_equal(names_of(tickets_in(preview["alsoRemoves"])), names_of(lost), "a preview says what else goes", b_.id);
    call.path.resize(call.path.rfind('/'));
    call.body["expect"] = preview["expect"].json();
    call.key = s_.api.new_key();
    auto after = s_.api.send(call);
    expect(after.is_ok() && s_.api.send(call).is_ok(), "staff can assign a refund in the dashboard", b_.id);
    expect_equal(preview["assigned"].number(), sum_in_refunds(after, "assigned") - sum_in_refunds(before, "assigned"),
                 "a commit does what its preview said", "assigned");
    return true;
  }

  sale& s_;
  booking& b_;
};

/// What the manual of 1.0 says.
void resolve_listed(sale& s, booking& b) {
  auto left = b.advance;
  for (const auto& refund : s.api.get("/admin/v1/reservations/" + b.id)["refunds"].items())
    if (refund["state"].text() == "FAILED" &&
        refund["amount"].number() <= std::exchange(left, left - refund["amount"].number()))
      s.api.send({"POST",
                  "/admin/v1/reservations/" + b.id + "/refunds/" + refund["number"].json() + "/resolve",
                  {{"reason", R"("paid in the dashboard")"}}});
}

/// Staff return a moved booking's money in the provider's dashboard, and a colleague retries its refund.
void refund_moved_in_dashboard(sale& s, dice& d, booking& b, std::int64_t debt, const request& resolve) {
  auto& payment = s.provider.payments[b.source->id];
  payment.refund_in_dashboard(debt);
  s.api.note("moved value is refunded in the dashboard");
  bool is_seen = s.level < domain::payment_split_level || d.chance(60);
  if (is_seen)
    reconcile(s, *b.source);
  auto retry = resolve;
  retry.body["retry"] = "true";
  auto answer = s.api.send(retry);
  if (std::ranges::any_of(answer["refunds"].items(),
                          [](const json_value& one) { return one["failure"].text() == "REFUNDED_AT_PROVIDER"; }))
    expect(s.api.send(resolve).is_ok(), "staff can confirm a refund in the dashboard", b.id);
  s.settle();
  b.forward(debt);
  expect(s.owed(*b.source) >= 0, "a refund in the dashboard is not paid again", b.id);
  b.source->advance = debt;
  b.source->is_unclear = true;
  clear_up(s, d, *b.source);
}

void forward_debt(sale& s, dice& d, booking& b, std::int64_t debt, request resolve) {
  expect(!s.api.send(resolve).is_ok(), "an online payment is not returned in cash");
  auto* original = &b;
  while (original->source != nullptr)
    original = original->source;
  clear_up(s, d, *original);
  if (original == b.source && original->has_provider() && original->dispute.empty() &&
      s.provider.payments[original->id].balance() >= debt && d.chance(40))
    return refund_moved_in_dashboard(s, d, b, debt, resolve);
  resolve.body["retry"] = "true";
  if (s.level == domain::payment_split_level) // which cannot be told otherwise that a refund was goodwill
    resolve.body["payAnyway"] = "true";
  expect(s.api.send(resolve).is_ok(), "money owed can be settled");
  b.forward(debt);
}

/// A clerk who may not know what colleagues have done in the dashboard.
void settle_debt(sale& s, dice& d) {
  auto debts = s.api
                   .get("/admin/v1/events/" + std::string{d.one_of({"friday", "friday", "saturday"})} +
                        "/refunds?state=owed")["refunds"]
                   .items();
  const auto* debt = d.pick(debts);
  if (debt == nullptr)
    return;
  auto found = std::ranges::find(s.bookings, (*debt)["reservationId"].text(), &booking::id);
  expect(found != s.bookings.end(), "the list of money owed agrees", debt->json());
  auto& b = *found;
  auto refund = (*debt)["refund"];
  auto amount = refund["amount"].number();
  request resolve{"POST",
                  "/admin/v1/reservations/" + b.id + "/refunds/" + refund["number"].json() + "/resolve",
                  {{"reason", R"("settled")"}}};
  auto& payment = s.provider.payments[b.id];
  if (b.has_moved_online_payment()) {
    forward_debt(s, d, b, amount, resolve);
  } else if (d.chance(40)) {
    resolve.body["retry"] = "true";
    bool can_retry =
        b.has_provider() && b.dispute != "OPEN" && (b.dispute != "LOST" || s.level >= domain::unassigned_level);
    expect_equal(s.api.send(resolve).is_ok(), can_retry && !refund["waiting"], "money owed can be settled");
  } else if (refund["waiting"] || s.owed(b) < amount) {
    clear_up(s, d, b);
  } else if (b.has_provider() && !b.is_disputed() && amount <= payment.balance() && d.chance(50)) {
    s.api.note("the debt of " + b.id + " is paid in the dashboard");
    payment.refund_in_dashboard(amount);
    b.advance += amount;
    b.is_unclear = true;
    b.is_reconciled = false;
    if (d.chance(50) && s.api.send(resolve).is_ok())
      b.marked[refund["number"].number()] = amount;
    if (s.level < domain::payment_split_level)
      clear_up(s, d, b);
  } else {
    expect(s.api.send(resolve).is_ok(), "money owed can be settled");
    b.paid_by_hand += amount;
    expect(b.has_provider() || !s.api.send(resolve).is_ok(), "a second clerk's payout is refused");
  }
}

void clear_up_one(sale& s, dice& d) {
  if (auto* b = d.pick(s.bookings, [](const booking& one) { return one.is_unclear; }))
    d.chance(40) ? reconcile(s, *b) : clear_up(s, d, *b);
}

/// The customer pays what is due, or the invoice as it was before their returns.
void pay_invoice(sale& s, dice& d) {
  auto* b = d.pick(s.bookings, [](const booking& one) { return one.payment == "invoice"; });
  if (b == nullptr)
    return;
  request call{"POST", "/admin/v1/reservations/" + b->id + "/payment", {{"reason", R"("bank statement")"}}};
  bool pays_all = d.chance(40) || b->revenue() == 0;
  if (pays_all)
    call.body["amount"] = std::to_string(b->amount);
  std::string way = s.level >= domain::accounting_level ? d.one_of({"invoice", "cash", "terminal"}) : "invoice";
  if (way != "invoice")
    call.body["paidBy"] = json_string(way);
  expect_equal(s.api.send(call).is_ok(), !b->is_paid, "the payment of an invoice is recorded once", b->id);
  if (std::exchange(b->is_paid, true))
    return;
  b->paid_by = way;
  b->refunded = pays_all ? std::exchange(b->credited, 0) : 0;
}

void reverse_payment(sale& s, dice& d) {
  auto* b = d.pick(s.bookings, [](const booking& one) { return one.payment == "invoice" && one.is_paid; });
  if (b == nullptr || s.level < domain::accounting_level)
    return;
  request call{"POST", "/admin/v1/reservations/" + b->id + "/payment", {{"reason", R"("typo")"}, {"reverse", "true"}}};
  bool is_untouched = b->amount > 0 && b->paid_by_hand == 0 && b->moved == 0;
  expect_equal(s.api.send(call).is_ok(), is_untouched, "a wrong entry can be reversed until its money is used", b->id);
  if (!is_untouched)
    return;
  b->is_paid = false;
  b->was_reversed = true;
  b->credited += std::exchange(b->refunded, 0);
}

void resolve_rebooking(sale& s, dice& d) {
  if (const auto* b = d.pick(s.bookings, [](const booking& one) { return one.replaced_refund; }))
    s.api.send({"POST", "/admin/v1/reservations/" + b->id + "/rebooking/resolve", {{"reason", R"("checked")"}}});
}

} // namespace

void clear_up(sale& s, dice& d, booking& b) {
  if (!b.is_unclear)
    return;
  reconcile(s, b);
  s.level >= domain::unassigned_level ? assigner{s, b}.run(d) : resolve_listed(s, b);
  s.settle();
  check_sent_refunds(s, b);
  // What no debt and no ticket has explained was goodwill after all.
  auto unexplained = std::clamp<std::int64_t>(-s.owed(b), 0, std::exchange(b.advance, 0));
  b.refunded += unexplained;
  b.has_chosen_refund = b.has_chosen_refund || unexplained > 0;
  b.is_unclear = false;
}

void erase_and_delete(sale& s) {
  auto open_money = [&s] { return s.api.get("/admin/v1/events/friday/stats")["openMoney"].json(); };
  auto before = open_money();
  s.api.note("all buyers are erased");
  for (const auto& b : s.bookings)
    s.office.erase(b.id, b.user);
  s.node.pass(std::chrono::milliseconds{300}, std::chrono::milliseconds{100});
  expect_equal(open_money(), before, "an erasure loses no open money");
  for (const auto* date : dates) {
    auto is_open = [&](const booking& b) {
      const auto& payment = s.provider.payments[b.id];
      auto pays_for_other_date = [&](const booking& other) {
        return other.source == &b && other.date != date && other.revenue() > 0;
      };
      return b.date == date &&
             (s.owed(b) > 0 || payment.in_state(domain::refund_state::pending) > 0 || b.dispute == "OPEN" ||
              b.dispute == "INQUIRY" || (!b.is_paid && b.revenue() > 0) ||
              (s.level >= domain::open_money_level && std::ranges::any_of(s.bookings, pays_for_other_date)));
    };
    if (s.api.send({"DELETE", std::string{"/admin/v1/events/"} + date}).is_ok())
      expect(std::ranges::none_of(s.bookings, is_open), "a date with open money is not deleted", date);
  }
}

operation_list money_operations() {
  return {
      {"look at a payment", 3, clear_up_one}, {"reverse a payment", 1, reverse_payment},
      {"settle money owed", 4, settle_debt},  {"resolve a rebooking", 1, resolve_rebooking},
      {"pay an invoice", 2, pay_invoice},
  };
}

} // namespace sluice::model
