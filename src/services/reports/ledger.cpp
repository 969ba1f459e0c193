#include "services/reports/ledger.hpp"

#include "domain/billing/booking_number.hpp"
#include "domain/billing/receipt_rule.hpp"

#include <algorithm>

namespace sluice::reports {

namespace {

domain::taxed_amount negated(const domain::taxed_amount& amount) {
  domain::taxed_amount negative;
  negative.add(amount, -1);
  return negative;
}

} // namespace

std::vector<ledger_line> ledger_of(const booking_history& history) {
  const auto& booking = history.booking();
  if (booking.amount <= 0)
    return {};
  bool has_receipts = domain::has_receipts(booking.method, booking.box_office);
  auto receipt = [&](std::uint32_t refund) {
    return has_receipts ? domain::receipt_number_of(booking.reservation, refund) : "";
  };
  const auto& refunds = history.refunds();
  auto statement = domain::statement_of(booking.parts, booking.amount, refunds);
  std::vector<ledger_line> lines{
      {history.booked_at(), "payment", receipt(0), history.payment(), booking.ref.payment, statement.payment}};
  auto balance = statement.payment;
  domain::taxed_amount disputed;
  for (const auto& payout : history.payouts().entries()) {
    auto& line = lines.emplace_back(ledger_line{payout.at, {}, {}, history.payment(), booking.ref.payment, {}});
    if (payout.refund == 0) {
      if (!payout.is_reversal)
        disputed = domain::taxed_amount{balance}.take(payout.amount > 0 ? payout.amount : balance.gross());
      line.kind = payout.is_reversal ? "dispute_reversal" : "dispute";
      line.amount = payout.is_reversal ? disputed : negated(disputed);
    } else {
      auto refund = std::ranges::find(refunds, payout.refund, &domain::refund_record::number);
      const auto& amount = statement.refunds[static_cast<std::size_t>(refund - refunds.begin())];
      line.kind = payout.is_reversal ? "refund_reversal" : "refund";
      line.receipt = payout.is_by_hand ? "" : receipt(payout.refund);
      line.payment = payout.is_by_hand ? "other" : history.payment();
      line.provider_id = payout.is_by_hand ? "" : refund->provider_id;
      line.amount = payout.is_reversal ? amount : negated(amount);
    }
    balance.add(line.amount);
  }
  return lines;
}

} // namespace sluice::reports
