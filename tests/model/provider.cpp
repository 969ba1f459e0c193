#include "model/provider.hpp"

#include "support/fake_provider.hpp"

namespace sluice::model {

std::int64_t provider_payment::refunded() const {
  std::int64_t sum = 0;
  for (const auto& refund : record.refunds)
    sum += refund.state == domain::refund_state::succeeded ? refund.amount : 0;
  return sum;
}

void provider_payment::refund_in_dashboard(std::int64_t amount) {
  record.refunds.push_back(
      {"dashboard_" + std::to_string(record.refunds.size()), 0, amount, domain::refund_state::succeeded});
}

payment_provider::payment_provider(test::test_node& node) : node_{node} {
  node.provider().adjust = [this](const domain::charge& call, domain::charge_settled& answer) {
    using enum domain::charge_step;
    using enum provider_payment::decision;
    auto& payment = payments[to_text(call.reservation)];
    if (call.step == open) {
      const auto& url = call.details->checkout->return_url;
      payment.return_path = url.substr(url.find("/api/"));
    } else if (call.step == authorise && payment.bank == declined) {
      answer = {call.reservation, call.step,
                call.attempt,     domain::charge_outcome::refused,
                "CARD_DECLINED",  domain::payment_state::declined};
    } else if (call.step == capture) {
      payment.captured += call.amount;
    } else if (call.step == refund && refuses_refunds) {
      answer = {call.reservation,  call.step,
                call.attempt,      domain::charge_outcome::refused,
                "BALANCE_TOO_LOW", domain::payment_state::captured};
    } else if (call.step == refund) {
      payment.record.refunds.push_back(answer.report->refunds.front());
    }
    return call.step != authorise || payment.bank != undecided;
  };
}

void payment_provider::approve(const std::string& reservation) {
  payments[reservation].bank = provider_payment::decision::approved;
  if (node_.provider().payments[reservation] == domain::payment_state::open)
    node_.provider().pay(reservation);
}

} // namespace sluice::model
