#include "check_money.hpp"

#include "core/text_id.hpp"
#include "core/wall_correction.hpp"
#include "domain/session.hpp"

#include <algorithm>
#include <utility>

namespace sluice::simulation {

using domain::reservation_state;

namespace {

/// Seats are the customer's in these states.
bool owns(reservation_state s) {
  return s == reservation_state::confirmed;
}

bool is_final(reservation_state s) {
  return s == reservation_state::confirmed || s == reservation_state::failed || s == reservation_state::cancelled ||
         s == reservation_state::refunded;
}

bool buyer_may_cancel(const domain::event_definition& d, wall_time now) {
  const auto& policy = d.cancel_until;
  if (policy.at)
    return now < *policy.at;
  return !policy.never && now + std::chrono::seconds{policy.seconds_before} < d.starts_at;
}

} // namespace

void money_checker::fail(const entry_stamp& at, const reservation_id& id, const std::string& what) {
  run_.fail("money", "reservation " + to_text(id) + ", " + to_string(at) + ": " + what);
}

bool money_checker::may_follow(reservation_state before, reservation_state after, std::int64_t amount) const {
  switch (before) {
  case reservation_state::paying:
    return after == reservation_state::confirmed || after == reservation_state::failed ||
           after == reservation_state::stuck;
  case reservation_state::confirmed:
    return after == (amount == 0 ? reservation_state::cancelled : reservation_state::refund_pending);
  case reservation_state::refund_pending:
    return after == reservation_state::refunded || after == reservation_state::stuck;
  case reservation_state::stuck:
    return after == reservation_state::confirmed || after == reservation_state::failed ||
           after == reservation_state::refunded;
  case reservation_state::failed:
  case reservation_state::cancelled:
  case reservation_state::refunded:
    return false;
  }
  return false;
}

void money_checker::on(const entry_stamp& at, event_number event, const domain::reservation_moved& f) {
  if (f.reason == "RESTORED") { // paid before this run
    sales_[event].first += f.seats;
    sales_[event].second += f.amount;
    return;
  }
  auto word = std::string{domain::word_of(f.state)};
  auto [found, is_new] = bookings_.try_emplace(f.reservation);
  auto& b = found->second;
  touched_.insert(f.reservation);
  if (is_new) {
    const auto* asked = asked_.payment(f.reservation);
    if (asked == nullptr || asked->hold != f.hold || asked->user != f.user || asked->event != event)
      return fail(at, f.reservation, "nobody asked for it");
    bool may_begin = f.state == reservation_state::paying || (f.state == reservation_state::confirmed && f.amount == 0);
    if (!may_begin)
      return fail(at, f.reservation, "it begins as " + word);
    if (auto earlier = of_hold_.find(f.hold); earlier != of_hold_.end()) {
      if (bookings_.at(earlier->second).state != reservation_state::failed)
        return fail(at, f.reservation, "its hold is paid for twice");
      ++run_.counts[deed::another_card];
    }
    of_hold_[f.hold] = f.reservation;
    auto price = prices_.find(f.hold);
    if (price != prices_.end() && price->second != f.amount)
      return fail(at, f.reservation,
                  "it costs " + std::to_string(f.amount) + ", the hold was offered for " +
                      std::to_string(price->second));
    ++counts_[{event, f.user}];
    b = {event, f.hold, f.user, f.state, f.seats, f.amount, f.state == reservation_state::paying, 0};
  } else {
    if (!may_follow(b.state, f.state, b.amount))
      return fail(at, f.reservation, word + " after " + std::string{domain::word_of(b.state)});
    if (b.amount != f.amount || b.seats != f.seats || b.hold != f.hold || b.user != f.user)
      return fail(at, f.reservation, "it changed what was bought");
  }
  auto before = is_new ? reservation_state::paying : b.state;
  b.state = f.state;
  auto& [seats, money] = sales_[event];
  if (owns(f.state)) {
    seats += f.seats;
    money += f.amount;
  } else if (owns(before)) {
    seats -= f.seats;
    money -= f.amount;
    if (!asked_.cancelled(f.reservation, f.user))
      return fail(at, f.reservation, "it was cancelled, but nobody asked for that");
    if (!asked_.cancelled_by_operator(f.reservation))
      cancelled_by_buyers_[event].push_back(f.reservation);
  }
  switch (f.state) {
  case reservation_state::paying:
    ++run_.counts[deed::paying];
    break;
  case reservation_state::confirmed:
    ++run_.counts[f.amount == 0 ? deed::paid_free : deed::confirmed];
    if (f.amount > 0) {
      auto account = provider_.ledger().find(f.reservation);
      if (account == provider_.ledger().end() || account->second.captured != f.amount)
        return fail(at, f.reservation, "it is confirmed, but the money was not captured");
    }
    break;
  case reservation_state::failed:
    ++run_.counts[deed::failed];
    ++failures_[f.hold];
    b.failed_at = run_.time.now();
    stock_.payment_ended(event, f.hold);
    break;
  case reservation_state::cancelled:
  case reservation_state::refund_pending:
    ++run_.counts[deed::cancelled];
    break;
  case reservation_state::refunded:
    ++run_.counts[deed::refunded];
    break;
  case reservation_state::stuck:
    ++run_.counts[deed::stuck];
    break;
  }
}

bool money_checker::may_decide_cancellation(const entry_stamp& at, event_number event, bool allowed) const {
  auto all = lines_.in_force(event, at.index);
  return std::any_of(all.begin(), all.end(), [&](const auto* d) { return buyer_may_cancel(*d, at.wall) == allowed; });
}

void money_checker::end_entry(const entry_stamp& at, event_number event) {
  // A run that activates level 5 late has distant deadlines. Only a wrong clock passes them, maybe before they count.
  bool may_be_exempt = run_.settings.level_5_from > 0 && is_far_ahead(at.wall, run_.wall());
  for (const auto& id : std::exchange(cancelled_by_buyers_[event], {}))
    if (!may_be_exempt && !may_decide_cancellation(at, event, true))
      return fail(at, id, "its buyer cancelled it, although the event's cancelUntil forbids that");
  for (const auto& id : touched_) {
    const auto& b = bookings_.at(id);
    auto stage = stock_.stage_of(b.hold);
    if (b.state == reservation_state::failed) {
      if (of_hold_.at(b.hold) != id)
        continue; // another card is tried
      if (stage && stage != hold_stage::held)
        return fail(at, id, "it failed, but its seats are neither held nor free");
      if (!stage && failures_[b.hold] < domain::session::declines_max && stock_.must_keep(at, b.hold))
        return fail(at, id, "it failed, and its seats went before the hold's own end");
      run_.counts[deed::kept] += stage ? 1 : 0;
      continue;
    }
    if (b.state == reservation_state::paying && stage != hold_stage::pinned && stage != hold_stage::confirmed)
      return fail(at, id, "it is being paid, but its seats are not pinned");
    if (b.state == reservation_state::confirmed && stage != hold_stage::confirmed)
      return fail(at, id, "it is confirmed, but its seats are not");
    bool seats_are_back = b.state == reservation_state::cancelled || b.state == reservation_state::refund_pending;
    if (seats_are_back && stage)
      return fail(at, id, std::string{domain::word_of(b.state)} + ", but its seats did not come back");
  }
  touched_.clear();
}

void money_checker::before_capture(const reservation_id& id) {
  auto found = bookings_.find(id);
  if (found == bookings_.end())
    return run_.fail("money", "reservation " + to_text(id) + " is captured, but unknown");
  // The seats may have come back since, if the capture was refused or its call is late; then the books decide.
  if (lines_.removed(found->second.event))
    return run_.fail("money", "reservation " + to_text(id) + " is captured after its event was removed");
  if (stock_.stage_of(found->second.hold) != hold_stage::confirmed)
    run_.fail("money", "reservation " + to_text(id) + " is captured before its seats are confirmed");
}

std::uint64_t money_checker::sold(event_number event) const {
  auto found = sales_.find(event);
  return found == sales_.end() ? 0 : static_cast<std::uint64_t>(found->second.first);
}

std::int64_t money_checker::revenue(event_number event) const {
  auto found = sales_.find(event);
  return found == sales_.end() ? 0 : found->second.second;
}

void money_checker::at_the_end() {
  for (const auto& [id, b] : bookings_)
    check_books(id, b);
  for (const auto& [id, account] : provider_.ledger())
    if (!bookings_.contains(id))
      run_.fail("money", "the provider knows reservation " + to_text(id) + ", nobody else does");
}

void money_checker::check_books(const reservation_id& id, const booking& b) {
  auto differ = [&](const std::string& what) {
    run_.fail("money",
              "reservation " + to_text(id) + " is " + std::string{domain::word_of(b.state)} + " at the end, " + what);
  };
  if (!is_final(b.state))
    return run_.fail("liveness", "reservation " + to_text(id) + " is still " + std::string{domain::word_of(b.state)});
  account a;
  if (auto known = provider_.ledger().find(id); known != provider_.ledger().end())
    a = known->second;
  if (a.captures > 1 || a.refunds > 1)
    return differ("money moved more than once");
  bool pays = b.state == reservation_state::confirmed || b.state == reservation_state::refunded;
  if (a.captured != (pays ? b.amount : 0))
    return differ("captured are " + std::to_string(a.captured) + " of " + std::to_string(b.amount));
  if (a.refunded != (b.state == reservation_state::refunded ? b.amount : 0))
    return differ("refunded are " + std::to_string(a.refunded));
  // Operators may remove an event although a payment given up is still looked after.
  bool came_too_late = lines_.removed(b.event) && a.authorised_at > b.failed_at;
  if (b.state == reservation_state::failed && a.authorised > 0 && !a.voided && !came_too_late)
    return differ("the authorisation was never voided");
}

} // namespace sluice::simulation
