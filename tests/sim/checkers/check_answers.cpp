#include "sim/checkers/check_answers.hpp"

#include "base/core/text/text_id.hpp"
#include "domain/session/idempotency/refusal_memory.hpp"

#include <algorithm>

namespace sluice::simulation {

void answer_checker::fail(const std::string& what) {
  run_.fail("answers", to_string(*to_) + ", " + to_string(at_) + ": " + what);
}

void answer_checker::answered(const entry_stamp& at, const entity_ref& to, const test::any_message& m,
                              const domain::reply& r, bool is_current) {
  at_ = at;
  to_ = &to;
  is_current_ = is_current;
  if (std::holds_alternative<domain::refusal>(r))
    ++run_.counts[deed::refused];
  auto with_reply = [&]<class Reply>(const Reply& reply) {
    m.visit([&]<class Asked>(const Asked& asked) {
      if constexpr (requires(answer_checker & self, const Asked& a, const Reply& b) { self.on(a, b); })
        this->on(asked, reply);
    });
  };
  std::visit(with_reply, r);
}

void answer_checker::told(const entry_stamp& at, const entity_ref& to, const test::any_message& m,
                          const domain::reply& r, bool is_current) {
  ++run_.counts[deed::asked];
  answered(at, to, m, r, is_current);
}

void answer_checker::on(const domain::join& m, const domain::ticket_reply& r) {
  const auto* t = lines_.find(to_->event, r.ticket);
  if (t == nullptr || t->user != m.user)
    fail(m.user + " was given ticket " + std::to_string(r.ticket.value) + ", which is not theirs");
}

void answer_checker::on(const domain::claim_turn& m, const domain::visit_reply& r) {
  const auto* t = lines_.find(to_->event, r.ticket);
  if (t == nullptr || t->user != m.user || (r.ticket != m.ticket && t->former != m.ticket))
    return fail("a claim was answered with somebody else's ticket");
  auto [first, is_new] = visits_.emplace(std::make_pair(to_->event, r.ticket), r);
  if (t->is_renewed || asked_.ended_by_site(to_->event, r.ticket))
    first->second.expires = r.expires; // the site behind the gate was used
  if (!is_new && !(first->second == r))
    fail("ticket " + std::to_string(r.ticket.value) + " was claimed twice, with different answers");
}

answer_checker::remembered* answer_checker::key(const domain::idempotency& once) {
  auto [known, is_new] = keys_.try_emplace({to_->event, to_->user, once.key});
  if (is_new)
    known->second.request = once.request;
  known->second.since = is_new ? at_.index : std::min(known->second.since, at_.index);
  if (known->second.request == once.request)
    return &known->second;
  fail("key " + once.key + " was answered for two different requests");
  return nullptr;
}

bool answer_checker::was_dropped_with_visit(const hold_id& hold) const {
  auto event = to_->event;
  const auto* t = lines_.find(event, hold.queue_entry());
  if (t == nullptr || t->state != domain::ticket_state::completed || stock_.held_at(hold) != at_.log ||
      stock_.stage_of(hold))
    return false;
  return !asked_.completed(event, hold.queue_entry(), to_->user) && !asked_.completed(event, t->former, to_->user) &&
         !asked_.released(hold, to_->user) && !lines_.cancelled_at(event) && !lines_.removed(event) &&
         !stock_.has_reason_to_end(hold);
}

void answer_checker::on(const domain::request_hold& m, const domain::hold_reply& r) {
  const auto* asked = asked_.hold(r.hold);
  if (asked == nullptr || asked->user != to_->user || asked->once.key != m.once.key)
    return fail("a hold was answered that was not asked for with this key");
  if (!stock_.was_ever_held(r.hold))
    return fail("hold " + to_text(r.hold) + " was granted, but nothing is held");
  if (!stock_.may_cost(r.hold, r.currency))
    return fail("hold " + to_text(r.hold) + " costs " + r.currency + ", which the event was not sold in then");
  if (is_current_ && at_.level >= domain::final_answers_level && was_dropped_with_visit(r.hold))
    return fail("hold " + to_text(r.hold) + " was granted, and ended with a visit that nobody asked to end");
  auto* k = key(m.once);
  if (k == nullptr)
    return;
  if (!k->hold) {
    k->hold = r;
    // A promise from when it was held: this answer may repeat one that never left.
    stock_.promised(r.hold, stock_.held_at(r.hold) + milliseconds{r.expires_in_ms});
    money_.priced(r.hold, r.amount);
    return;
  }
  ++run_.counts[deed::replayed];
  if (!(r == *k->hold))
    fail("key " + m.once.key + " was answered differently the second time");
}

void answer_checker::on(const domain::extend_hold& m, const domain::hold_reply& r) {
  ++run_.counts[deed::extended];
  // It may have ended in this very entry, after it was extended.
  auto is_ended_payment = [&](const auto& b) { return b.second.hold == m.hold && b.second.changed_at == at_.index; };
  bool may_be_gone = asked_.released(m.hold, to_->user) || lines_.visit_changed(to_->event, to_->user, at_.index) ||
                     lines_.cancelled_at(to_->event) || stock_.has_reason_to_end(m.hold) ||
                     stock_.had_stopped_blocks(to_->event, at_.index) ||
                     std::ranges::any_of(money_.bookings(), is_ended_payment);
  if (is_current_ && !may_be_gone && !stock_.stage_of(m.hold))
    return fail("hold " + to_text(m.hold) + " was extended, but is gone");
  auto& ends = extended_to_[m.hold];
  ends.insert(r.expires);
  // A hold gets a long wait for a link back, so a repeat may show a deadline that no extension set.
  auto redirects = std::ranges::count_if(money_.bookings(), [&m](const auto& known) {
    return known.second.hold == m.hold && known.second.method == domain::payment_method::redirect;
  });
  if (ends.size() > asked_.extensions(m.hold) + static_cast<std::size_t>(redirects))
    fail("hold " + to_text(m.hold) + " was extended more often than asked for");
  stock_.promised(m.hold, at_.log + milliseconds{r.expires_in_ms});
  stock_.extension_answered(m.hold, m.request_id);
}

void answer_checker::on(const domain::extend_hold& m, const domain::refusal&) {
  if (!was_granted(m)) // otherwise the client has missed the new deadline, and its retry came too late
    stock_.extension_answered(m.hold, m.request_id);
}

void answer_checker::on(const domain::pay_hold& m, const domain::reservation_reply& r) {
  const auto* asked = asked_.payment(r.reservation);
  const auto* made = money_.find(r.reservation);
  bool shares_page = m.method == domain::payment_method::redirect && r.method == m.method && r.hold == m.hold;
  if (asked == nullptr || made == nullptr || (asked->once.key != m.once.key && !shares_page) || made->user != to_->user)
    return fail("a payment was answered that did not begin or was not asked for with this key");
  auto* k = key(m.once);
  if (k == nullptr)
    return;
  if (!k->reservation) {
    k->reservation = r;
    return;
  }
  ++run_.counts[deed::replayed];
  k->reservation->redirect_url = r.redirect_url; // a repeat has the link as it is now
  k->reservation->pay_before = r.pay_before;
  if (!(*k->reservation == r))
    fail("key " + m.once.key + " was answered differently the second time");
}

void answer_checker::on(const domain::cancel_reservation& m, const domain::reservation_reply& r) {
  using domain::reservation_state;
  const auto* b = money_.find(m.reservation);
  if (b == nullptr || (b->user != to_->user && !b->is_restored))
    return fail("somebody else's reservation was cancelled");
  bool is_cancelled = r.state == reservation_state::cancelled || r.state == reservation_state::refund_pending ||
                      r.state == reservation_state::refunded || r.state == reservation_state::refund_failed ||
                      (r.state == reservation_state::stuck && b->was_confirmed);
  if (!is_cancelled)
    fail("a cancellation was answered with " + std::string{domain::word_of(r.state)});
}

void answer_checker::on(const domain::cancel_reservation& m, const domain::refusal& r) {
  if (r.why != errc::cancellation_closed)
    return;
  ++run_.counts[deed::cancel_refused];
  if (m.by_operator)
    return fail("an operator's cancellation was refused because of the deadline");
  const auto* b = money_.find(m.reservation);
  if (!is_current_ || (b != nullptr && is_paid_outside(b->method)))
    return;
  if (!money_.may_decide_cancellation(at_, to_->event, false))
    return fail("a cancellation was refused, although the event's cancelUntil allows it");
  // Within one entry, a later command may cancel it: an operator's, or one that meets a new definition.
  bool may_be_cancelled =
      asked_.cancelled_by_operator(m.reservation) || money_.may_decide_cancellation(at_, to_->event, true);
  bool was_just_refunded = b != nullptr && b->is_cancelled && b->changed_at == at_.index;
  if (b == nullptr || (b->state != domain::reservation_state::confirmed && !may_be_cancelled && !was_just_refunded))
    fail("the deadline was held against a reservation that is not confirmed");
}

void answer_checker::on(const domain::ask_ticket& m, const domain::ticket_reply& r) {
  if (!is_current_)
    return;
  const auto* t = lines_.find(to_->event, r.ticket); // they may have got another one when lots were drawn
  if (t != nullptr && t->state == domain::ticket_state::drawn && lines_.is_drawing(to_->event))
    t = lines_.successor_of(to_->event, r.ticket); // either number stands for the entry until the draw has finished
  if (t == nullptr || t->user != m.user || (t->back_since ? domain::ticket_state::waiting : t->state) != r.state)
    fail("ticket " + std::to_string(m.ticket.value) + " reads as " + std::string{word_of(r.state)} +
         ", the facts say otherwise");
}

void answer_checker::on(const domain::ask_hold& m, const domain::hold_reply& r) {
  if (!is_current_)
    return;
  const auto* asked = asked_.hold(m.hold);
  if (r.hold != m.hold || asked == nullptr || asked->user != to_->user || stock_.stage_of(m.hold) != hold_stage::held)
    fail("hold " + to_text(m.hold) + " reads as held, the facts say otherwise");
}

void answer_checker::on(const domain::ask_hold& m, const domain::refusal&) {
  if (!is_current_)
    return;
  const auto* asked = asked_.hold(m.hold);
  bool is_own =
      asked != nullptr && asked->event == to_->event && asked->user == to_->user && !lines_.removed(to_->event);
  if (is_own && stock_.stage_of(m.hold) == hold_stage::held)
    fail("hold " + to_text(m.hold) + " is unknown to its own session");
}

void answer_checker::on(const domain::ask_reservations&, const domain::reservations_reply& r) {
  if (!is_current_)
    return;
  auto own = money_.count_of(to_->event, to_->user);
  if (r.reservations.size() != own)
    fail("the session lists " + std::to_string(r.reservations.size()) + " reservations, there are " +
         std::to_string(own));
}

void answer_checker::on(const domain::ask_reservation& m, const domain::reservation_reply& r) {
  if (!is_current_)
    return;
  auto is_same = [](const domain::refund_record& x, const domain::refund_record& y) {
    return x.amount == y.amount && x.state == y.state && x.parts == y.parts && x.replaced_by == y.replaced_by;
  };
  const auto* b = money_.find(m.reservation);
  if (b == nullptr || b->user != to_->user || b->state != r.state || b->amount != r.amount || b->dispute != r.dispute ||
      b->order_id != r.order_id ||
      !std::equal(b->refunds.begin(), b->refunds.end(), r.refunds.begin(), r.refunds.end(), is_same))
    fail("reservation " + to_text(m.reservation) + " reads as " + std::string{domain::word_of(r.state)} +
         ", the facts say otherwise");
}

void answer_checker::on(const domain::ask_reservation& m, const domain::refusal&) {
  if (!is_current_)
    return;
  const auto* b = money_.find(m.reservation);
  if (b != nullptr && b->user == to_->user && !lines_.removed(b->event))
    fail("reservation " + to_text(m.reservation) + " is unknown to its own session");
}

void answer_checker::on(const domain::request_hold& m, const domain::refusal& r) {
  if (is_current_ && r.why == errc::seat_not_available && !lines_.removed(to_->event) &&
      !may_refuse_free_seats(at_, to_->event))
    stock_.refused_for(at_, to_->event, r.seats);
  check_refusal(m.once, r);
}

void answer_checker::on(const domain::pay_hold& m, const domain::refusal& r) {
  check_refusal(m.once, r);
}

void answer_checker::on(const domain::ask_owner& m, const domain::owner_reply& r) {
  if (is_current_ && money_.can_find_owner(m.reservation) && r.user != *money_.owner_of(m.reservation))
    fail(to_text(m.reservation) + " is said to belong to " + r.user);
}

void answer_checker::on(const domain::ask_owner& m, const domain::refusal&) {
  if (is_current_ && money_.can_find_owner(m.reservation) && !lines_.removed(to_->event))
    fail("the event does not know the owner of " + to_text(m.reservation));
}

void answer_checker::on(const domain::book_external& m, const domain::reservation_reply& r) {
  const auto* b = money_.find(r.reservation);
  if (b == nullptr || !b->was_confirmed || b->hold != m.hold || b->order_id != m.order_id || r.order_id != m.order_id)
    return fail("order " + m.order_id + " was accepted, but its hold is not booked under it");
  if (r.amount != m.amount || (!m.currency.empty() && r.currency != m.currency))
    fail("order " + m.order_id + " was accepted with another amount or currency than its hold's");
}

void answer_checker::on(const domain::book_at_box_office& m, const domain::reservation_reply& r) {
  const auto* b = money_.find(m.reservation);
  if (b == nullptr || r.reservation != m.reservation || b->user != to_->user)
    return fail("a booking was answered that was not made for this guest");
  const auto& made = *asked_.hold(b->hold)->booking;
  if (made.parts != m.parts || made.best != m.best || made.sale != m.sale)
    fail("a key was answered for two different bookings");
}

void answer_checker::on(const domain::book_external& m, const domain::refusal& r) {
  run_.counts[deed::order_refused] += r.why == errc::order_conflict || r.why == errc::amount_mismatch ? 1 : 0;
  const auto* b = money_.find(m.hold);
  if (!is_current_ || lines_.removed(to_->event))
    return;
  bool is_booked = b != nullptr && b->was_confirmed;
  if (r.why == errc::order_conflict && (!is_booked || b->order_id == m.order_id))
    return fail("order " + m.order_id + " conflicts with no other");
  bool is_repeat = is_booked && b->order_id == m.order_id && b->amount == m.amount && m.currency.empty();
  if (is_repeat && b->changed_at < at_.index)
    fail("order " + m.order_id + " is booked, and its repeat was refused with " + std::string{code_of(r.why)});
}

void answer_checker::on(const domain::refund_reservation& m, const domain::reservation_reply& r) {
  auto has_key = [&m](const domain::refund_record& refund) { return refund.key == m.key; };
  if (std::count_if(r.refunds.begin(), r.refunds.end(), has_key) != 1)
    return fail("key " + m.key + " does not stand for exactly one refund");
  auto [granted, is_new] = refunds_.try_emplace({m.reservation, m.key}, granted_refund{m.amount, m.parts, at_.index});
  if (!is_new && !granted->second.is_repeated_by(m))
    return fail("key " + m.key + " was answered for two different refunds");
  // A refund of the rest shrinks if the provider has less.
  const auto& made = *std::find_if(r.refunds.begin(), r.refunds.end(), has_key);
  auto rest = std::ranges::find(r.refunds, made.number, &domain::refund_record::split_from);
  auto whole = made.amount + (rest != r.refunds.end() ? rest->amount : 0);
  if (m.assigns
          ? made.assigned > m.amount.value_or(made.assigned)
          : m.amount && (made.state == domain::refund_state::pending && made.provider_id.empty() ? whole != *m.amount
                                                                                                 : whole > *m.amount))
    fail("key " + m.key + " refunds another amount than was asked for");
}

void answer_checker::on(const domain::refund_reservation& m, const domain::refusal& r) {
  auto granted = refunds_.find({m.reservation, m.key});
  bool has_moved = r.why == errc::reservation_unknown || lines_.removed(to_->event);
  if (granted != refunds_.end() && granted->second.since < at_.index && !has_moved &&
      (granted->second.is_repeated_by(m) || r.why != errc::idempotency_key_reused))
    fail("key " + m.key + " was granted before, and is now refused with " + std::string{code_of(r.why)});
}

void answer_checker::check_refusal(const domain::idempotency& once, const domain::refusal& r) {
  auto known = keys_.find({to_->event, to_->user, once.key});
  bool is_known = known != keys_.end() && known->second.since <= at_.index;
  if (is_known && known->second.request == once.request && !lines_.removed(to_->event))
    fail("key " + once.key + " was answered with success before, now with " + std::string{code_of(r.why)});
  if (is_known && known->second.request != once.request && r.why != errc::idempotency_key_reused &&
      !lines_.removed(to_->event))
    fail("key " + once.key + " was reused, the answer is " + std::string{code_of(r.why)});
}

} // namespace sluice::simulation
