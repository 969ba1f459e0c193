#include "domain/model/session/reservation.hpp"

#include "domain/model/payment/payment_split.hpp"

#include <algorithm>
#include <set>

namespace sluice::domain {

std::uint32_t reservation::count() const {
  return count_of(parts);
}

std::int64_t reservation::value_of(const divided_parts& items, std::uint32_t level) const {
  auto all = level >= payment_split_level ? split_of(*this).tickets : left();
  return items.kept.empty() ? all : std::min(price_of(items.returned), all);
}

bool reservation::is_cancelled_without_record() const {
  using enum reservation_state;
  return cancelled_by == 0 && (state == cancelled || state == refund_pending || state == refunded ||
                               (state == stuck && pay.step == charge_step::refund));
}

std::optional<log_time> reservation::next_deadline() const {
  if (pay.step == charge_step::authorise)
    return pay.give_up;
  auto next = pay.step ? pay.retry_at : std::nullopt;
  auto consider = [&](const std::optional<log_time>& due) {
    if (due && (!next || *due < *next))
      next = due;
  };
  if (replaces)
    consider(replaces->due);
  if (pin)
    consider(pin->check_at);
  if (!pay.checkout)
    return next;
  const auto& checkout = *pay.checkout;
  if (checkout.stage == checkout_stage::waiting)
    consider(checkout.deadline);
  else if (checkout.stage <= checkout_stage::closing)
    consider(pay.give_up);
  if (checkout.is_open() && !pay.step) {
    consider(checkout.half_time);
    consider(checkout.check_at);
  }
  return next;
}

std::string reservation::mismatch_with(const payment_report& report) const {
  if (report.amount && *report.amount != amount)
    return "the provider reports the amount " + std::to_string(*report.amount) + " instead of " +
           std::to_string(amount);
  if (!report.currency.empty() && report.currency != currency)
    return "the provider reports the currency " + clipped(report.currency, 16) + " instead of " + currency;
  if (report.mode != account_mode::unknown && pay.account.mode != account_mode::unknown &&
      report.mode != pay.account.mode)
    return "the provider reports " + std::string{word_of(report.mode)} + " mode instead of " +
           std::string{word_of(pay.account.mode)} + " mode";
  if (!report.ref.checkout.empty() && !pay.ref.checkout.empty() && report.ref.checkout != pay.ref.checkout)
    return "the provider reports another checkout than this reservation's";
  return {};
}

const refund_record* reservation::next_refund() const {
  auto next = std::find_if(refunds.begin(), refunds.end(), [&](const refund_record& refund) {
    return refund.number > pay.refunds_sent && refund.state == refund_state::pending &&
           refund.source != refund_source::provider;
  });
  return next == refunds.end() ? nullptr : &*next;
}

std::int64_t reservation::refunded_at_provider() const {
  std::int64_t sum = 0;
  for (const auto& refund : refunds) {
    bool is_sent = refund.number <= pay.refunds_sent || refund.source == refund_source::provider;
    if (refund.state == refund_state::succeeded || (refund.state == refund_state::pending && is_sent))
      sum += refund.amount;
  }
  return sum;
}

std::int64_t reservation::refunded_at_most() const {
  std::int64_t sum = 0;
  for (const auto& refund : refunds)
    sum += refund.may_be_at_provider() && !is_unsent(refund) ? refund.amount : 0;
  return sum;
}

std::int64_t reservation::covered_by_dispute(std::int64_t value) const {
  if (dispute != dispute_state::lost)
    return 0;
  return dispute_amount == 0 ? value : std::min(value, unused_dispute_amount(refunds, dispute_amount));
}

std::int64_t reservation::tickets_covered_by_dispute(std::int64_t value) const {
  auto kept = dispute_amount == 0 ? 0 : std::max<std::int64_t>(split_of(*this).kept, 0);
  return std::max<std::int64_t>(covered_by_dispute(kept + value) - kept, 0);
}

reservation_state reservation::cancelled_state() const {
  if (pay.refunding)
    return state == reservation_state::stuck ? state : reservation_state::refund_pending;
  if (std::any_of(refunds.begin(), refunds.end(), [](const auto& refund) { return refund.is_owed(); }))
    return reservation_state::refund_failed;
  auto is_open = [](const auto& r) { return r.state == refund_state::pending || r.state == refund_state::payout_due; };
  if (std::any_of(refunds.begin(), refunds.end(), is_open))
    return reservation_state::refund_pending;
  // With external checkout, only the shop can say that it has returned the money.
  // At the box office, only an operator can.
  auto payer = box_office ? refund_source::admin : refund_source::shop;
  const auto& last = refunds.back();
  bool is_refunded = is_paid_outside(pay.method) ? last.payout || (last.source == payer && last.amount > 0)
                                                 : refunded_amount(refunds) > 0;
  return is_refunded ? reservation_state::refunded : reservation_state::cancelled;
}

buyer_contact clipped(const buyer_contact& contact) {
  return {clipped(contact.email, email_bytes_max),       contact.muted,
          clipped(contact.name, guest_name_bytes_max),   {},
          clipped(contact.language, language_bytes_max), clipped(contact.phone, phone_bytes_max)};
}

bool are_well_formed(const std::vector<wanted_part>& parts) {
  std::set<block_number> blocks;
  for (const auto& part : parts) {
    bool twice = !blocks.insert(part.block).second;
    auto seats = std::set<seat_index>(part.seats.begin(), part.seats.end());
    if (twice || seats.size() != part.seats.size() || part.area != part.seats.empty() ||
        part.area != (part.quantity > 0) || (!part.types.empty() && part.types.size() != part.count()))
      return false;
  }
  return true;
}

std::optional<divided_parts> divide(const std::vector<priced_part>& parts, const std::vector<wanted_part>& wanted) {
  if (!are_well_formed(wanted))
    return std::nullopt;
  auto kept = items_of(parts);
  std::vector<line_item> returned;
  for (const auto& part : wanted) {
    auto taken = take_items(kept, part);
    if (!taken)
      return std::nullopt;
    returned.insert(returned.end(), taken->begin(), taken->end());
  }
  return divided_parts{parts_of(std::move(returned)), parts_of(std::move(kept))};
}

divided_parts split_off(const std::vector<priced_part>& parts, block_number block) {
  divided_parts divided;
  for (const auto& part : parts)
    (part.block == block ? divided.returned : divided.kept).push_back(part);
  return divided;
}

} // namespace sluice::domain
