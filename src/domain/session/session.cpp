// The visit itself, idempotency, and reads. Holds are in session_hold.cpp, the saga in session_payment.cpp and the files beside it.
#include "domain/session/session.hpp"

#include "base/core/assert.hpp"
#include "base/core/overloaded.hpp"
#include "base/core/planted.hpp"
#include "domain/idempotency/request_keys.hpp"
#include "domain/privacy/personal_fields.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

namespace {

refusal another_request() {
  return {errc::idempotency_key_reused, "the key was used with another request", {}};
}

} // namespace

std::uint32_t session_hold::count() const {
  return count_of(parts);
}

void session::begin(const moment& at, effects& out) {
  // The blocks lapse their parts at this very log time, before any message: the same rule decides here, so that no
  // command finds a hold in the session that its blocks no longer have.
  if (!is_planted(planted::extends_lapsed))
    lapse_due(at, out);
  state_.refusals.forget_expired(at.now.log);
  for (auto& [id, r] : state_.reservations) {
    auto& pay = r.pay;
    if (pay.checkout)
      advance_checkout(at, id, r, out);
    if (!pay.step)
      continue;
    if (*pay.step == charge_step::authorise && pay.give_up <= at.now.log) {
      // The provider had its time. Nothing is captured without our asking: give the seats back now, settle with the
      // provider in the background.
      close_charge(id, r, out);
      fail(at, id, r, "PAYMENT_TIMED_OUT", out);
      give_up(at, id, r, out);
    } else if (pay.retry_at && *pay.retry_at <= at.now.log) {
      auto step = *pay.step;
      ask_provider(at, id, r, step, out);
    }
  }
}

void session::finish(const moment& at, effects& out) {
  drop_cancelled_areas(at, out);
  report_offers(at, out);
  forget_exchanges();
  tell_shares(out);
  if (!state_.types_counted.empty())
    tell_types(out);
  tell_demand(at, out);
}

template <class Command>
void session::on_keyed(const moment& at, const Command& c, effects& out) {
  if (auto key = state_.refusals.empty() ? std::nullopt : key_of(c))
    if (const auto* known = state_.refusals.find(key->key)) {
      out.emplace_back(answer{known->once == *key ? known->why : another_request()});
      return;
    }
  // An empty session can grant only a booking at the box office. It must not store the name of a user who was erased.
  bool is_new_user = state_.empty() && !std::is_same_v<Command, book_at_box_office>;
  auto before = out.size();
  on(at, c, out);
  const auto* said = out.size() > before && !is_new_user ? std::get_if<answer>(&out.back()) : nullptr;
  if (const auto* why = said != nullptr ? std::get_if<refusal>(&said->body) : nullptr)
    remember_refusal(at, key_of(c), *why);
}

void session::remember_refusal(const moment& at, std::optional<idempotency> key, const refusal& why) {
  if (!key || at.now.level < final_answers_level || is_planted(planted::forgets_refusal))
    return;
  bool was_empty = state_.empty();
  state_.refusals.remember({std::move(*key), at.now.log, why});
  if (was_empty)
    state_.refusals.expire_on_time();
}

void session::refuse_for_good(const moment& at, std::optional<idempotency> key, refusal why, effects& out) {
  remember_refusal(at, std::move(key), why);
  out.emplace_back(answer{std::move(why)});
}

void session::apply(const moment& at, const session_message& m, effects& out) {
  std::visit(
      [&](const auto& body) {
        if constexpr (requires { key_of(body); })
          on_keyed(at, body, out);
        else
          on(at, body, out);
      },
      m);
}

reply session::ask(const entry_time& now, const session_query& query) const {
  return std::visit(overloaded{
                        [&](const ask_hold& q) -> reply {
                          auto found = state_.holds.find(q.hold);
                          if (found == state_.holds.end())
                            return unknown_hold(q.hold);
                          return describe(q.hold, found->second, now);
                        },
                        [&](const ask_reservation& q) -> reply {
                          auto found = state_.reservations.find(q.reservation);
                          if (found == state_.reservations.end())
                            return refusal{errc::reservation_unknown, {}, {}};
                          return describe(q.reservation, found->second);
                        },
                        [&](const ask_reservations&) -> reply {
                          reservations_reply all;
                          all.groups = state_.groups;
                          for (const auto& [id, r] : state_.reservations)
                            all.reservations.push_back(describe(id, r));
                          std::stable_sort(all.reservations.begin(), all.reservations.end(),
                                           [](const auto& a, const auto& b) { return a.created > b.created; });
                          for (const auto& [id, h] : state_.holds)
                            all.holds.push_back(describe(id, h, now));
                          return all;
                        },
                        [&](const ask_repeat& q) -> reply { return answer_repeat(q); },
                        [&](const ask_tickets& q) -> reply { return answer_tickets(q); },
                        [&](const ask_obstacles&) -> reply { return obstacles_in(state_); },
                        [&](const ask_contact& q) -> reply { return answer_contact(q); },
                    },
                    query);
}

std::optional<log_time> session::next_deadline(const entry_time&) const {
  auto next = state_.refusals.next_deadline();
  for (const auto& [id, r] : state_.reservations)
    if (auto due = r.next_deadline(); due && (!next || *due < *next))
      next = due;
  return next;
}

void session::on(const moment& at, const open_visit& t, effects&) {
  if (state_.admission && state_.admission->id == t.id) { // it goes on
    state_.admission->expires = t.expires;
    if (at.now.level >= queue_rules_level && t.terms.tells_holds)
      state_.admission->terms.tells_holds = true;
    return;
  }
  state_.admission = open_admission{t.ticket, t.id, t.expires, t.terms, false, false};
  expect_members(t.members);
}

void session::on(const moment&, const event_rescheduled& t, effects& out) {
  user_rescheduled told{user_, t.change, t.ticket};
  for (const auto& [id, r] : state_.reservations)
    if (r.state == reservation_state::confirmed && !told.reservation)
      told.reservation = id;
  if (t.of_booking ? told.reservation == t.of_booking : told.ticket || told.reservation)
    out.push_back(fact{std::move(told)});
}

void session::on(const moment&, const close_visit& t, effects& out) {
  if (!state_.admission || state_.admission->ticket != t.ticket)
    return;
  state_.admission.reset();
  std::vector<hold_id> unpaid;
  for (const auto& [id, h] : state_.holds)
    if (!pinning_.contains(id) && !state_.offers.contains(id)) // a payment that began in this very entry goes on
      unpaid.push_back(id);
  for (const auto& id : unpaid)
    drop_hold(id, out);
}

bool session::is_admitted(const moment& at, const admission_id& id) const {
  return state_.admission && state_.admission->id == id && at.now.log < state_.admission->expires;
}

stock_at session::block_of(const priced_part& part) const {
  return entity_ref::of_stock(event_, part.block, part.area);
}

std::optional<reply> session::answered_before(const moment& at, const idempotency& once) {
  forget_old_keys(at.now.log);
  if (std::any_of(asking_.begin(), asking_.end(), [&](const auto& a) { return a.second.once.key == once.key; }) ||
      std::any_of(pinning_.begin(), pinning_.end(),
                  [&](const auto& p) { return p.second.request.once.key == once.key; }))
    return refusal{errc::idempotency_key_in_use, "the first request with this key is still running", {}};
  auto known = state_.keys.find(once.key);
  if (known == state_.keys.end()) {
    if (state_.keys.size() >= keys_max)
      return refusal{errc::rate_limited, "too many idempotency keys within 24 hours", {}};
    return std::nullopt;
  }
  const auto& r = known->second;
  if (r.once != once && !is_planted(planted::any_request))
    return another_request();
  return answer_again(r);
}

/// A remembered secret that the cluster no longer has is from before it was restored: then the key alone has to do.
reply session::answer_repeat(const ask_repeat& q) const {
  if (q.forms.empty())
    return another_request();
  auto is_same = [&q](const idempotency& once) {
    auto form = std::ranges::find(q.forms, once.secret, &idempotency::secret);
    return form == q.forms.end() || form->request == once.request;
  };
  const auto& key = q.forms.front().key;
  if (const auto* refused = state_.refusals.find(key))
    return is_same(refused->once) ? refused->why : another_request();
  auto known = state_.keys.find(key);
  return known != state_.keys.end() && is_same(known->second.once) ? answer_again(known->second) : another_request();
}

reply session::answer_again(const remembered& r) const {
  if (r.hold)
    return *r.hold; // to the byte what was said first
  const auto& made = state_.reservations.at(*r.reservation);
  auto replay = describe(*r.reservation, made);
  // What was said then: a payment is answered the moment it begins. Only the link and its deadline are the present ones.
  if (!made.bought.empty())
    replay.parts = made.bought;
  replay.ref = {};
  replay.refunds.clear();
  replay.dispute = dispute_state::none;
  replay.state = r.first_state;
  replay.reason.clear();
  replay.changed = replay.created;
  replay.silent_since.reset();
  return replay;
}

bool session::is_under_way(const request_hold& c) const {
  auto asked = asking_.find(c.hold);
  return asked != asking_.end() && asked->second.once == c.once;
}

bool session::is_under_way(const pay_hold& c) const {
  auto asked = pinning_.find(c.hold);
  return asked != pinning_.end() && asked->second.request.reservation == c.reservation &&
         asked->second.request.once == c.once;
}

void session::forget_old_keys(log_time now) {
  if (now < no_key_ends_before_)
    return;
  no_key_ends_before_ = now + key_retention; // those that come later end later
  std::erase_if(state_.keys, [&](const auto& entry) {
    auto ends = entry.second.at + key_retention;
    if (ends <= now)
      return true;
    no_key_ends_before_ = std::min(no_key_ends_before_, ends);
    return false;
  });
}

} // namespace sluice::domain
