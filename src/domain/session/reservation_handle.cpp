#include "domain/session/reservation_handle.hpp"

#include "domain/session/session_context.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

reservation_reply describe_reservation(const reservation_id& id, const reservation& r) {
  reservation_reply described{id,           r.hold,        r.state,   r.reason,  r.parts,
                              r.amount,     r.currency,    r.created, r.changed, r.pay.silent_since,
                              r.pay.method, r.pay.account, r.pay.ref};
  if (const auto& checkout = r.pay.checkout) {
    described.continue_url = checkout->terms.continue_url;
    if (checkout->stage == checkout_stage::waiting) {
      described.redirect_url = checkout->redirect_url;
      described.pay_before = checkout->pay_before;
    }
  }
  described.order_id = r.order_id;
  described.refunds = r.refunds;
  described.dispute = r.dispute;
  described.dispute_amount = r.dispute_amount;
  described.restored = r.restored;
  described.has_paid_prices = r.has_paid_prices;
  described.is_from_selection = r.is_from_selection;
  described.box_office = r.box_office;
  described.replaces = r.replaces;
  if (described.replaces)
    described.replaces->old.carried.clear(); // a repeat's answer must not depend on the takeover
  return described;
}

void reservation_handle::move_to(reservation_state state) const {
  auto& r = *record_;
  reservation_moved moved{id(), r.hold, ctx_->user, state, r.count(), r.amount, r.reason};
  if (ctx_->now.level >= payment_recovery_level) {
    moved.currency = r.currency;
    moved.parts = r.parts;
    if (bool is_stuck = state == reservation_state::stuck; is_stuck != (r.state == reservation_state::stuck))
      ctx_->tell_event(charges_changed{.stuck = is_stuck ? 1 : -1});
  }
  if (ctx_->now.level >= accounts_level) {
    moved.method = r.pay.method;
    moved.account = r.pay.account;
    moved.ref = r.pay.ref;
    moved.order_id = r.order_id;
    moved.restored = r.restored;
    moved.has_paid_prices = r.has_paid_prices;
    moved.is_from_selection = r.is_from_selection;
    moved.box_office = r.box_office;
    auto last = std::find_if(r.refunds.rbegin(), r.refunds.rend(),
                             [](const auto& refund) { return refund.source != refund_source::provider; });
    if (last != r.refunds.rend()) {
      moved.refund = *last;
      moved.refund->key.clear();
      moved.refund->parts.clear();
    }
  }
  moved.link_generation = r.link_generation;
  if (state == reservation_state::failed)
    r.contact = {};
  if (state == reservation_state::confirmed && r.confirmed == wall_time{} && ctx_->now.level >= billing_level)
    r.confirmed = ctx_->now.wall;
  r.state = state;
  r.changed = ctx_->now.wall;
  ctx_->record(std::move(moved));
  announce();
}

void reservation_handle::count_open_money() const {
  open_money open;
  open.add(open_items_of(ctx_->event, *record_));
  if (open == record_->open)
    return;
  charges_changed change{.open = open};
  change.open.add(std::exchange(record_->open, open), -1);
  ctx_->tell_event(change);
}

void reservation_handle::report_sale(sale_settled change) const {
  change.test_amount = record_->counts_as_test ? change.amount : 0;
  ctx_->tell_event(std::move(change));
}

void reservation_handle::recount() const {
  auto& r = *record_;
  count_open_money();
  bool was_sold = !r.is_being_paid() && r.state != reservation_state::failed;
  if (was_sold && r.pay.account.mode == account_mode::test && !std::exchange(r.counts_as_test, true))
    ctx_->tell_event(sale_settled{.test_amount = split_of(r).revenue()});
}

void reservation_handle::announce() const {
  if (ctx_->now.level >= open_money_level)
    count_open_money();
  ctx_->out.emplace_back(publish{reservation_update{ctx_->event, describe_reservation(id(), *record_), ctx_->user}});
}

void reservation_handle::respond() const {
  ctx_->respond(describe_reservation(id(), *record_));
}

void reservation_handle::record_note(std::string what, std::string detail, std::int64_t amount) const {
  payment_noted noted{id(), ctx_->user, std::move(what), std::move(detail), {}, record_->pay.ref, amount};
  noted.revision = noted.what.starts_with("dispute") ? next_revision() : 0;
  ctx_->record(std::move(noted));
}

std::uint32_t reservation_handle::next_revision() const {
  return ctx_->now.level >= unassigned_level ? ++record_->revision : 0;
}

void reservation_handle::record_contact() const {
  if (const auto& contact = record_->contact;
      !contact.email.empty() || !contact.name.empty() || !contact.claims.empty() || !contact.phone.empty())
    ctx_->record(contact_noted{ctx_->user, id(), contact.email, contact.name, contact.claims, contact.phone});
}

void reservation_handle::confirm_seats() const {
  for (const auto& part : record_->parts)
    ctx_->tell_stock(part, confirm_hold_part{record_->hold, record_->fence});
}

void reservation_handle::release_seats() const {
  for (const auto& part : record_->parts)
    ctx_->tell_stock(part, release_hold_part{record_->hold, record_->fence});
}

void reservation_handle::return_seats(const std::vector<priced_part>& returned,
                                      const std::vector<priced_part>& kept) const {
  for (const auto& part : in_all_blocks(record_->own_stock(returned), returned)) {
    bool is_partial = std::any_of(kept.begin(), kept.end(), [&](const auto& k) { return k.block == part.block; });
    ctx_->tell_stock(part, give_back{record_->hold, record_->fence, part.seats, part.quantity, is_partial});
  }
}

} // namespace sluice::domain
