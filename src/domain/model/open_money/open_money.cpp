#include "domain/model/open_money/open_money.hpp"

#include "base/core/text/comma_list.hpp"
#include "base/core/text/text_id.hpp"
#include "domain/model/billing/tax_statement.hpp"
#include "domain/model/rebooking/settlement.hpp"

#include <algorithm>

namespace sluice::domain {

namespace {

next_step step_for_failed(const booking_money& b, const refund_record& refund) {
  if (b.dispute == dispute_state::open)
    return next_step::wait;
  if (b.split.unassigned > 0)
    return next_step::assign;
  bool may_be_paid = refund.state == refund_state::uncertain || std::ranges::any_of(b.refunds, is_unassignable);
  return may_be_paid ? next_step::check : next_step::retry;
}

next_step step_for_owed(const booking_money& b, const refund_record& refund) {
  switch (settlement_of(b.sale, refund.failure)) {
  case settlement::payout:
    return next_step::pay_out;
  case settlement::retry:
    return next_step::retry;
  case settlement::retry_or_payout:
  case settlement::retry_or_confirm:
    break;
  }
  return next_step::check;
}

std::optional<open_item> unpaid_part(const booking_money& b, const refund_record& refund) {
  if (refund.state == refund_state::pending)
    return open_item{open_kind::pending, refund.amount, next_step::wait, refund.number};
  if (refund.is_owed())
    return open_item{open_kind::failed, refund.amount, step_for_failed(b, refund), refund.number};
  if (refund.state != refund_state::payout_due)
    return std::nullopt;
  if (refund.is_forwarded) // a restore can lose the request
    return open_item{open_kind::forwarded, refund.amount, next_step::retry, refund.number};
  return open_item{open_kind::owed, refund.amount, step_for_owed(b, refund), refund.number};
}

} // namespace

std::string_view word_of(open_kind kind) {
  constexpr std::array<std::string_view, open_kinds.size()> words{"pending",    "failed", "owed",     "forwarded",
                                                                  "unassigned", "unpaid", "disputed", "moved"};
  return words.at(static_cast<std::size_t>(kind));
}

std::string_view word_of(next_step step) {
  constexpr std::array<std::string_view, 7> words{"wait",   "retry",         "check",        "payOut",
                                                  "assign", "recordPayment", "answerDispute"};
  return words.at(static_cast<std::size_t>(step));
}

open_total open_money::refunds() const {
  open_total sum;
  for (auto kind : {open_kind::pending, open_kind::failed, open_kind::owed, open_kind::forwarded}) {
    sum.count += (*this)[kind].count;
    sum.amount += (*this)[kind].amount;
  }
  return sum;
}

void open_money::add(const std::vector<open_item>& items) {
  for (const auto& item : items) {
    ++(*this)[item.kind].count;
    (*this)[item.kind].amount += item.amount;
  }
}

void open_money::add(const open_money& other, std::int64_t sign) {
  for (auto kind : open_kinds) {
    (*this)[kind].count += sign * other[kind].count;
    (*this)[kind].amount += sign * other[kind].amount;
  }
}

std::vector<open_item> open_items(const booking_money& b) {
  std::vector<open_item> items;
  for (const auto& refund : b.refunds) {
    if (auto item = unpaid_part(b, refund))
      items.push_back(*item);
    if (refund.unassigned > 0)
      items.push_back({open_kind::unassigned, refund.unassigned, next_step::assign, refund.number});
    if (refund.moved > 0 && refund.rebooked_to && refund.rebooked_to->event() != b.event)
      if (auto moved = moved_to(b.refunds, *refund.rebooked_to); moved > 0)
        items.push_back({open_kind::moved, moved, next_step::wait, refund.number});
  }
  if (b.sale && b.sale->is_unpaid && b.sale->paid_by == tender::invoice && b.split.revenue() > 0)
    items.push_back({open_kind::unpaid, b.split.revenue(), next_step::record_payment});
  if (b.dispute != dispute_state::none && !is_decided(b.dispute))
    items.push_back({open_kind::disputed, b.dispute_amount > 0 ? b.dispute_amount : b.amount - b.split.refunded,
                     next_step::answer_dispute});
  return items;
}

std::int64_t moved_to(const std::vector<refund_record>& refunds, const reservation_id& booking) {
  auto id = to_text(booking);
  std::int64_t sum = 0;
  for (const auto& refund : refunds)
    if (refund.rebooked_to == booking || refund.forwarded_from.starts_with(id))
      sum += refund.moved;
  return sum;
}

std::string open_money_text(const open_money& open) {
  constexpr std::array<std::string_view, open_kinds.size()> subjects{
      "pending refunds",    "failed refunds",  "refunds that are owed",         "forwarded refunds",
      "unassigned refunds", "unpaid invoices", "disputes that are not decided", "payments for bookings of other dates"};
  std::string text;
  for (auto kind : open_kinds)
    if (open[kind].count > 0)
      append_to_list(text, std::string{subjects.at(static_cast<std::size_t>(kind))} + ": " +
                               std::to_string(open[kind].count));
  return text;
}

} // namespace sluice::domain
