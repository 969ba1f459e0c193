#include "domain/session/privacy/session_transfer.hpp"

#include "domain/model/privacy/free_text.hpp"
#include "domain/session/session_context.hpp"
#include "domain/session/session_state.hpp"

#include <algorithm>
#include <memory>
#include <utility>

namespace sluice::domain {

namespace {

/// Deletes addresses, names, card tokens, links and idempotency keys. Needs a state without obstacles.
void anonymise(session_state& state) {
  state.keys = {};
  state.refusals = {};
  state.holds.forget_ended();
  state.contact = {};
  state.standing = {};
  state.selections = {};
  if (state.reservations.empty())
    state.groups = {}; // otherwise they decide which exchanges are allowed
  state.exchanges.erase_keys();
  state.reservations.redact_each([](reservation& r) {
    r.contact = {};
    r.booking_digest = 0;
    r.pay.card.clear();
    if (r.pay.hold)
      r.pay.hold->extended_by.clear();
    if (r.pay.checkout) {
      r.pay.checkout->redirect_url.clear();
      r.pay.checkout->terms.continue_url.clear();
    }
    for (auto& refund : r.refunds)
      if (refund.source == refund_source::buyer)
        refund.key.clear(); // the keys of shops and operators stay, so that a repeat refunds nothing
  });
}

void drop_free_text(session_state& state) {
  state.reservations.redact_each([](reservation& r) {
    for (auto& refund : r.refunds)
      erase_text(refund.reason);
    if (r.box_office)
      erase_text(r.box_office->reason);
  });
}

} // namespace

obstacles_reply obstacles_in(const session_state& state) {
  obstacles_reply open;
  open.offer = !state.offers.empty();
  open.hold = std::any_of(state.holds.begin(), state.holds.end(),
                          [&](const auto& hold) { return !state.offers.contains(hold.first); });
  for (const auto& [id, r] : state.reservations) {
    open_money money;
    money.add(open_items_of(id.event(), r));
    bool refunds = r.pay.step == charge_step::refund || money.refunds().count > 0;
    open.other_money = open.other_money || money[open_kind::unpaid].count + money[open_kind::unassigned].count > 0;
    open.refund = open.refund || refunds;
    open.payment = open.payment || (!refunds && (r.is_being_paid() || r.pay.step || r.next_deadline()));
    open.dispute = open.dispute || money[open_kind::disputed].count > 0;
    open.tickets += r.state == reservation_state::confirmed ? r.count() : 0;
  }
  return open;
}

std::set<std::string> partners_in(const session_state& state) {
  std::set<std::string> partners;
  auto add = [&](const std::vector<user_seats>& users) {
    for (const auto& one : users)
      partners.insert(one.user);
  };
  for (const auto& [id, hold] : state.limit.shares().holds)
    add(hold.shares);
  add(state.limit.shares().by_leader);
  if (state.visit)
    add(state.visit->members);
  return partners;
}

void replace_partners(session_state& state, const alias_table& aliases) {
  state.limit.rename_partners(aliases);
  state.visit.rename_members(aliases);
}

void wake_partners(const session_context& ctx, const session_state& state) {
  for (const auto& partner : partners_in(state))
    if (partner != ctx.user)
      ctx.tell_session(partner, pulse{});
}

void release_state(const session_context& ctx, session_state& state, bool is_busy) {
  session_released released{ctx.user, nullptr};
  if (!is_busy && !obstacles_in(state).any()) {
    auto before = std::exchange(state, {});
    state.limit.take_unreported(before.limit);
    released.partners = partners_in(before);
    anonymise(before);
    released.is_empty = before.empty();
    released.state = std::make_shared<const session_state>(std::move(before));
  }
  ctx.tell_event(std::move(released));
}

void adopt_state(const session_context& ctx, session_state& state, const adopt_session& t) {
  // The alias has a state already only if the user was erased as a mere party member, and came back during the erasure.
  auto before = std::exchange(state, *t.state);
  replace_partners(state, *t.aliases);
  state.limit.merge_charges(before.limit);
  state.limit.take_unreported(before.limit);
  state.reservations.merge(before.reservations);
  if (ctx.now.level >= free_text_level)
    drop_free_text(state);
}

} // namespace sluice::domain
