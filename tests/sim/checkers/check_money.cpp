#include "sim/checkers/check_money.hpp"

#include "sim/sales/items.hpp"

#include "base/core/text/text_id.hpp"
#include "base/core/time/wall_correction.hpp"
#include "domain/session/payment/checkout_handler.hpp"

#include <algorithm>
#include <utility>

namespace sluice::simulation {

using domain::payment_method;
using domain::reservation_state;

namespace {

bool is_after_cancellation(reservation_state s) {
  return s == reservation_state::cancelled || s == reservation_state::refund_pending ||
         s == reservation_state::refunded || s == reservation_state::refund_failed;
}

bool buyer_may_cancel(const domain::event_definition& d, wall_time now) {
  const auto& policy = d.cancel_until;
  if (policy.at)
    return now < *policy.at;
  return !policy.never && now + std::chrono::seconds{policy.seconds_before} < d.starts_at;
}

/// The record also has the overrides that were needed.
bool is_sale_of(const asked_hold& asked, const domain::reservation_moved& f) {
  auto sale = asked.booking->sale;
  sale.overrides = f.box_office ? f.box_office->overrides : domain::override_set{};
  sale.ignores_limits = sale.ignores_limits || sale.overrides.limits;
  sale.is_unpaid = f.box_office && f.box_office->is_unpaid;
  return sale == f.box_office;
}

sale_totals totals_of(const booking& b) {
  sale_totals t;
  if (b.state == reservation_state::confirmed)
    t.seats = b.seats;
  if (b.state == reservation_state::confirmed || b.is_cancelled)
    t.revenue = b.left();
  for (const auto& refund : b.refunds)
    if (refund.is_owed()) {
      ++t.refunds_owed;
      t.money_owed += refund.amount;
    } else if (refund.state == domain::refund_state::payout_due) {
      ++t.payouts_due;
      t.payout_amount += refund.amount;
    }
  bool is_paying = b.state == reservation_state::paying;
  t.at_shop = is_paying && b.method == payment_method::external ? 1 : 0;
  t.at_page = is_paying && b.has_link ? 1 : 0;
  return t;
}

} // namespace

void money_checker::fail(const entry_stamp& at, const reservation_id& id, const std::string& what) {
  run_.fail("money", "reservation " + to_text(id) + ", " + to_string(at) + ": " + what);
}

// ---- facts ---------------------------------------------------------------------------------------------------------

bool money_checker::may_follow(const booking& b, reservation_state after) {
  using enum reservation_state;
  if (b.is_cancelled) // then its refunds decide, see check_refunds
    return after != b.state && (is_after_cancellation(after) || after == stuck);
  switch (b.state) {
  case paying:
    return after == confirmed || after == failed || after == stuck;
  case confirmed:
    return b.refunds.empty() && after == (b.amount == 0 ? cancelled : refund_pending);
  case refund_pending:
    return after == refunded || after == stuck;
  case stuck:
    return b.was_confirmed ? after == refunded : after == confirmed || after == failed;
  case failed:
  case cancelled:
  case refunded:
  case refund_failed:
    return false;
  }
  return false;
}

bool money_checker::was_asked_for(event_number event, const domain::reservation_moved& f) const {
  if (const auto* held = asked_.hold(f.hold); held != nullptr && held->booking && !f.is_from_selection)
    return held->booking->reservation == f.reservation && held->user == f.user && is_sale_of(*held, f) &&
           (f.amount == 0 || !held->is_complimentary());
  const auto* asked = asked_.payment(f.reservation);
  return asked != nullptr && asked->hold == f.hold && asked->user == f.user && asked->event == event &&
         asked->is_restore == f.restored;
}

bool money_checker::begin(const entry_stamp& at, event_number event, const domain::reservation_moved& f) {
  auto refuse = [&](const std::string& what) {
    fail(at, f.reservation, what);
    return false;
  };
  if (!was_asked_for(event, f))
    return refuse("nobody asked for it");
  const auto& asked = *asked_.payment(f.reservation);
  bool needs_no_provider = f.amount == 0 || is_paid_outside(asked.method);
  bool may_begin = f.restored ? f.state == reservation_state::confirmed || f.state == reservation_state::failed
                              : f.state == reservation_state::paying ||
                                    (f.state == reservation_state::confirmed && needs_no_provider);
  if (!may_begin)
    return refuse("it begins as " + std::string{domain::word_of(f.state)});
  if (auto cancelled_at = lines_.cancelled_at(event); cancelled_at && *cancelled_at < at.index && !f.restored)
    return refuse("it begins after its event was cancelled");
  if (const auto* earlier = find(f.hold)) {
    if (earlier->state != reservation_state::failed)
      return refuse("its hold is paid for twice");
    ++run_.counts[deed::another_card];
  }
  if (auto price = prices_.find(f.hold); price != prices_.end() && price->second != f.amount)
    return refuse("it costs " + std::to_string(f.amount) + ", the hold was offered for " +
                  std::to_string(price->second));
  of_hold_[f.hold] = f.reservation;
  ++counts_[{event, f.user}];
  auto& b = bookings_[f.reservation];
  b.event = event;
  b.hold = f.hold;
  b.user = f.user;
  b.seats = f.seats;
  b.amount = f.amount;
  b.began = at.log;
  b.method = asked.method;
  b.account = asked.account;
  b.is_restored = f.restored;
  if (!f.restored && !f.is_from_selection)
    entry_[event].begun.push_back(f.reservation);
  begun_paying_[event] += f.state == reservation_state::paying || !f.order_id.empty() ? 1 : 0;
  return true;
}

void money_checker::on(const entry_stamp& at, event_number event, const domain::reservation_moved& f) {
  if (f.reason == "RESTORED" && !f.restored) { // paid before this run, and booked without a session
    totals_[event].add({f.seats, f.amount}, 1);
    return;
  }
  if (const auto* known = find(f.reservation)) {
    if (!may_follow(*known, f.state))
      return fail(at, f.reservation,
                  std::string{domain::word_of(f.state)} + " after " + std::string{domain::word_of(known->state)});
    if (known->amount != f.amount || known->seats != f.seats || known->hold != f.hold || known->user != f.user ||
        (known->was_confirmed && known->order_id != f.order_id))
      return fail(at, f.reservation, "it changed what was bought");
  } else if (!begin(at, event, f)) {
    return;
  }
  auto& b = bookings_.at(f.reservation);
  auto before = std::exchange(b.state, f.state);
  b.parts = f.parts;
  if (before == reservation_state::confirmed) {
    ++run_.counts[deed::cancelled];
    if (!b.is_cancelled && !asked_.cancelled(f.reservation, f.user))
      return fail(at, f.reservation, "it was cancelled, but nobody asked for that");
    if (!b.is_cancelled && !asked_.cancelled_by_operator(f.reservation))
      entry_[event].cancelled_by_buyers.push_back(f.reservation);
  }
  if (f.state == reservation_state::confirmed) {
    confirm(at, f, b);
  } else if (f.state == reservation_state::failed) {
    ++run_.counts[deed::failed];
    run_.counts[deed::checkout_ended] += b.has_link || b.method == payment_method::external ? 1 : 0;
    b.failed_at = run_.time.now();
    stock_.payment_ended(event, f.hold);
    if (!b.has_link)
      note_link_wait(at, b);
  }
  run_.counts[deed::paying] += f.state == reservation_state::paying ? 1 : 0;
  run_.counts[deed::refunded] += f.state == reservation_state::refunded ? 1 : 0;
  run_.counts[deed::stuck] += f.state == reservation_state::stuck ? 1 : 0;
  changed(at, f.reservation, b);
}

void money_checker::confirm(const entry_stamp& at, const domain::reservation_moved& f, booking& b) {
  b.was_confirmed = true;
  b.order_id = f.order_id;
  ++run_.counts[f.restored ? deed::restored : f.amount == 0 ? deed::paid_free : deed::confirmed];
  if (b.method == payment_method::box_office) {
    ++run_.counts[deed::booked_at_box_office];
    b.is_unpaid =
        f.box_office && f.box_office->paid_by >= domain::tender::invoice && at.level >= domain::payment_split_level;
    return;
  }
  if (b.method == payment_method::external) {
    ++run_.counts[deed::booked_by_shop];
    if (!asked_.ordered(f.hold, f.order_id, f.amount))
      fail(at, f.reservation, "it is confirmed, but the shop sent no order '" + f.order_id + "' of its amount");
    return;
  }
  run_.counts[deed::paid_by_redirect] += b.has_link ? 1 : 0;
  const auto* p = provider_.find(f.reservation);
  bool is_paid = p != nullptr && (p->captured == f.amount || p->is_tampered);
  if (f.amount > 0 && !is_paid)
    fail(at, f.reservation, "it is confirmed, but the money was not captured");
}

/// A hold gets a long wait for the link back, and no fact says how much.
void money_checker::note_link_wait(const entry_stamp& at, const booking& b) {
  if (b.method == payment_method::redirect && at.log - b.began >= std::chrono::seconds{5})
    stock_.may_last_longer(b.hold);
}

void money_checker::on(const entry_stamp& at, event_number event, const domain::payment_noted& f) {
  auto found = bookings_.find(f.reservation);
  if (found == bookings_.end())
    return fail(at, f.reservation, "it is unknown, but '" + f.what + "'");
  auto& b = found->second;
  const auto* p = provider_.find(f.reservation);
  if (f.what == "redirected") {
    ++run_.counts[deed::redirected];
    if (std::exchange(b.has_link, true) || b.state != reservation_state::paying || p == nullptr || p->pages == 0)
      return fail(at, f.reservation, "its buyer gets a second link, or one to no page");
    note_link_wait(at, b);
  } else if (f.replaces) {
    b.is_incomplete = f.what == "rebooking_resolved" && f.by.empty(); // rebooking_checker checks the cause
    return;
  } else if (f.what == "received") {
    run_.counts[deed::invoice_paid] += f.detail.empty() ? 0 : 1;
    if (!std::exchange(b.is_unpaid, false) || f.amount < b.left() || f.amount > b.amount)
      return fail(at, f.reservation, "it is paid twice, or with another amount than is due");
    if (f.amount > b.left())
      entry_[event].exchanged[f.reservation] = f.amount - b.left();
  } else if (f.what == "adjusted") {
    b.counted_once += f.amount;
  } else if (f.what == "rejected") {
    ++run_.counts[deed::payment_rejected];
  } else if (f.what == "assigned") {
    ++run_.counts[deed::assigned];
    if (!b.is_restored || b.state != reservation_state::confirmed || !asked_.assigned(f.reservation, f.user))
      return fail(at, f.reservation, "it cannot be assigned to " + f.user);
    --counts_[{event, b.user}];
    ++counts_[{event, f.user}];
    b.user = f.user;
    stock_.assigned(event, b.hold, f.user);
  } else {
    using enum domain::dispute_state;
    auto before = std::exchange(b.dispute, f.what == "disputed"          ? open
                                           : f.what == "dispute_inquiry" ? inquiry
                                           : f.what == "dispute_won"     ? won
                                                                         : lost);
    b.dispute_level = at.level;
    b.revision = f.revision;
    b.has_lost_dispute = b.has_lost_dispute || b.dispute == lost;
    if (p == nullptr || b.dispute == before ||
        (std::ranges::count(p->dispute_history, b.dispute) == 0 && !p->is_tampered))
      return fail(at, f.reservation, "'" + f.what + "' is not what the provider says");
  }
  changed(at, f.reservation, b);
}

void money_checker::on(const entry_stamp&, event_number, const domain::items_held& f) {
  prices_[f.hold] = total_price(items_in(f.parts));
}

void money_checker::on(const entry_stamp& at, event_number event, const domain::items_exchanged& f) {
  prices_[f.hold] = total_price(items_in(f.parts));
  if (!f.reservation)
    return;
  const auto& id = *f.reservation;
  auto found = bookings_.find(id);
  if (found == bookings_.end() || found->second.state != reservation_state::confirmed || found->second.hold != f.hold)
    return fail(at, id, "it is exchanged, but not confirmed");
  auto& b = found->second;
  auto gave = items_in(f.gave);
  auto took = items_in(f.took);
  auto difference = total_price(gave) - total_price(took);
  bool is_withheld = f.refund == 0 && f.source == domain::refund_source::admin && may_have_frozen_.contains(event);
  auto due = std::min(difference, std::max<std::int64_t>(b.left(), 0));
  if (difference < 0 || (f.refund != (b.is_unpaid ? 0 : due) && !is_withheld))
    return fail(at, id,
                "its exchange refunds " + std::to_string(f.refund) + " of a difference of " +
                    std::to_string(difference));
  bool is_by_buyer = f.source == domain::refund_source::buyer;
  if (is_by_buyer && is_paid_outside(b.method))
    return fail(at, id, "its buyer exchanges it without the shop or the box office");
  if (is_by_buyer && (difference > 0 || took.size() < gave.size()))
    entry_[event].cancelled_by_buyers.push_back(id);
  if (f.refund > 0 || (b.is_unpaid && due > 0))
    entry_[event].exchanged[id] = due;
  else
    b.overpaid += due;
  b.parts = f.parts;
  b.seats = static_cast<std::uint32_t>(items_in(f.parts).size());
  changed(at, id, b);
}

void money_checker::changed(const entry_stamp& at, const reservation_id& id, booking& b) {
  b.changed_at = at.index;
  entry_[b.event].touched.insert(id);
  auto& totals = totals_[b.event];
  totals.add(b.counted, -1);
  b.counted = totals_of(b);
  totals.add(b.counted, 1);
}

// ---- between entries -----------------------------------------------------------------------------------------------

bool money_checker::may_decide_cancellation(const entry_stamp& at, event_number event, bool allowed) const {
  auto all = lines_.in_force(event, at.index);
  return std::any_of(all.begin(), all.end(), [&](const auto* d) { return buyer_may_cancel(*d, at.wall) == allowed; });
}

void money_checker::end_entry(const entry_stamp& at, event_number event) {
  auto changes = std::exchange(entry_[event], {});
  // A run that activates level 5 late has distant deadlines. Only a wrong clock passes them, maybe before they count.
  bool may_be_exempt = run_.settings.level_5_from > 0 && is_far_ahead(at.wall, run_.wall());
  for (const auto& id : changes.cancelled_by_buyers)
    if (!may_be_exempt && !may_decide_cancellation(at, event, true))
      return fail(at, id, "its buyer cancelled it, although the event's cancelUntil forbids that");
  if (!changes.exchanged.empty())
    return fail(at, changes.exchanged.begin()->first, "the difference of its exchange is not refunded");
  if (!changes.rests.empty())
    return fail(at, changes.rests.begin()->first, "a part of its refund is neither sent nor owed");
  for (const auto& [id, sent] : changes.sent_beside) {
    const auto& b = bookings_.at(id);
    if (b.refunds.at(sent.number - 1).state != domain::refund_state::pending)
      continue; // it was replaced before it could be sent
    auto unassigned = std::min(sent.unassigned, b.unassigned);
    for (const auto& refund : b.refunds)
      unassigned -= refund.is_waiting() || domain::is_settled_by_dispute(refund.failure) ? refund.amount : 0;
    if (unassigned > 0)
      return fail(at, id, "it is refunded, although a refund at the provider may be the same money");
  }
  for (const auto& id : changes.begun)
    check_method(at, id);
  for (const auto& id : changes.touched) {
    const auto& b = bookings_.at(id);
    if (b.state == reservation_state::failed) {
      check_failed(at, id, b);
    } else {
      check_seats(at, id, b);
      check_refunds(at, id, b);
    }
  }
}

void money_checker::check_method(const entry_stamp& at, const reservation_id& id) {
  const auto& b = bookings_.at(id);
  auto all = lines_.in_force(b.event, at.index);
  bool is_offered = std::any_of(all.begin(), all.end(), [&b](const auto* d) {
    if (b.method == payment_method::external || d->pays_externally())
      return b.method == payment_method::external && d->pays_externally();
    return b.method == payment_method::free || b.account == d->payment;
  });
  if (!is_offered && b.method != payment_method::box_office)
    fail(at, id, "it is paid in a way that its event does not offer");
}

void money_checker::check_failed(const entry_stamp& at, const reservation_id& id, const booking& b) {
  auto stage = stock_.stage_of(b.hold);
  const auto* p = provider_.find(id);
  if (stage && b.has_link && b.account == stripe_account && p->is_open)
    return fail(at, id, "its hold can be paid for again while its page is still open");
  if (of_hold_.at(b.hold) != id)
    return; // another card is tried
  if (stage && stage != hold_stage::held)
    return fail(at, id, "it failed, but its seats are neither held nor free");
  // The hold does not return if the page could not be closed in time.
  bool may_be_unclosed = b.has_link && at.log - b.began >= domain::checkout_handler::closing_wait;
  bool may_retry = stock_.failed_payments(b.hold) < domain::declines_max;
  if (!stage && may_retry && !may_be_unclosed && stock_.must_keep(at, b.hold))
    return fail(at, id, "it failed, and its seats went before the hold's own end");
  run_.counts[deed::kept] += stage ? 1 : 0;
}

void money_checker::check_seats(const entry_stamp& at, const reservation_id& id, const booking& b) {
  auto stage = stock_.stage_of(b.hold);
  if (b.state == reservation_state::paying && stage != hold_stage::pinned && stage != hold_stage::confirmed)
    return fail(at, id, "it is being paid, but its seats are not pinned");
  if (b.state == reservation_state::confirmed && stage != hold_stage::confirmed)
    return fail(at, id, "it is confirmed, but its seats are not");
  if (b.state == reservation_state::confirmed && !b.parts.empty() && !stock_.has_exactly(b.hold, b.parts))
    return fail(at, id, "it has other seats than its blocks have sold to it");
  if (is_after_cancellation(b.state) && stage)
    fail(at, id, std::string{domain::word_of(b.state)} + ", but its seats did not come back");
}

void money_checker::on(const entry_stamp&, event_number event, const domain::sale_checked&) {
  may_have_frozen_.insert(event);
}

void money_checker::compare(const domain::board_update& board) {
  if (!board.found.freezes_any())
    may_have_frozen_.erase(board.event);
  const auto& totals = totals_[board.event];
  auto expect = [&](const char* what, auto told, std::int64_t least, std::int64_t most) {
    if (std::cmp_less(told, least) || std::cmp_greater(told, most))
      run_.fail("money", "the board of event " + std::to_string(board.event.value) + " says " + std::to_string(told) +
                             " " + what + ", counted are " + std::to_string(least) +
                             (most > least ? " to " + std::to_string(most) : ""));
  };
  expect("sold", board.sold, totals.seats, totals.seats);
  expect("revenue", board.revenue, totals.revenue, totals.revenue);
  expect("failed refunds", board.refunds_failed, totals.refunds_owed, totals.refunds_owed);
  expect("owed", board.money_owed, totals.money_owed, totals.money_owed);
  expect("payouts due", board.payouts_due, totals.payouts_due, totals.payouts_due);
  expect("to pay out", board.payout_amount, totals.payout_amount, totals.payout_amount);
  expect("open checkouts", board.checkouts_open, totals.at_shop, totals.at_shop + totals.at_page);
  expect("payments begun", board.checkouts_total, 0, static_cast<std::int64_t>(begun_paying_[board.event]));
}

void money_checker::before_capture(const reservation_id& id) {
  auto found = bookings_.find(id);
  if (found == bookings_.end())
    return run_.fail("money", "reservation " + to_text(id) + " is captured, but unknown");
  if (lines_.removed(found->second.event))
    return run_.fail("money", "reservation " + to_text(id) + " is captured after its event was removed");
  if (found->second.state == reservation_state::failed)
    return run_.fail("money", "reservation " + to_text(id) + " is captured after it failed");
  if (stock_.stage_of(found->second.hold) != hold_stage::confirmed)
    run_.fail("money", "reservation " + to_text(id) + " is captured before its seats are confirmed");
}

const std::string* money_checker::owner_of(const reservation_id& id) const {
  if (const auto* b = find(id))
    return &b->user;
  const auto* hold = asked_.hold(hold_id{id.bytes});
  return hold == nullptr ? nullptr : &hold->user;
}

bool money_checker::can_find_owner(const reservation_id& id) const {
  if (const auto* b = find(id); b != nullptr && (b->is_restored || b->method == payment_method::box_office))
    return true;
  const auto* owner = owner_of(id);
  const auto* entry = lines_.find(id.event(), id.queue_entry());
  return owner != nullptr && entry != nullptr && entry->user == *owner;
}

std::uint64_t money_checker::sold(event_number event) const {
  auto found = totals_.find(event);
  return found == totals_.end() ? 0 : static_cast<std::uint64_t>(found->second.seats);
}

} // namespace sluice::simulation
