// Every refund has a cause, returns only seats that its reservation has, and takes no more than is left.
#include "sim/checkers/check_money.hpp"

#include "domain/model/payment/dispute_failures.hpp"
#include "sim/sales/items.hpp"

#include <algorithm>
#include <utility>

namespace sluice::simulation {

using domain::refund_source;
using domain::refund_state;
using domain::reservation_state;

namespace {

/// False: `parts` does not have all of it.
bool take_out(std::vector<domain::priced_part>& parts, const domain::priced_part& returned) {
  auto part = std::find_if(parts.begin(), parts.end(), [&](const auto& p) { return p.block == returned.block; });
  if (part == parts.end() || part->quantity < returned.quantity)
    return false;
  part->quantity -= returned.quantity;
  for (auto gone : returned.places.empty() ? std::vector<domain::typed_places>{{{}, returned.quantity, returned.price}}
                                           : returned.places)
    for (auto& places : part->places)
      if (places.type == gone.type && places.price == gone.price)
        places.quantity -= std::min(places.quantity, std::exchange(gone.quantity, 0));
  for (const auto& seat : returned.seats)
    if (std::erase(part->seats, seat) != 1)
      return false;
  if (part->count() == 0)
    parts.erase(part);
  return true;
}

/// A card provider does not say who refunded the rest, so a refund in its dashboard may stand in. So may a refund of the rest
/// that took more than Sluice meant, because an earlier refund had just failed.
bool may_have_paid(const payment& p, const booking& b, const domain::refund_record& own) {
  return p.is_tampered || std::any_of(p.refunds.begin(), p.refunds.end(), [&](const auto& refund) {
           auto number = refund.report.number;
           bool took_more = !refund.is_itemised && number >= 1 && number <= b.refunds.size() &&
                            refund.report.amount >= b.refunds[number - 1].amount + own.amount;
           return number == own.number || (p.account.empty() && (number == 0 || took_more));
         });
}

bool is_owed_after_appeal(const domain::refund_moved& f, const booking& b) {
  return f.is_new && f.refund.parts.empty() && f.refund.failure == "DISPUTED" && b.has_lost_dispute &&
         !forbids_refunds(b.dispute);
}

} // namespace

void money_checker::on(const entry_stamp& at, event_number, const domain::refund_moved& f) {
  auto found = bookings_.find(f.reservation);
  if (found == bookings_.end() || !found->second.was_confirmed || found->second.user != f.user)
    return fail(at, f.reservation, "it has a refund, but was never confirmed for " + f.user);
  auto& b = found->second;
  const auto& refund = f.refund;
  if (refund.amount < 0 || refund.number < 1 || refund.number > b.refunds.size() + 1)
    return fail(at, f.reservation, "refund " + std::to_string(refund.number) + " is out of order, or negative");
  b.revision = f.revision;
  if (refund.number > b.refunds.size())
    add_refund(at, f, b);
  else
    move_refund(at, f, b);
  run_.counts[deed::refund_owed] += refund.is_owed() ? 1 : 0;
  bool was_sent = refund.amount > 0 && refund.source != refund_source::provider && !is_paid_outside(b.method);
  const auto* p = provider_.find(f.reservation);
  if (was_sent && refund.state == refund_state::succeeded && (p == nullptr || !may_have_paid(*p, b, refund)))
    return fail(at, f.reservation, "refund " + std::to_string(refund.number) + " succeeded, but the provider has none");
  changed(at, f.reservation, b);
}

void money_checker::add_refund(const entry_stamp& at, const domain::refund_moved& f, booking& b) {
  if (f.is_new && !has_cause(at, f, b))
    return fail(at, f.reservation, "refund " + std::to_string(f.refund.number) + " is not what anybody asked for");
  if (f.is_new && f.refund.source == refund_source::event && f.refund.amount == 0 &&
      b.dispute == domain::dispute_state::lost)
    b.withheld += f.cancels && run_.options.level_max < domain::payment_split_level
                      ? b.left()
                      : total_price(items_in(f.refund.parts));
  else if (is_owed_after_appeal(f, b))
    b.withheld -= std::min(b.withheld, f.refund.amount);
  b.refunds.push_back(f.refund);
  b.unassigned += f.refund.unassigned - f.refund.assigned;
  b.counted_once -= f.is_new ? 0 : f.refund.assigned;
  if (f.refund.state == refund_state::pending && f.refund.source != refund_source::provider && b.unassigned > 0)
    entry_[b.event].sent_beside[f.reservation] = {f.refund.number, b.unassigned};
  if (!f.is_new || b.is_cancelled) {
    b.is_cancelled = f.cancels;
    return;
  }
  auto kept = b.parts;
  std::uint32_t returned = 0;
  for (const auto& part : f.refund.parts) {
    returned += part.count();
    if (!b.parts.empty() && !take_out(kept, part))
      return fail(at, f.reservation, "a refund returns seats that it does not have");
  }
  if (f.cancels != (returned == b.seats))
    return fail(at, f.reservation, "it is cancelled while it keeps seats, or stays confirmed without any");
  b.is_cancelled = f.cancels;
  if (f.cancels)
    return;
  ++run_.counts[deed::refunded_in_part];
  stock_.refunded_in_part(b.event, b.hold);
  b.seats -= returned;
  b.parts = std::move(kept);
}

bool money_checker::has_cause(const entry_stamp& at, const domain::refund_moved& f, const booking& b) {
  const auto& refund = f.refund;
  if (is_owed_after_appeal(f, b))
    return std::ranges::any_of(b.refunds, [&](const auto& r) { return r.amount == 0 && r.source == refund.source; });
  auto value = b.is_unpaid ? refund.credited : refund.amount;
  if (b.is_unpaid && refund.amount > 0)
    return false;
  auto& rests = entry_[b.event].rests;
  if (refund.split_from != 0) {
    auto rest = rests.extract(f.reservation); // staff can name any amount
    return refund.is_waiting() && refund.split_from == b.refunds.size() && (!rest || rest.mapped() == value);
  }
  auto is_first_part_of = [&](std::int64_t due) {
    return b.unassigned > 0 && value > 0 && value < due && rests.emplace(f.reservation, due - value).second;
  };
  if (auto exchange = entry_[b.event].exchanged.extract(f.reservation))
    return refund.parts.empty() && (value == exchange.mapped() || is_first_part_of(exchange.mapped()));
  auto returned = items_in(refund.parts);
  if (returned.empty() &&
      (!refund.forwarded_from.empty() || (value == 0 && (!refund.given_up.empty() || refund.assigned > 0))))
    return refund.deducted() <= 0; // rebooking_checker follows moved value; an exchange can shift tax without money
  auto left = b.left();
  for (const auto& earlier : b.refunds)
    left -= earlier.withheld;
  left = std::max<std::int64_t>(left, 0);
  if (auto due = std::min(total_price(returned), left) - refund.moved;
      (refund.source == refund_source::buyer || refund.source == refund_source::event || refund.rebooked_to ||
       refund.is_dependant) &&
      !returned.empty() && is_first_part_of(due))
    value = due;
  bool is_lost = value == 0 && b.dispute == domain::dispute_state::lost;
  // A booking can have cost more than its tickets if it was restored, or exchanged while it was frozen.
  auto above_price = value + refund.moved - total_price(returned);
  bool has_paid_more = b.is_restored || (b.overpaid > 0 && above_price <= b.overpaid);
  bool is_for_rest = f.cancels && above_price >= 0 && has_paid_more && value <= left;
  bool returns_items =
      !returned.empty() && (value + refund.moved == std::min(total_price(returned), left) || is_lost || is_for_rest);
  bool returns_all = f.cancels && (at.level >= domain::payment_split_level ? returns_items : value == left || is_lost);
  if (refund.rebooked_to || refund.is_dependant || (b.is_incomplete && returns_all))
    return returns_items; // rebooking_checker knows who has asked for it, and link_checker what was required
  auto is_cancelled = [&](const item& i) { return stock_.was_cancelled(b.event, i.block); };
  switch (refund.source) {
  case refund_source::buyer:
    entry_[b.event].cancelled_by_buyers.push_back(f.reservation);
    return !is_paid_outside(b.method) && ((returns_all && asked_.cancelled(f.reservation, f.user)) ||
                                          (returns_items && asked_.refunded(f.reservation)));
  case refund_source::event:
    return (returns_all && lines_.cancelled_at(b.event).value_or(at.index + 1) <= at.index) ||
           ((returns_all || returns_items) && std::ranges::all_of(returned, is_cancelled));
  case refund_source::admin:
  case refund_source::shop:
    return asked_.refunded(f.reservation) || (returns_all && asked_.cancelled_by_operator(f.reservation));
  case refund_source::provider:
    return refund.parts.empty() && provider_.find(f.reservation) != nullptr;
  }
  return false;
}

void money_checker::move_refund(const entry_stamp& at, const domain::refund_moved& f, booking& b) {
  auto& known = b.refunds[f.refund.number - 1];
  bool is_resolved = f.refund.state == refund_state::resolved;
  run_.counts[deed::refund_resolved] += is_resolved ? 1 : 0;
  bool is_paid_by_hand =
      (known.state == refund_state::resolved && f.refund.replaced_by != 0) || // in the dashboard
      (domain::is_settled_by_dispute(known.failure) && !domain::is_settled_by_dispute(f.refund.failure));
  bool is_reduced = known.state == refund_state::pending && known.provider_id.empty() && f.refund.replaced_by != 0 &&
                    b.unassigned > 0;
  bool goes_back = (is_resolved && !known.is_owed() && !is_paid_by_hand && !is_reduced) || known.replaced_by != 0 ||
                   (known.state == refund_state::succeeded && f.refund.state == refund_state::pending);
  if (f.is_new || goes_back || f.refund.amount > known.amount || f.refund.parts != known.parts)
    return fail(at, f.reservation,
                "refund " + std::to_string(known.number) + " cannot change from " + std::string{word_of(known.state)} +
                    " to " + std::string{word_of(f.refund.state)} + " in this way");
  known = f.refund;
}

void money_checker::check_refunds(const entry_stamp& at, const reservation_id& id, const booking& b) {
  // The provider's dashboard knows nothing of value that has moved.
  bool has_dashboard_refund =
      std::ranges::count(b.refunds, refund_source::provider, &domain::refund_record::source) > 0;
  auto left = has_dashboard_refund ? b.amount - refunded_amount(b.refunds) + b.unassigned : b.left();
  if (std::ranges::any_of(b.refunds, &domain::refund_record::needs_purpose)) // nor of what staff have paid by hand
    for (const auto& refund : b.refunds)
      left += refund.is_assignable() && refund.state == refund_state::resolved ? refund.amount : 0;
  if (b.counted_once < 0 || b.counted_once > b.unassigned)
    return fail(at, id, "its revenue does not follow from its refunds");
  if (left < 0)
    return fail(at, id, "its refunds exceed its payment by " + std::to_string(-left));
  if (b.dispute == domain::dispute_state::lost && b.dispute_level >= domain::appeals_level && b.owes_money())
    return fail(at, id, "it owes money that the buyer has got from a lost dispute");
  if (!b.is_cancelled)
    return;
  bool is_pending = b.has_refund(refund_state::pending) || b.has_refund(refund_state::payout_due);
  bool fits = b.state == reservation_state::refund_pending || b.state == reservation_state::stuck ? is_pending
              : b.state == reservation_state::refund_failed
                  ? b.owes_money()
                  : b.state != reservation_state::confirmed && !is_pending && !b.owes_money();
  if (!fits)
    fail(at, id, "it is " + std::string{word_of(b.state)} + ", which its refunds contradict");
}

} // namespace sluice::simulation
