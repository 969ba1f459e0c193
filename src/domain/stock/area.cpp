#include "domain/stock/area.hpp"

#include "base/core/assert.hpp"

#include <utility>

namespace sluice::domain {

area::area(event_number event, block_number number, area_state state)
    : event_{event}, number_{number}, state_{std::move(state)} {
  for (const auto& chunk : state_.holds.chunks())
    if (chunk)
      for (const auto& [hold, h] : *chunk)
        if (h.fence == 0)
          deadlines_.add(h.deadline, hold);
  recorded_ = counts();
}

void area::begin(const moment& at, effects& out) {
  while (!deadlines_.empty() && deadlines_.first() <= at.now.log) {
    auto hold = deadlines_.take_first();
    auto h = state_.holds.take(hold);
    state_.held -= h.quantity;
    state_.shares.give_back(hold, h.quantity);
    out.push_back(tell{entity_ref::of_session(event_, h.user), part_lapsed{hold, number_}});
    record(hold, stock_move::lapsed, h.quantity, out);
  }
}

void area::apply(const moment& at, const area_message& m, effects& out) {
  std::visit([&](const auto& body) { on(at, body, out); }, m);
}

void area::finish(const moment&, effects& out) {
  if (!stock_changed_)
    return;
  if (auto now = counts(); now.capacity() != recorded_.capacity() || now.blocked != recorded_.blocked) {
    recorded_ = now;
    out.push_back(fact{stock_defined{number_, now.capacity(), now.blocked}});
  }
  auto reserved = state_.shares.untaken();
  out.push_back(tell{entity_ref::of_event(event_),
                     stock_changed{number_, counts(), std::nullopt, std::exchange(new_holders_, {}), reserved}});
  out.push_back(publish{block_update{event_, number_, false, counts(), {}, std::move(reserved)}});
  stock_changed_ = false;
}

std::optional<log_time> area::next_deadline(const entry_time&) const {
  if (deadlines_.empty())
    return std::nullopt;
  return deadlines_.first();
}

void area::publish_all(const entry_time&, effects& out) {
  out.push_back(publish{block_update{event_, number_, true, counts(), {}, state_.shares.untaken()}});
}

stock_counts area::counts() const {
  return {available(), state_.held, state_.confirmed, untaken() - available()};
}

bool area::take_changed() {
  return std::exchange(changed_, false);
}

void area::on(const moment&, const define_area& t, effects&) {
  state_.target = t.capacity;
  state_.category = t.category;
  state_.price = t.price;
  state_.off_sale = std::min(t.off_sale, t.capacity);
  state_.shares.define(t.reserved, state_.off_sale);
  changed_ = stock_changed_ = true;
}

void area::on(const moment&, const withhold_part& t, effects&) {
  state_.off_sale += std::min(t.quantity, state_.target - state_.off_sale);
  changed_ = stock_changed_ = true;
}

void area::on(const moment&, const sale_window& t, effects&) {
  state_.sale_open = t.open;
  changed_ = true;
}

void area::on(const moment&, const sale_stop& t, effects&) {
  state_.stopped = t.stopped;
  changed_ = true;
}

void area::on(const moment&, const sale_terms& t, effects&) {
  state_.terms = t;
  changed_ = true;
}

void area::on(const moment&, const ask_taken& t, effects& out) {
  is_asked_ = t.all;
  out.push_back(tell{entity_ref::of_event(event_), stock_taken{number_, {}, state_.held + state_.confirmed}});
}

void area::on(const moment&, const definition_decided&, effects&) {
  is_asked_ = false;
}

void area::on(const moment& at, const hold_places& t, effects& out) {
  if (is_asked_) {
    auto again = t; // when the event has decided, which may take the area out of the plan
    again.allowed = {};
    out.push_back(tell{entity_ref::of_area(event_, number_), std::move(again)});
    return;
  }
  auto holder = entity_ref::of_session(event_, t.user);
  SLUICE_ASSERT(t.quantity > 0 || t.routed, "a hold without places");
  if (state_.terms.routed && !t.routed) {
    out.push_back(tell{holder, part_refused::unrouted(t.hold, number_)});
    return;
  }
  bool is_open = state_.sale_open || t.is_forced;
  if (state_.sale_open && state_.stopped && !t.is_forced) {
    out.push_back(tell{holder, part_refused{t.hold, number_, errc::sale_stopped, {}}});
    return;
  }
  auto limit = limit_exceeded(state_.terms, t.total);
  if (state_.sale_open && limit) {
    out.push_back(tell{holder, part_refused{t.hold, number_, errc::limit_per_user, {}, *limit}});
    return;
  }
  auto places = available();
  part_held held{t.hold, number_, {}, t.quantity, state_.category, state_.price, state_.terms.currency};
  held.is_area = true;
  held.needed.off_sale = t.quantity > places && untaken() > places;
  held.needed.capacity = t.quantity > std::max(places, untaken());
  if (!is_open || (held.needed.off_sale && !t.allowed.off_sale) || (held.needed.capacity && !t.allowed.capacity)) {
    auto why = is_open ? errc::seat_not_available : errc::event_closed;
    out.push_back(tell{holder, part_refused{t.hold, number_, why, {}}});
    return;
  }
  if (!t.takes_reserved &&
      takes_reserved_places(t.quantity, available(), state_.shares.untaken(), t.groups, at.now.wall)) {
    out.push_back(tell{holder, part_refused{t.hold, number_, errc::reserved_for_group, {}}});
    return;
  }
  if (t.is_trial) {
    out.push_back(tell{holder, std::move(held)});
    return;
  }
  bool counts_off_sale = held.needed.off_sale && at.now.level >= override_scope_level;
  auto off_sale = counts_off_sale ? std::min(t.quantity, untaken()) - places : 0;
  state_.held += t.quantity;
  bool fresh = state_.holds.add(t.hold, {t.user, t.quantity, t.deadline, t.pins ? at.index : 0});
  SLUICE_ASSERT(fresh, "a hold id was used twice");
  state_.shares.take_off_sale(t.hold, off_sale);
  state_.shares.take(t.hold, t.groups, t.quantity - off_sale, at.now.wall);
  new_holders_.push_back(t.user);
  record(t.hold, stock_move::held, t.quantity, out);
  if (t.pins)
    record(t.hold, stock_move::pinned, t.quantity, out);
  else
    deadlines_.add(t.deadline, t.hold);
  out.push_back(tell{holder, std::move(held)});
}

void area::on(const moment&, const extend_hold_part& t, effects&) {
  const auto* known = state_.holds.find(t.hold);
  if (known == nullptr || known->fence != 0)
    return;
  auto& h = *state_.holds.change(t.hold);
  deadlines_.remove(h.deadline, t.hold);
  h.deadline = t.deadline;
  deadlines_.add(t.deadline, t.hold);
  changed_ = true;
}

void area::on(const moment& at, const pin_hold& t, effects& out) {
  const auto* known = state_.holds.find(t.hold);
  SLUICE_ASSERT(known != nullptr && known->fence == 0, "a session pinned a hold the area lost");
  auto holder = entity_ref::of_session(event_, known->user);
  if (auto why = why_not_pin(state_.terms, t); why != errc::ok) {
    out.push_back(tell{holder, part_pinned{t.hold, number_, 0, why}});
    return;
  }
  if (state_.stopped || (!state_.sale_open && at.now.level < pay_after_close_level)) {
    out.push_back(
        tell{holder, part_pinned{t.hold, number_, 0, state_.stopped ? errc::sale_stopped : errc::event_closed}});
    return;
  }
  auto& h = *state_.holds.change(t.hold);
  deadlines_.remove(h.deadline, t.hold);
  h.fence = at.index;
  record(t.hold, stock_move::pinned, h.quantity, out);
  out.push_back(tell{holder, part_pinned{t.hold, number_, at.index, errc::ok}});
}

void area::on(const moment&, const unpin_hold& t, effects& out) {
  if (state_.holds.find(t.hold) == nullptr) { // it was confirmed
    SLUICE_ASSERT(t.quantity <= state_.confirmed, "more places came back than were sold");
    state_.confirmed -= t.quantity;
    state_.held += t.quantity;
    state_.holds.add(t.hold, {t.user, t.quantity, {}, t.fence});
  }
  auto& h = *state_.holds.change(t.hold);
  SLUICE_ASSERT(t.fence != 0 && h.fence == t.fence, "only its session ends a pin");
  h.fence = 0;
  h.deadline = t.deadline;
  deadlines_.add(h.deadline, t.hold);
  record(t.hold, stock_move::unpinned, h.quantity, out);
}

void area::on(const moment&, const release_hold_part& t, effects& out) {
  state_.shares.give_back(t.hold, release(t.hold, t.fence, out));
}

std::uint32_t area::release(const hold_id& hold, log_index fence, effects& out) {
  const auto* known = state_.holds.find(hold);
  if (known == nullptr || known->fence != fence)
    return 0;
  auto h = state_.holds.take(hold);
  if (h.fence == 0)
    deadlines_.remove(h.deadline, hold);
  state_.held -= h.quantity;
  record(hold, stock_move::released, h.quantity, out);
  return h.quantity;
}

void area::on(const moment&, const confirm_hold_part& t, effects& out) {
  const auto* known = state_.holds.find(t.hold);
  SLUICE_ASSERT(known != nullptr && t.fence != 0 && known->fence == t.fence, "confirming a pinned hold cannot fail");
  auto quantity = state_.holds.take(t.hold).quantity;
  state_.held -= quantity;
  state_.confirmed += quantity;
  record(t.hold, stock_move::confirmed, quantity, out);
}

void area::on(const moment&, const give_back& t, effects& out) {
  return_places(t.hold, t.quantity, out);
  state_.shares.give_back(t.hold, t.quantity);
}

void area::return_places(const hold_id& hold, std::uint32_t quantity, effects& out) {
  SLUICE_ASSERT(quantity <= state_.confirmed, "more places came back than were sold");
  state_.confirmed -= quantity;
  record(hold, stock_move::returned, quantity, out);
}

void area::on(const moment&, const book_lost_sale& t, effects& out) {
  auto quantity = std::min(t.quantity, available());
  state_.confirmed += quantity;
  record(t.hold, stock_move::held, quantity, out);
  record(t.hold, stock_move::confirmed, quantity, out);
}

void area::on(const moment& at, const hold_lost_sale& t, effects& out) {
  auto holder = entity_ref::of_session(event_, t.user);
  bool may_book = state_.stopped && !is_asked_;
  if (!may_book || t.quantity > available() || state_.holds.find(t.hold) != nullptr) {
    auto why = may_book ? errc::seat_not_available : errc::action_not_allowed;
    out.push_back(tell{holder, part_refused{t.hold, number_, why, {}}});
    return;
  }
  state_.held += t.quantity;
  state_.holds.add(t.hold, {t.user, t.quantity, {}, at.index});
  record(t.hold, stock_move::held, t.quantity, out);
  record(t.hold, stock_move::pinned, t.quantity, out);
  out.push_back(
      tell{holder, part_held{t.hold, number_, {}, t.quantity, state_.category, state_.price, state_.terms.currency}});
}

void area::record(const hold_id& hold, stock_move move, std::uint32_t quantity, effects& out) {
  changed_ = stock_changed_ = true;
  out.push_back(fact{stock_moved{number_, hold, move, {}, quantity}});
}

std::uint32_t area::untaken() const {
  return state_.target - std::min(state_.target, state_.held + state_.confirmed);
}

std::uint32_t area::available() const {
  return untaken() - std::min(untaken(), state_.off_sale - state_.shares.off_sale_taken());
}

} // namespace sluice::domain
