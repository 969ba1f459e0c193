#include "domain/model/billing/ledger.hpp"

#include "domain/model/billing/booking_number.hpp"
#include "domain/model/session/reservation.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

namespace {

taxed_amount negated(const taxed_amount& amount) {
  taxed_amount negative;
  negative.add(amount, -1);
  return negative;
}

bool is_zero(const taxed_amount& amount) {
  auto has_none = [](const auto& entry) { return entry.second == 0; };
  return std::ranges::all_of(amount.shares, has_none) && std::ranges::all_of(amount.taxes, has_none);
}

/// Puts a line without money before the payouts of its own record and later ones.
void insert_line(std::vector<ledger_line>& lines, ledger_line line) {
  line.at = std::max(line.at, lines.front().at);
  auto is_later = [&](const ledger_line& other) { return other.at > line.at || other.refund >= line.refund; };
  auto place = std::ranges::find_if(lines, is_later);
  lines.insert(place, std::move(line));
}

/// A lost dispute names no items, so it takes from all shares. When a refund or a move needs one of those, a line without money
/// shifts the dispute to the others.
void follow_lost_dispute(std::vector<ledger_line>& lines) {
  taxed_amount rest; // of the payment, without the dispute
  taxed_amount lost;
  for (auto line = lines.begin(); line != lines.end(); ++line) {
    if (line->kind == "dispute")
      lost = negated(line->amount);
    else if (line->kind == "dispute_reversal")
      line->amount = std::exchange(lost, {});
    else
      rest.add(line->amount);
    if (lost.gross() == 0 || rest.gross() < lost.gross())
      continue;
    std::vector<amount_share> shares;
    shares.reserve(lost.shares.size());
    for (const auto& [key, amount] : lost.shares)
      shares.push_back({key.first, key.second, amount});
    auto shift = taxed_amount{rest}.take(lost.gross(), shares);
    shift.add(lost, -1);
    bool is_only_rounding = is_zero({shift.shares, {}}) && rest.gross() > lost.gross();
    if (is_zero(shift) || is_only_rounding)
      continue;
    lost.add(shift);
    line =
        lines.insert(line + 1, {line->at, "exchange", lines.front().payment, negated(shift), line->by, line->refund});
  }
}

class ledger_writer {
public:
  ledger_writer(const reservation_reply& booking, const std::vector<priced_part>& bought)
      : booking_{booking}, sale_{booking.box_office.value_or(box_office_sale{})},
        payment_{sale_.received_as ? word_of(*sale_.received_as)
                                   : payment_word(booking.method, booking.box_office, booking.amount)},
        statement_{statement_of(bought, booking.amount, booking.refunds)} {}

  std::vector<ledger_line> write(wall_time confirmed, const std::vector<payout>& payouts) {
    std::vector lines{payment_line(confirmed)};
    auto balance = lines.front().amount;
    for (const auto& paid : payouts) {
      lines.push_back(paid.refund == 0 ? dispute_line(paid, balance) : refund_line(paid));
      balance.add(lines.back().amount);
    }
    for (std::size_t i = 0; i < booking_.refunds.size(); ++i) {
      const auto& refund = booking_.refunds[i];
      if (const auto& shift = statement_.shifts[i]; !is_zero(shift))
        insert_line(lines, {refund.created, "exchange", payment_, negated(shift), refund.by, refund.number});
      if (refund.moved != 0)
        insert_line(lines, {refund.created, "move", word_of(tender::moved), negated(statement_.others[i]), refund.by,
                            refund.number});
    }
    follow_lost_dispute(lines);
    return lines;
  }

private:
  bool has_moved_value() const { return sale_.paid_by == tender::moved; }

  /// A shop and an invoice have documents of their own, and moved value has those of its original payment.
  std::string receipt(std::uint32_t refund) const {
    bool has_none =
        booking_.method == payment_method::external || sale_.paid_by == tender::invoice || has_moved_value();
    return has_none ? "" : receipt_number_of(booking_.reservation, refund);
  }

  ledger_line payment_line(wall_time confirmed) const {
    auto received = sale_.received.value_or(payout_record{confirmed, sale_.by});
    auto amount = statement_.payment;
    for (std::size_t i = 0; i < booking_.refunds.size(); ++i)
      if (booking_.refunds[i].credited != 0)
        amount.add(statement_.others[i], -1);
    return {received.at, has_moved_value() ? "move" : "payment",
            payment_,    std::move(amount),
            received.by, 0,
            receipt(0),  booking_.ref.payment};
  }

  ledger_line dispute_line(const payout& paid, taxed_amount balance) {
    for (std::size_t i = 0; i < booking_.refunds.size(); ++i)
      if (booking_.refunds[i].created < paid.at)
        balance.add(statement_.shifts[i], -1);
    if (!paid.is_reversal)
      disputed_ = balance.take(paid.amount > 0 ? paid.amount : balance.gross());
    return {.at = paid.at,
            .kind = paid.is_reversal ? "dispute_reversal" : "dispute",
            .payment = payment_,
            .amount = paid.is_reversal ? disputed_ : negated(disputed_),
            .provider_id = booking_.ref.payment};
  }

  ledger_line refund_line(const payout& paid) const {
    auto refund = std::ranges::find(booking_.refunds, paid.refund, &refund_record::number);
    const auto& amount = statement_.refunds.at(static_cast<std::size_t>(refund - booking_.refunds.begin()));
    ledger_line line{paid.at,  paid.is_reversal ? "refund_reversal" : "refund",
                     payment_, paid.is_reversal ? amount : negated(amount),
                     paid.by,  paid.refund};
    if (refund->is_forwarded) {
      line.kind = "move";
    } else if (paid.is_by_hand || has_moved_value()) {
      line.payment = sale_.original ? word_of(*sale_.original) : "other";
    } else {
      line.receipt = receipt(paid.refund);
      line.provider_id = refund->provider_id;
    }
    return line;
  }

  const reservation_reply& booking_;
  box_office_sale sale_;
  std::string_view payment_;
  tax_statement statement_;
  taxed_amount disputed_; // by the latest lost dispute
};

} // namespace

std::optional<payout> payout_of(const refund_record& refund, bool is_by_operator) {
  bool is_settled = is_by_operator && refund.state == refund_state::resolved && refund.replaced_by == 0;
  if (!is_settled && (refund.amount == 0 || refund.state != refund_state::succeeded))
    return std::nullopt;
  // An operator who settles an uncertain refund has seen it at the provider.
  return payout{{}, refund.number, false, is_settled && refund.failure != uncertain_failure};
}

std::string_view payment_word(payment_method method, const std::optional<box_office_sale>& sale, std::int64_t amount) {
  if (sale)
    return word_of(sale->paid_by);
  bool is_unrecorded = method == payment_method::free && amount > 0; // below feature level 5
  return word_of(is_unrecorded ? payment_method::card : method);
}

std::vector<ledger_line> ledger_of(const reservation_reply& booking, const std::vector<priced_part>& bought,
                                   wall_time confirmed, const std::vector<payout>& payouts) {
  if (booking.amount <= 0 || (booking.box_office && booking.box_office->is_unpaid))
    return {};
  return ledger_writer{booking, bought}.write(confirmed, payouts);
}

} // namespace sluice::domain
