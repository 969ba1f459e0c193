#include "domain/session/idempotency/key_store.hpp"

#include "domain/session/buyer_view.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

std::optional<reply> key_store::replay(log_time now, const idempotency& once, const buyer_view& buyer) {
  forget_expired(now);
  if (buyer.requested.uses_key(once.key) || buyer.pins.uses_key(once.key))
    return key_in_use_refusal();
  auto known = keys_.find(once.key);
  if (known == keys_.end()) {
    if (keys_.size() >= size_max)
      return refusal{errc::rate_limited, "too many idempotency keys within 24 hours", {}};
    return std::nullopt;
  }
  if (known->second.once != once)
    return key_reused_refusal();
  return first_answer(known->second, buyer.reservations);
}

reply key_store::ask(const ask_repeat& q, const refusal_memory& refusals, const reservation_table& reservations) const {
  if (q.forms.empty())
    return key_reused_refusal();
  // A secret that the cluster no longer has predates a restore. Then the key alone identifies the request.
  auto is_same = [&q](const idempotency& once) {
    auto form = std::ranges::find(q.forms, once.secret, &idempotency::secret);
    return form == q.forms.end() || form->request == once.request;
  };
  const auto& key = q.forms.front().key;
  if (const auto* refused = refusals.find(key))
    return is_same(refused->once) ? refused->why : key_reused_refusal();
  auto known = keys_.find(key);
  return known != keys_.end() && is_same(known->second.once) ? first_answer(known->second, reservations)
                                                             : key_reused_refusal();
}

bool key_store::has_made(const hold_id& hold) const {
  return std::ranges::any_of(keys_, [&](const auto& key) { return key.second.hold && key.second.hold->hold == hold; });
}

void key_store::remember_hold(log_time now, const idempotency& once, const hold_reply& hold) {
  keys_.emplace(once.key, remembered{once, now, hold, std::nullopt, {}});
}

const remembered& key_store::remember_payment(log_time now, const idempotency& once, const reservation_id& id,
                                              reservation_state state) {
  return keys_.emplace(once.key, remembered{once, now, std::nullopt, id, state}).first->second;
}

void key_store::forget_payment(const reservation_id& id) {
  std::erase_if(keys_, [&](const auto& entry) { return entry.second.reservation == id; });
}

void key_store::forget_expired(log_time now) {
  if (now < no_expiry_before_)
    return;
  no_expiry_before_ = now + idempotency_key_retention; // keys that come later expire later
  std::erase_if(keys_, [&](const auto& entry) {
    auto ends = entry.second.at + idempotency_key_retention;
    if (ends <= now)
      return true;
    no_expiry_before_ = std::min(no_expiry_before_, ends);
    return false;
  });
}

reply first_answer(const remembered& r, const reservation_table& reservations) {
  if (r.hold)
    return *r.hold;
  const auto& made = reservations.at(*r.reservation);
  auto first = describe_reservation(*r.reservation, made);
  // A payment is answered when it begins. Only the link and its deadline are the current ones.
  if (!made.bought.empty())
    first.parts = made.bought;
  first.ref = {};
  first.refunds.clear();
  if (first.replaces)
    first.replaces = rebooking{first.replaces->old};
  first.dispute = dispute_state::none;
  first.dispute_amount = 0;
  first.state = r.first_state;
  first.reason.clear();
  first.changed = first.created;
  first.silent_since.reset();
  return first;
}

refusal key_reused_refusal() {
  return {errc::idempotency_key_reused, "the key was used with another request", {}};
}

refusal key_in_use_refusal() {
  return {errc::idempotency_key_in_use, "the first request with this key is still running", {}};
}

keyed_refusal refusal_under(const session_context& ctx, std::optional<idempotency> key, const refusal& why) {
  if (!key || ctx.now.level < final_answers_level)
    return std::nullopt;
  return refused_request{std::move(*key), ctx.now.log, why};
}

keyed_refusal refuse_keyed(const session_context& ctx, std::optional<idempotency> key, refusal why) {
  auto refused = refusal_under(ctx, std::move(key), why);
  ctx.respond(std::move(why));
  return refused;
}

keyed_refusal answer_keyed(const session_context& ctx, std::optional<idempotency> key, reply answer) {
  if (auto* why = std::get_if<refusal>(&answer))
    return refuse_keyed(ctx, std::move(key), std::move(*why));
  ctx.respond(std::move(answer));
  return std::nullopt;
}

} // namespace sluice::domain
