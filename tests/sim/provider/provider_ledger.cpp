#include "sim/provider/provider_ledger.hpp"

namespace sluice::simulation {

domain::payment_state payment::state() const {
  using s = domain::payment_state;
  if (captured > 0)
    return left() > 0 ? s::captured : s::refunded;
  if (voided)
    return s::voided;
  if (declined)
    return s::declined;
  if (authorised > 0)
    return s::authorised;
  if (expired)
    return s::expired;
  return is_open ? s::open : s::none;
}

std::int64_t payment::refunded() const {
  std::int64_t sum = 0;
  for (const auto& refund : refunds)
    if (refund.report.state != domain::refund_state::failed)
      sum += refund.report.amount;
  return sum;
}

const provider_refund* payment::refund_numbered(std::uint32_t number) const {
  for (const auto& refund : refunds)
    if (refund.report.number == number && refund.report.state != domain::refund_state::failed)
      return &refund;
  return nullptr;
}

domain::payment_report payment::report() const {
  domain::payment_report r;
  if (state() == domain::payment_state::none)
    return r;
  r.ref = ref;
  if (is_open)
    r.redirect_url = "https://pay.example/" + ref.checkout + ref.payment;
  r.amount = amount;
  r.currency = currency;
  r.mode = mode;
  r.refunded = refunded();
  for (const auto& refund : refunds)
    if (refund.is_itemised)
      r.refunds.push_back(refund.report);
  r.dispute = dispute;
  return r;
}

} // namespace sluice::simulation
