#include "sim/provider/sim_provider.hpp"

#include "base/core/text/text_id.hpp"

#include <algorithm>
#include <array>
#include <limits>
#include <memory>
#include <utility>

namespace sluice::simulation {

using domain::call_fault;
using domain::charge_step;
using domain::payment_state;

void sim_provider::begin_outages() {
  plan_outage();
  refuse_keys();
}

void sim_provider::plan_outage() {
  if (run_.settings.outage_every == 0)
    return;
  run_.time.after(run_.dice.about(run_.settings.outage_every), [this] {
    if (!run_.stormy)
      return;
    ++run_.counts[fault::provider_outage];
    // Some last longer than any payment window.
    auto lasts = run_.dice.coin() ? run_.dice.spread(500, 12'000) : run_.dice.between(8'000, 30'000);
    down_until_ = run_.time.now() + lasts * ms;
    plan_outage();
  });
}

void sim_provider::refuse_keys() {
  if (run_.settings.payments.refused_key_every == 0)
    return;
  run_.time.after(accounts_dice_.about(run_.settings.payments.refused_key_every), [this] {
    if (!run_.stormy)
      return;
    constexpr std::array<std::string_view, 3> accounts{"", stripe_account, toss_account};
    if (has_account_habit(fault::refused_key, 1'000)) {
      auto until = run_.time.now() + accounts_dice_.spread(500, 12'000) * ms;
      key_refused_until_[std::string{accounts_dice_.one_of(accounts)}] = until;
    }
    refuse_keys();
  });
}

bool sim_provider::refuses_key(const std::string& account) const {
  auto refused = key_refused_until_.find(account);
  return run_.stormy && refused != key_refused_until_.end() && run_.time.now() < refused->second;
}

bool sim_provider::has_loose_ends() const {
  return std::any_of(ledger_.begin(), ledger_.end(), [](const auto& known) {
    const auto& p = known.second;
    return p.state() == payment_state::authorised && p.account != toss_account && !p.is_added && !p.is_tampered;
  });
}

bool sim_provider::has_account_habit(fault f, std::uint64_t permille) {
  return run_.has_accounts_level() && run_.strikes(f, permille, accounts_dice_);
}

// ---- the connection ------------------------------------------------------------------------------------------------

void sim_provider::call(const provider_request& r, answer_port done) {
  // Answered at most once, whatever happens to the call on its way.
  auto answer = std::make_shared<answer_port>(std::move(done));
  answer_port reply = [answer](provider_answer a) {
    if (auto once = std::exchange(*answer, nullptr))
      once(std::move(a));
  };
  auto patience = r.deadline.count() * ms;
  run_.time.after(patience, [reply] { reply({}); });
  auto there = run_.dice.between(1, 40) * ms;
  if (run_.strikes(fault::provider_late, run_.settings.provider_late))
    there = run_.dice.between(patience, late_at_most);
  auto is_lost = run_.strikes(fault::provider_error, run_.settings.provider_error);
  auto is_mute = run_.strikes(fault::provider_silence, run_.settings.provider_silent);
  if (has_habit(fault::provider_busy, run_.settings.provider_busy)) {
    auto busy = error(too_many, call_fault::busy);
    if (r.details.account.name.empty()) // the others send no Retry-After
      busy.come_back = milliseconds{habits_.between(100, 1'500)};
    return run_.time.after(there, [reply, busy] { reply(busy); });
  }
  if (r.step == charge_step::authorise && !r.inquire) {
    if (has_habit(fault::late_authorisation, run_.settings.late_authorisation))
      there = habits_.between(patience, very_late);
    else if (has_habit(fault::slow_bank, run_.settings.slow_bank))
      there = habits_.between(patience / 4, patience * 9 / 10);
  }
  run_.time.after(there, [this, r, reply, is_lost, is_mute] { arrive(r, reply, is_lost, is_mute); });
}

void sim_provider::arrive(const provider_request& r, const answer_port& reply, bool is_lost, bool is_mute) {
  auto back = [&](const provider_answer& a, std::int64_t most) {
    run_.time.after(run_.dice.between(1, most) * ms, [reply, a] { reply(a); });
  };
  if (run_.time.now() < proxy_until_)
    return back(error(not_found, call_fault::none), 20);
  if (is_lost || is_down()) {
    if (run_.dice.coin())
      back({}, 20); // an error, not an outcome
    return;
  }
  if (refuses_key(r.details.account.name))
    return back(error(unauthorised, call_fault::key_refused), 20);
  const auto* known = find(r.reservation);
  bool is_capture = r.step == charge_step::capture && !r.inquire && known != nullptr;
  if (is_capture && known->pages > 0 && (known->is_mismatched || known->authorised == 0))
    return run_.fail("money", "reservation " + to_text(r.reservation) +
                                  " is to be captured, although its buyer has not approved its amount");
  bool may_capture = is_capture && known->state() == payment_state::authorised && !known->capturing;
  if (may_capture && has_habit(fault::slow_capture, run_.settings.slow_capture))
    return capture_slowly(r, reply);
  auto a = perform(r);
  if (run_.telling())
    run_.say("provider " + to_text(r.reservation) + (r.inquire ? " inquiry for step " : " step ") +
             std::to_string(static_cast<int>(r.step)) + " refund " + std::to_string(r.details.refund_number) +
             " generation " + std::to_string(r.details.generation) + " amount " + std::to_string(r.amount) +
             ": status " + std::to_string(a.status) + " " + std::string{a.payment ? word_of(*a.payment) : ""} +
             " refunded " + std::to_string(a.report.refunded.value_or(0)) + (is_mute ? " (lost)" : ""));
  if (!r.inquire && has_habit(fault::provider_proxy, run_.settings.provider_proxy)) {
    proxy_until_ = run_.time.now() + habits_.between(200, 6'000) * ms;
    return;
  }
  if (!is_mute)
    back(a, 40);
}

void sim_provider::capture_slowly(const provider_request& r, const answer_port& reply) {
  ledger_[r.reservation].capturing = true;
  run_.time.after(habits_.between(300, 8'000) * ms, [this, r, reply] {
    ledger_[r.reservation].capturing = false;
    reply(perform(r));
  });
}

// ---- idempotency keys ----------------------------------------------------------------------------------------------

sim_provider::call_key sim_provider::key_of(const provider_request& r) {
  bool closes_page = r.step == charge_step::cancel && r.found == payment_state::open;
  return {r.reservation, r.step, r.details.refund_number, r.details.generation, closes_page};
}

provider_answer sim_provider::perform(const provider_request& r) {
  if (r.inquire)
    return inquire(r);
  if (r.is_partial && r.details.generation > 0) // the call under the earlier key may still be paid
    run_.fail("money", "a partial refund of " + to_text(r.reservation) + " is sent under a second idempotency key");
  auto key = key_of(r);
  auto known = keys_.find(key);
  if (known != keys_.end() && run_.time.now() < known->second.until)
    return replay(r, known->second);
  if (known != keys_.end())
    ++run_.counts[fault::forgotten_key];
  auto& p = ledger_[r.reservation];
  auto a = meets_error(r, p) ? store_error(r, p) : carry_out(r, p);
  // Only the card provider forgets keys within a run. Of its refusals it keeps those of refunds, from feature level 5.
  bool is_card = r.details.account.name.empty();
  bool is_final_refusal = a.is_final && r.step == charge_step::refund && run_.has_accounts_level() &&
                          (r.details.refund_number > 0 || r.details.is_rest);
  // Sluice repeats the key of a whole refund by card, as it does below feature level 5, so that error must pass.
  if (a.status == server_error && is_card && r.step == charge_step::refund && !r.is_partial)
    keys_.insert_or_assign(key, remembered{a, run_.time.now() + 5 * second, r});
  else if (a.status == server_error || is_final_refusal || (!is_card && a.status != conflict))
    keys_.insert_or_assign(key, remembered{a, std::numeric_limits<micros>::max(), r});
  else if (a.status == ok)
    keys_.insert_or_assign(key, remembered{a, run_.time.now() + run_.settings.key_life, r});
  return a;
}

provider_answer sim_provider::replay(const provider_request& r, const remembered& first) {
  const auto& before = first.request;
  if (r.step == charge_step::open && (r.amount != before.amount || r.details != before.details))
    run_.fail("money", "the page of reservation " + to_text(r.reservation) + " is opened again with other parameters");
  if (r.details.account.name == stripe_account && r.step == charge_step::refund && r.amount != before.amount)
    return error(bad_request, call_fault::invalid, "idempotency_error");
  return first.answer;
}

/// Errors come in runs, so that new keys meet them too.
bool sim_provider::meets_error(const provider_request& r, payment& p) {
  if (r.step == charge_step::authorise || p.capturing)
    return false;
  if (run_.stormy && p.errors_to_come > 0) {
    --p.errors_to_come;
    return true;
  }
  if (!has_account_habit(fault::stored_error, run_.settings.payments.stored_error))
    return false;
  if (accounts_dice_.below(3) == 0)
    p.errors_to_come = static_cast<std::uint32_t>(accounts_dice_.between(1, 5));
  return true;
}

provider_answer sim_provider::store_error(const provider_request& r, payment& p) {
  if (r.step == charge_step::capture && p.state() == payment_state::authorised && !p.capture_refused)
    before_capture(r.reservation);
  if (accounts_dice_.below(3) == 0) {
    ++p.effects_to_come;
    run_.time.after(accounts_dice_.coin() ? 0 : accounts_dice_.between(0, late_at_most), [this, r] {
      auto& late = ledger_.at(r.reservation);
      --late.effects_to_come;
      if (r.step != charge_step::capture) {
        carry_out(r, late);
      } else if (late.state() == payment_state::authorised && !late.capturing && !late.capture_refused) {
        late.captured_after_error = true;
        take_money(r.reservation, late);
      }
      if (run_.telling())
        run_.say("provider " + to_text(r.reservation) + " step " + std::to_string(static_cast<int>(r.step)) +
                 " is carried out after its error: " + std::string{word_of(late.state())});
      if (r.step == charge_step::refund)
        changed_unasked(r.reservation);
    });
  }
  return error(server_error, call_fault::stored_error);
}

// ---- payments ------------------------------------------------------------------------------------------------------

provider_answer sim_provider::inquire(const provider_request& r) const {
  const auto* p = find(r.reservation);
  if (p != nullptr && p->account == toss_account && p->captured == 0) {
    // Nothing closes such a page. The adapter says that it is closed, since nobody will confirm its payment.
    bool gives_up = r.step == charge_step::cancel;
    if (p->is_hidden || (gives_up && !p->declined)) {
      provider_answer unconfirmed;
      unconfirmed.status = p->is_hidden ? not_found : ok;
      unconfirmed.payment = gives_up ? payment_state::expired : payment_state::none;
      return unconfirmed;
    }
  }
  return p == nullptr ? say(not_found, {}) : say(ok, *p);
}

provider_answer sim_provider::carry_out(const provider_request& r, payment& p) {
  if (r.details.account.name.empty())
    return carry_out_by_card(r, p);
  if (p.capturing)
    return error(conflict, call_fault::none);
  switch (r.step) {
  case charge_step::open:
    return open_page(r, p);
  case charge_step::capture:
    return capture_on_page(r, p);
  case charge_step::cancel:
    return cancel_on_page(r, p);
  case charge_step::refund:
    return refund(r, p);
  case charge_step::authorise:
  case charge_step::check:
    break;
  }
  run_.fail("money", "a provider with a hosted page is asked for a step that it does not have");
  return {};
}

provider_answer sim_provider::carry_out_by_card(const provider_request& r, payment& p) {
  // A void that finds nothing is not remembered: a late authorisation goes through.
  auto fits = [&p](payment_state needed) { return !p.capturing && p.state() == needed; };
  switch (r.step) {
  case charge_step::authorise:
    if (!fits(payment_state::none))
      return say(conflict, p);
    create(r, p);
    p.declined = run_.strikes(fault::declined, run_.settings.declined);
    if (p.declined)
      return say(refused_for_good, p);
    p.authorised = r.amount;
    p.authorised_at = run_.time.now();
    return say(ok, p);
  case charge_step::capture:
    if (!fits(payment_state::authorised))
      return say(conflict, p);
    p.capture_refused = p.capture_refused || run_.strikes(fault::capture_refused, run_.settings.capture_refused);
    if (p.capture_refused)
      return say(refused_for_good, p);
    before_capture(r.reservation);
    p.authorised = r.amount;
    take_money(r.reservation, p);
    return say(ok, p);
  case charge_step::cancel:
    if (!fits(payment_state::authorised))
      return say(conflict, p);
    p.voided = true;
    return say(ok, p);
  case charge_step::refund:
    return fits(payment_state::captured) ? refund(r, p) : say(conflict, p);
  case charge_step::open:
  case charge_step::check:
    break;
  }
  run_.fail("money", "the card provider is asked for a step that it does not have");
  return {};
}

void sim_provider::create(const provider_request& r, payment& p) {
  p.account = r.details.account.name;
  p.amount = r.amount;
  p.currency = r.currency;
  if (metadata_of)
    p.metadata = metadata_of(r);
  created_.push_back({r.reservation, run_.time.now(), run_.wall()});
}

void sim_provider::take_money(const reservation_id& id, payment& p) {
  ++p.captures;
  p.captured = p.authorised;
  note_change(id);
  send_webhook(id);
  plan_later_changes(id);
}

provider_answer sim_provider::say(std::uint32_t status, const payment& p) const {
  provider_answer a;
  a.status = status;
  a.payment = p.state();
  a.report = p.report();
  if (p.account.empty() && run_.settings.payments.whole_refunds_only) {
    a.report = {};
    a.report.amount = p.amount;
    a.whole_refunds_only = true;
  }
  domain::classify_by_status(a);
  return a;
}

provider_answer sim_provider::error(std::uint32_t status, call_fault fault, std::string code) {
  provider_answer a;
  a.status = status;
  a.fault = fault;
  a.reason = std::move(code);
  return a;
}

} // namespace sluice::simulation
