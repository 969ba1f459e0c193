// Stands for the payment dispatcher and the provider behind it: every charge succeeds, unless a test says otherwise.
#pragma once

#include "base/core/text/text_id.hpp"
#include "domain/model/effects.hpp"
#include "domain/model/session/session_messages.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace sluice::test {

struct fake_provider {
  /// May change the answer to a charge. False: there is no answer yet, and the charge stays open.
  std::function<bool(const domain::charge&, domain::charge_settled&)> adjust;
  std::vector<domain::charge> seen;                      // the charges that were answered, in order
  std::map<std::string, domain::payment_state> payments; // by reservation id

  /// The buyer pays on the provider's page. Sluice learns of it with its next read.
  void pay(const std::string& reservation) { payments.at(reservation) = domain::payment_state::authorised; }

  /// The provider's id of a payment.
  static std::string payment_id(const std::string& reservation) { return "pay_" + reservation; }

  std::ptrdiff_t count(domain::charge_step step) const {
    return std::count_if(seen.begin(), seen.end(), [step](const auto& c) { return c.step == step; });
  }

  std::optional<domain::charge_settled> answer(const domain::charge& c) {
    auto id = to_text(c.reservation);
    auto state = state_after(c, payments[id]);
    domain::charge_settled settled{c.reservation, c.step, c.attempt, domain::charge_outcome::done, {}};
    if (c.details) {
      settled.payment = state;
      settled.report = report_on(c, id);
    }
    if (adjust && !adjust(c, settled))
      return std::nullopt;
    if (settled.outcome == domain::charge_outcome::done)
      payments[id] = state;
    seen.push_back(c);
    return settled;
  }

private:
  static domain::payment_state state_after(const domain::charge& c, domain::payment_state before) {
    using state = domain::payment_state;
    switch (c.step) {
    case domain::charge_step::open:
      return state::open;
    case domain::charge_step::authorise:
      return state::authorised;
    case domain::charge_step::capture:
      return state::captured;
    case domain::charge_step::cancel:
      return before == state::open || before == state::expired ? state::expired : state::voided;
    case domain::charge_step::refund:
      return c.details && c.details->refunded_before + c.amount < c.details->paid ? state::captured : state::refunded;
    case domain::charge_step::check:
      break;
    }
    return before;
  }

  static domain::payment_report report_on(const domain::charge& c, const std::string& id) {
    const auto& details = *c.details;
    domain::payment_report report;
    report.amount = c.amount;
    report.currency = c.currency;
    report.mode = details.account.mode;
    if (details.method == domain::payment_method::redirect)
      report.ref = {"page_" + id, payment_id(id)};
    if (c.step == domain::charge_step::open)
      report.redirect_url = "https://provider.example/pay/" + id;
    if (c.step == domain::charge_step::refund) {
      report.amount = details.paid;
      report.refunded = details.refunded_before + c.amount;
      report.refunds.push_back({"refund_" + std::to_string(details.refund_number), details.refund_number, c.amount,
                                domain::refund_state::succeeded});
    }
    return report;
  }
};

} // namespace sluice::test
