#include "sim/checkers/check_stock.hpp"

#include "sim/sales/items.hpp"

#include "base/core/text/text_id.hpp"
#include "sim/sales/naive_rules.hpp"

#include <algorithm>
#include <limits>
#include <utility>

namespace sluice::simulation {

using domain::stock_move;

void stock_checker::fail(const entry_stamp& at, event_number event, const std::string& what) {
  run_.fail("stock", "event " + std::to_string(event.value) + ", " + to_string(at) + ": " + what);
}

void stock_checker::on(const entry_stamp& at, event_number event, const domain::stock_defined& f) {
  auto& b = events_[event].blocks[f.block];
  if (f.capacity > b.capacity && lines_.defined_at(event) != at.index && b.overbooked_at != at.index)
    fail(at, event, "block " + std::to_string(f.block.value) + " grew, but nobody defined it anew");
  b.defined_at = at.index;
  b.capacity = f.capacity;
  b.blocked = f.blocked;
  changes_[event].blocks.insert(f.block);
  if (lines_.definition(event) == nullptr)
    fail(at, event, "stock at an event nobody defined");
}

void stock_checker::on(const entry_stamp& at, event_number event, const domain::sale_checked& f) {
  bool may_book = f.mismatch.find('-') == std::string::npos; // the reconciler's ids only make an audit entry
  if (f.what == "repaired" && may_book && !lost_sales_.insert(f.mismatch).second)
    return fail(at, event, "a lost sale was booked twice");
  if (f.what != "mismatch" && f.what != "agreed")
    return;
  if (!events_[event].stopped.empty())
    events_[event].was_stopped_at = at.index;
  events_[event].stopped = {f.stopped.begin(), f.stopped.end()};
  events_[event].stopped_at = at.index;
}

void stock_checker::on(const entry_stamp& at, event_number event, const domain::stock_moved& f) {
  if (!lost_sales_.empty() && lost_sales_.contains(to_text(f.hold)))
    return book_lost_sale(at, event, f);
  const auto* asked = asked_.hold(f.hold);
  bool is_restore = asked != nullptr && asked->is_restore;
  bool sells = f.move == stock_move::held || f.move == stock_move::pinned;
  if (const auto& known = events_[event]; known.stopped.contains(f.block) || known.stopped_at == at.index) {
    if (f.move == stock_move::released && asked_.payments_for(f.hold) > failed_payments(f.hold))
      may_end(f.hold); // the stopped block refuses the buyer's next payment
    bool is_forced = asked != nullptr &&
                     (asked->booking ? asked->booking->is_after_restore : asked->is_by_staff() || asked->is_by_shop());
    if (known.stopped_at < at.index && sells && !is_restore && !is_forced)
      return fail(at, event, "block " + std::to_string(f.block.value) + " sells although it is stopped");
  } else if (sells && is_restore) {
    return fail(at, event, "a payment is restored in block " + std::to_string(f.block.value) + ", which is on sale");
  }
  if (lines_.definition(event) == nullptr)
    return fail(at, event, "stock moves at an event nobody defined");
  auto& s = events_[event];
  changes_[event].blocks.insert(f.block);
  changes_[event].holds.insert(f.hold);
  switch (f.move) {
  case stock_move::held:
    return take(at, event, s, f);
  case stock_move::released:
  case stock_move::lapsed:
  case stock_move::returned:
    return give(at, event, s, f);
  case stock_move::pinned:
  case stock_move::confirmed:
  case stock_move::unpinned:
    return advance(at, event, s, f);
  }
}

void stock_checker::on(const entry_stamp&, event_number event, const domain::items_held& f) {
  auto own = f.takes_over ? domain::net_parts(f.parts, f.replaces) : f.parts;
  itemized_[f.hold] = domain::in_all_blocks(own, f.parts);
  takeovers_.erase(f.hold);
  if (own != f.parts)
    takeovers_[f.hold] = {std::nullopt, f.hold, f.user, {}, domain::net_parts(f.parts, own), f.parts};
  changes_[event].holds.insert(f.hold);
  run_.counts[deed::booked_late] += f.purpose == domain::hold_purpose::booking && !asked_.hold(f.hold)->booking ? 1 : 0;
  auto replaced = items_in(f.replaces).size();
  if (asked_.hold(f.hold)->ignores_limits() || admissions_in(event, f.parts) <= admissions_in(event, f.replaces))
    changes_[event].got_bookings.insert(f.user);
  changes_[event].replaced[f.user] += replaced + items_in(own).size() - items_in(f.parts).size();
}

std::optional<domain::items_exchanged> stock_checker::take_over(const reservation_id& booking, const hold_id& hold) {
  auto found = takeovers_.extract(hold);
  if (!found)
    return std::nullopt;
  ++run_.counts[deed::taken_over];
  itemized_[found.key()] = domain::wanted_of(found.mapped().parts);
  found.mapped().reservation = booking;
  return std::move(found.mapped());
}

void stock_checker::on(const entry_stamp&, event_number event, const domain::items_exchanged& f) {
  itemized_[f.hold] = domain::wanted_of(f.parts);
  changes_[event].holds.insert(f.hold);
  if (admissions_in(event, f.took) > admissions_in(event, f.gave))
    changes_[event].grown.insert(f.hold);
  if (asked_.hold(f.hold)->ignores_limits() || f.overrides.which.limits)
    changes_[event].got_bookings.insert(f.user);
}

void stock_checker::on(const entry_stamp& at, event_number event, const part_replaced& f) {
  auto& s = events_[event];
  auto& b = s.blocks[f.block];
  auto& parts = s.holds[f.hold];
  auto stage = f.is_booked ? hold_stage::confirmed : hold_stage::held;
  auto had = parts.contains(f.block) ? parts.extract(f.block).mapped() : part{stage, {}, 0};
  if (had.stage != stage || had.quantity != f.before.quantity || !std::ranges::equal(had.seats, f.before.seats))
    return fail(at, event, "hold " + to_text(f.hold) + " exchanges what it does not have");
  for (auto seat : f.before.seats) {
    b.owners.erase(seat);
    b.given_back[seat] = at.index;
  }
  for (auto seat : f.after.seats)
    if (!b.owners.emplace(seat, f.hold).second)
      return fail(at, event, "an exchange takes seat " + std::to_string(seat) + " from its owner");
  auto more = std::int64_t{f.after.count()} - f.before.count();
  (f.is_booked ? b.confirmed : b.held) += more;
  s.in_areas += std::int64_t{f.after.quantity} - f.before.quantity;
  taken_[{event, owner_of(f.hold)}] += more;
  if (f.after.count() > 0)
    parts[f.block] = {stage, {f.after.seats.begin(), f.after.seats.end()}, f.after.quantity};
  if (parts.empty()) // until another block has its new items
    s.holds.erase(f.hold);
  changes_[event].blocks.insert(f.block);
}

void stock_checker::on(const entry_stamp& at, event_number event, const domain::ticket_ended& f) {
  if (f.state == domain::ticket_state::expired && at.level >= domain::lasting_hold_level)
    expired_visits_.emplace(event, f.ticket);
}

void stock_checker::offered(const hold_id& hold, log_time deadline) {
  promises_[hold] = deadline;
  begun_.at(hold).lasts = (deadline - held_at_.at(hold)).count() * ms;
}

void stock_checker::book_lost_sale(const entry_stamp& at, event_number event, const domain::stock_moved& f) {
  if (f.move != stock_move::confirmed)
    return;
  auto& b = events_[event].blocks[f.block];
  for (auto seat : f.seats)
    if (!b.owners.emplace(seat, f.hold).second)
      return fail(at, event, "a lost sale was booked on seat " + std::to_string(seat) + ", which somebody has");
  b.confirmed += f.quantity + static_cast<std::uint32_t>(f.seats.size());
  events_[event].in_areas += f.quantity;
  changes_[event].blocks.insert(f.block);
}

void stock_checker::take(const entry_stamp& at, event_number event, stock& s, const domain::stock_moved& f) {
  const auto* asked = asked_.hold(f.hold);
  if (asked == nullptr || asked->event != event)
    return fail(at, event, "hold " + to_text(f.hold) + " was made, but nobody asked for it");
  if (!asked->is_restore && !asked->is_by_staff() && !(asked->is_by_shop() && has_stopped_blocks(event)))
    check_sale(at, event);
  if (!s.holds.contains(f.hold)) {
    auto& c = changes_[event];
    bool was_refused = undone_.contains(f.hold) || (c.begun.contains(f.hold) && c.released.contains(f.hold));
    if (!asked->late_items.empty())
      promises_.erase(f.hold);
    if (!held_at_.insert_or_assign(f.hold, at.log).second && !was_refused && asked->late_items.empty())
      return fail(at, event, "hold " + to_text(f.hold) + " was made twice");
    c.begun.insert(f.hold);
    begun_[f.hold] = {run_.time.now(), cluster_.outage_of(at.partition),
                      lines_.definition(event)->hold_ttl_seconds * second};
  }
  auto& b = s.blocks[f.block];
  part p;
  p.quantity = f.quantity;
  for (auto seat : f.seats) {
    auto [owner, is_free] = b.owners.emplace(seat, f.hold);
    if (!is_free)
      return fail(at, event,
                  "seat " + std::to_string(seat) + " of block " + std::to_string(f.block.value) + " has two owners");
    p.seats.insert(seat);
    changes_[event].seats.emplace(f.block, seat);
  }
  b.held += p.count();
  s.in_areas += p.quantity;
  if (asked->overrides.capacity) {
    b.overbooked_at = at.index;
    s.overbooked += p.quantity;
  }
  check_areas(at, event, s);
  taken_[{event, asked->user}] += p.count();
  if (!s.holds[f.hold].emplace(f.block, std::move(p)).second)
    fail(at, event, "a hold took from one block twice");
}

/// By the definitions alone, whatever the areas say they have.
void stock_checker::check_areas(const entry_stamp& at, event_number event, const stock& s) {
  if (!chairs_.named_from_the_start(event) || lines_.was_forced(event))
    return;
  std::uint64_t most = 0;
  for (const auto* d : lines_.in_force(event, at.index)) {
    std::uint64_t places = 0;
    for (const auto& area : d->areas)
      places += area.capacity;
    most = std::max(most, places);
  }
  if (s.in_areas > most + s.overbooked)
    fail(at, event,
         std::to_string(s.in_areas) + " places are taken in areas of " + std::to_string(most) + " by the definition");
}

void stock_checker::give(const entry_stamp& at, event_number event, stock& s, const domain::stock_moved& f) {
  auto hold = s.holds.find(f.hold);
  if (hold == s.holds.end() || !hold->second.contains(f.block))
    return fail(at, event, "hold " + to_text(f.hold) + " gave back what it has not");
  auto& p = hold->second.at(f.block);
  const part given{p.stage, {f.seats.begin(), f.seats.end()}, f.quantity};
  bool is_whole = p.seats == given.seats && p.quantity == given.quantity;
  bool is_part = std::includes(p.seats.begin(), p.seats.end(), given.seats.begin(), given.seats.end()) &&
                 given.quantity <= p.quantity && given.count() > 0;
  if (!is_whole && !(is_part && f.move == stock_move::returned))
    return fail(at, event, "a hold gave back other seats than it has");
  if ((f.move == stock_move::returned) != (p.stage == hold_stage::confirmed))
    return fail(at, event, "stock was returned that was not confirmed, or released although it was");
  if (f.move == stock_move::lapsed) {
    if (p.stage != hold_stage::held)
      return fail(at, event, "hold " + to_text(f.hold) + " lapsed while it was paid for");
    auto promise = promises_.find(f.hold);
    if (promise != promises_.end() && at.log < promise->second)
      return fail(at, event,
                  "hold " + to_text(f.hold) + " lapsed " + std::to_string((promise->second - at.log).count()) +
                      " ms before the promised time");
    if (promise != promises_.end() && knows_deadline(f.hold) && promise->second + line_patience(run_, event) < at.log)
      return fail(at, event,
                  "hold " + to_text(f.hold) + " lapsed " + std::to_string((at.log - promise->second).count()) +
                      " ms late");
    changes_[event].lapsed.insert(f.hold);
  } else if (f.move == stock_move::released) {
    if (p.stage == hold_stage::held)
      changes_[event].released.insert(f.hold);
    else if (!changes_[event].ended_payments.contains(f.hold) && !changes_[event].pinned.contains(f.hold))
      return fail(at, event, "hold " + to_text(f.hold) + " was released while it was paid for");
  }
  auto& b = s.blocks[f.block];
  for (auto seat : given.seats) {
    p.seats.erase(seat);
    b.owners.erase(seat);
    if (f.move != stock_move::lapsed)
      b.given_back[seat] = at.index;
  }
  (p.stage == hold_stage::confirmed ? b.confirmed : b.held) -= given.count();
  s.in_areas -= given.quantity;
  p.quantity -= given.quantity;
  taken_[{event, owner_of(f.hold)}] -= given.count();
  if (is_whole)
    hold->second.erase(f.block);
  if (hold->second.empty())
    s.holds.erase(hold);
}

void stock_checker::advance(const entry_stamp& at, event_number event, stock& s, const domain::stock_moved& f) {
  auto hold = s.holds.find(f.hold);
  if (hold == s.holds.end() || !hold->second.contains(f.block))
    return fail(at, event, "hold " + to_text(f.hold) + " was pinned or confirmed, but does not exist");
  auto& p = hold->second.at(f.block);
  if (p.seats != std::set<seat_index>(f.seats.begin(), f.seats.end()) || p.quantity != f.quantity)
    return fail(at, event, "a hold was pinned or confirmed with other seats than it has");
  if (f.move == stock_move::pinned) { // also when the sale has closed: whoever holds seats can pay until the hold's end
    auto promise = promises_.find(f.hold);
    if (promise != promises_.end() && knows_deadline(f.hold) && promise->second <= at.log)
      return fail(at, event, "hold " + to_text(f.hold) + " was pinned after its time");
    if (p.stage != hold_stage::held)
      return fail(at, event, "a hold was pinned twice");
    p.stage = hold_stage::pinned;
    changes_[event].pinned.insert(f.hold);
    return;
  }
  if (f.move == stock_move::unpinned) {
    if (p.stage == hold_stage::held || !changes_[event].ended_payments.contains(f.hold))
      return fail(at, event, "a hold was unpinned, but no payment of it failed");
    if (p.stage == hold_stage::confirmed) {
      s.blocks[f.block].confirmed -= p.count();
      s.blocks[f.block].held += p.count();
    }
    p.stage = hold_stage::held;
    return;
  }
  if (p.stage != hold_stage::pinned)
    return fail(at, event, "a hold was confirmed without a pin");
  p.stage = hold_stage::confirmed;
  auto& b = s.blocks[f.block];
  b.held -= p.count();
  b.confirmed += p.count();
}

const std::string& stock_checker::owner_of(const hold_id& hold) const {
  auto other = assigned_.find(hold);
  return other == assigned_.end() ? asked_.hold(hold)->user : other->second;
}

void stock_checker::assigned(event_number event, const hold_id& hold, const std::string& user) {
  if (auto found = events_[event].holds.find(hold); found != events_[event].holds.end())
    for (const auto& [number, p] : found->second) {
      taken_[{event, owner_of(hold)}] -= p.count();
      taken_[{event, user}] += p.count();
    }
  assigned_[hold] = user;
  changes_[event].got_bookings.insert(user);
}

std::uint32_t stock_checker::limit_for(const entry_stamp& at, event_number event, const std::string& user) const {
  // Where blocks do not know the event's limit from the beginning, that of the visit counts until they do.
  auto limit = chairs_.named_from_the_start(event) ? 0 : lines_.limit_of(event, user);
  for (const auto* d : lines_.in_force(event, at.index))
    limit = std::max(limit, d->limit_per_user);
  return limit * lines_.people_with(event, user);
}

std::uint64_t stock_checker::counted_for(event_number event, const std::string& user) {
  auto count = taken_[{event, user}];
  const auto& s = events_[event];
  for (const auto& [hold, parts] : s.holds)
    for (const auto& [number, p] : parts)
      if ((s.cancelled.contains(number) || is_extra(event, number)) && owner_of(hold) == user)
        count -= p.count();
  return count;
}

bool stock_checker::has_reason_to_end(const hold_id& hold) const {
  auto known = itemized_.find(hold);
  return withdrawn_.contains(hold) ||
         std::ranges::any_of(known == itemized_.end() ? asked_.hold(hold)->parts : known->second,
                             [&](const auto& p) { return was_cancelled(hold.event(), p.block); });
}

bool stock_checker::may_cost(const hold_id& hold, const std::string& currency) const {
  auto known = currencies_.find(hold);
  return known == currencies_.end() || known->second.contains(currency);
}

void stock_checker::check_sale(const entry_stamp& at, event_number event) {
  // Closing and holding may meet in one entry: then their order there decides, which facts do not tell.
  bool has_several_edits = lines_.in_force(event, at.index).size() > 2; // one between may have opened the sale
  if (!has_several_edits && !lines_.sale_open(event, at.wall, true) && !lines_.sale_open(event, at.wall, false))
    fail(at, event, "seats were held or pinned outside the sale window");
}

bool stock_checker::must_keep(const entry_stamp& at, const hold_id& hold) const {
  const auto* asked = asked_.hold(hold);
  auto promise = promises_.find(hold);
  bool is_old = run_.settings.level_4_from > 0; // it may have been pinned when failed payments lost their seats
  if (is_old || promise == promises_.end() || !knows_deadline(hold) || promise->second <= at.log)
    return false;
  if (lines_.cancelled_at(asked->event) || has_reason_to_end(hold))
    return false;
  if (asked->purpose == domain::hold_purpose::offer)
    return !asked_.released(hold, asked->user);
  auto ticket = lines_.ticket_of(asked->event, asked->user);
  const auto* visit = ticket ? lines_.find(asked->event, *ticket) : nullptr;
  return visit != nullptr && visit->state == domain::ticket_state::active &&
         !lines_.visit_changed(asked->event, asked->user, at.index) && !asked_.released(hold, asked->user);
}

bool stock_checker::knows_deadline(const hold_id& hold) const {
  auto answered = extensions_answered_.find(hold);
  return !prolonged_.contains(hold) &&
         asked_.extensions(hold) == (answered == extensions_answered_.end() ? 0 : answered->second.size());
}

void stock_checker::check_release(const entry_stamp& at, event_number event, const changes& c, const hold_id& hold) {
  const auto* asked = asked_.hold(hold);
  if (c.begun.contains(hold) || c.lapsed.contains(hold) || asked_.released(hold, asked->user))
    return; // a block refused or lapsed, or its owner wished it
  auto known = itemized_.find(hold);
  auto is_its_lost_payment = [&](const hold_id& other) {
    const auto* payment = asked_.hold(other);
    return payment->is_restore && other.queue_entry() == hold.queue_entry() &&
           domain::have_same_items(payment->parts, known == itemized_.end() ? asked->parts : known->second);
  };
  if (std::ranges::any_of(c.begun, is_its_lost_payment))
    may_end(hold); // the buyer has the same items as a booking now
  bool needs_visit = asked->purpose != domain::hold_purpose::offer;
  if (expired_visits_.contains({event, hold.queue_entry()}))
    needs_visit = !promises_.contains(hold) || promises_.at(hold) <= at.log;
  if ((needs_visit && lines_.visit_changed(event, asked->user, at.index)) || lines_.cancelled_at(event) ||
      has_reason_to_end(hold))
    return;
  fail(at, event, "hold " + to_text(hold) + " was released without a reason");
}

void stock_checker::check_patience(const entry_stamp& at, event_number event, const hold_id& hold) {
  constexpr micros slack = 8 * second; // slow disks, lost messages, elections, a clock that runs slow
  const auto& b = begun_.at(hold);
  auto lived = run_.time.now() - b.at;
  if (!cluster_.ever_moved(event) && asked_.extensions(hold) == 0 && !prolonged_.contains(hold) &&
      lived > b.lasts + cluster_.outage_of(at.partition) - b.outage + slack)
    fail(at, event,
         "hold " + to_text(hold) + " lapsed " + std::to_string((lived - b.lasts) / ms) +
             " ms after its time, outages meanwhile took " +
             std::to_string((cluster_.outage_of(at.partition) - b.outage) / ms) + " ms");
}

void stock_checker::check_whole(const entry_stamp& at, event_number event, const hold_id& hold,
                                const std::map<block_number, part>& parts) {
  auto known = itemized_.find(hold);
  const auto& wanted = known == itemized_.end() ? asked_.hold(hold)->parts : known->second;
  auto stage = parts.begin()->second.stage;
  auto is_there = [&](const domain::wanted_part& w) {
    auto p = parts.find(w.block);
    return p != parts.end() && p->second.stage == stage && p->second.quantity == w.quantity &&
           p->second.seats == std::set<seat_index>(w.seats.begin(), w.seats.end());
  };
  if (wanted.size() != parts.size() || !std::all_of(wanted.begin(), wanted.end(), is_there))
    fail(at, event, "hold " + to_text(hold) + " is neither whole nor gone, or not what was asked for");
}

void stock_checker::end_entry(const entry_stamp& at, event_number event) {
  auto& s = events_[event];
  auto c = std::exchange(changes_[event], {});
  for (const auto& hold : c.holds) {
    auto found = s.holds.find(hold);
    if (found == s.holds.end())
      continue;
    const auto* asked = asked_.hold(hold);
    if (!c.refunded.contains(hold)) // money_checker compares what a refund has left
      check_whole(at, event, hold, found->second);
    const auto& user = owner_of(hold);
    bool is_limited =
        (c.grown.contains(hold) || (c.begun.contains(hold) && !asked->is_restore)) && !c.got_bookings.contains(user);
    if (at.level >= queue_rules_level && lines_.led_party(event, user))
      is_limited = false; // some of these seats count for other people: see limit_checker
    auto is_parking = [&](const auto& p) { return is_extra(event, p.block); };
    if (!c.grown.contains(hold) && !asked->best && std::ranges::all_of(asked->parts, is_parking) &&
        !asked->parts.empty())
      is_limited = false;
    if (is_limited && counted_for(event, user) > limit_for(at, event, user) + c.replaced[user])
      return fail(at, event,
                  user + " has " + std::to_string(counted_for(event, user)) + " seats, the limit is " +
                      std::to_string(limit_for(at, event, user)));
    if (c.begun.contains(hold)) {
      if (chairs_.named_from_the_start(event))
        for (const auto* d : lines_.in_force(event, at.index))
          currencies_[hold].insert(d->currency);
      ++run_.counts[deed::held];
      if (asked->parts.size() > 1)
        ++run_.counts[deed::held_across];
      for (const auto& part : asked->parts)
        if (part.area)
          ++run_.counts[deed::held_places];
    }
  }
  for (const auto& hold : c.begun)
    if (!s.holds.contains(hold))
      undone_.insert(hold);
  for (const auto& hold : c.released) {
    check_release(at, event, c, hold);
    if (!c.begun.contains(hold) && !s.holds.contains(hold) && asked_.released(hold, asked_.hold(hold)->user))
      ++run_.counts[deed::released];
  }
  run_.counts[deed::lapsed] += c.lapsed.size();
  for (const auto& hold : c.lapsed)
    check_patience(at, event, hold);
  for (auto [number, seat] : c.seats)
    if (auto capacity = s.blocks[number].capacity; seat >= capacity)
      return fail(at, event, "seat " + std::to_string(seat) + " of a block of " + std::to_string(capacity));
  for (auto number : c.blocks) {
    const auto& b = s.blocks[number];
    if (!b.owners.empty() && b.owners.rbegin()->first >= b.capacity)
      return fail(at, event, "block " + std::to_string(number.value) + " has lost a seat that has an owner");
    if (b.held + b.confirmed + b.blocked > b.capacity)
      return fail(at, event,
                  "block " + std::to_string(number.value) + " does not add up: " + std::to_string(b.held) + " held, " +
                      std::to_string(b.confirmed) + " confirmed, " + std::to_string(b.blocked) + " blocked of " +
                      std::to_string(b.capacity));
  }
  // Whoever's time is over loses before anybody else is served.
  for (const auto& [hold, parts] : s.holds) {
    auto promise = promises_.find(hold);
    if (promise == promises_.end() || promise->second > at.log || !knows_deadline(hold))
      continue;
    for (const auto& [number, p] : parts)
      if (p.stage == hold_stage::held && c.blocks.contains(number))
        return fail(at, event,
                    "hold " + to_text(hold) + " should have lapsed before block " + std::to_string(number.value) +
                        " was touched");
  }
}

void stock_checker::compare(const entry_stamp& at, const domain::block_update& update) {
  auto event = events_.find(update.event);
  if (event == events_.end() || lines_.removed(update.event))
    return;
  auto found = event->second.blocks.find(update.block);
  if (found == event->second.blocks.end())
    return;
  const auto& b = found->second;
  const auto& c = update.counts;
  for (const auto& [seat, status] : update.seats) {
    auto owner = b.owners.find(seat);
    bool is_taken = status != domain::seat_status::available && status != domain::seat_status::blocked;
    if (is_taken != (owner != b.owners.end()))
      return fail(at, update.event,
                  "seat " + std::to_string(seat) + " of block " + std::to_string(update.block.value) + " shows as " +
                      std::string{word_of(status)});
  }
  auto available = b.capacity - b.blocked - b.held - b.confirmed;
  if (c.available != available || c.held != b.held || c.confirmed != b.confirmed || c.blocked != b.blocked)
    fail(at, update.event,
         "block " + std::to_string(update.block.value) + " is published as " + std::to_string(c.available) + "+" +
             std::to_string(c.held) + "+" + std::to_string(c.confirmed) + "+" + std::to_string(c.blocked) +
             ", counted are " + std::to_string(available) + "+" + std::to_string(b.held) + "+" +
             std::to_string(b.confirmed) + "+" + std::to_string(b.blocked));
}

void stock_checker::refused_for(const entry_stamp& at, event_number event,
                                const std::vector<std::pair<block_number, seat_index>>& seats) {
  auto s = events_.find(event);
  if (s == events_.end())
    return;
  auto files = lines_.in_force(event, at.index);
  for (const auto& [number, seat] : seats) {
    const auto& b = s->second.blocks[number];
    auto back = b.given_back.find(seat);
    bool was_taken = b.owners.contains(seat) || (back != b.given_back.end() && back->second == at.index);
    bool may_be_blocked = b.blocked > 0 || b.defined_at == at.index; // facts count these, they do not name them
    // The feed shows nothing of a seat that one file blocks, and a later one of the same entry frees.
    for (std::size_t i = 2; i < files.size(); ++i)
      may_be_blocked = may_be_blocked || (chairs_.is_blocked_by(*files[i], event, number, seat) &&
                                          !chairs_.is_blocked_by(*files[i - 1], event, number, seat));
    if (!was_taken && !may_be_blocked)
      return fail(at, event,
                  "seat " + std::to_string(seat) + " of block " + std::to_string(number.value) +
                      " was refused as taken, but is free");
    ++run_.counts[deed::contended];
  }
}

std::optional<hold_stage> stock_checker::stage_of(const hold_id& hold) const {
  auto event = events_.find(hold.event());
  if (event == events_.end())
    return std::nullopt;
  auto found = event->second.holds.find(hold);
  if (found == event->second.holds.end())
    return std::nullopt;
  return found->second.begin()->second.stage;
}

bool stock_checker::has_exactly(const hold_id& hold, const std::vector<domain::priced_part>& parts) const {
  const auto& has = events_.at(hold.event()).holds.at(hold);
  return has.size() == parts.size() && std::all_of(parts.begin(), parts.end(), [&has](const auto& wanted) {
           std::set<seat_index> seats;
           for (const auto& seat : wanted.seats)
             seats.insert(seat.seat);
           auto p = has.find(wanted.block);
           return p != has.end() && p->second.seats == seats && p->second.quantity == wanted.quantity;
         });
}

bool stock_checker::sold_out(event_number event, std::uint64_t reserved, std::uint64_t offered) const {
  auto s = events_.find(event);
  if (s == events_.end())
    return false;
  std::uint64_t held = 0;
  for (const auto& [number, b] : s->second.blocks)
    held += is_extra(event, number) || room_left(event, number, false) == 0 ? 0 : b.held;
  return available(event) <= reserved && held + available(event) <= offered + reserved;
}

const stock_checker::block* stock_checker::find(event_number event, block_number number) const {
  auto s = events_.find(event);
  return s == events_.end() || !s->second.blocks.contains(number) ? nullptr : &s->second.blocks.at(number);
}

std::uint32_t stock_checker::available(event_number event, block_number number) const {
  const auto* b = find(event, number);
  return b == nullptr ? 0 : b->capacity - std::min(b->capacity, b->confirmed + b->blocked + b->held);
}

bool stock_checker::is_taken(event_number event, block_number number, seat_index seat) const {
  const auto* b = find(event, number);
  return b != nullptr && b->owners.contains(seat);
}

bool stock_checker::is_stopped(event_number event, block_number number) const {
  return events_.contains(event) && events_.at(event).stopped.contains(number);
}

bool stock_checker::has_stopped_blocks(event_number event) const {
  return events_.contains(event) && !events_.at(event).stopped.empty();
}

bool stock_checker::had_stopped_blocks(event_number event, log_index in_entry) const {
  return has_stopped_blocks(event) || (events_.contains(event) && events_.at(event).was_stopped_at == in_entry);
}

bool stock_checker::was_cancelled(event_number event, block_number number) const {
  return events_.contains(event) && events_.at(event).cancelled.contains(number);
}

bool stock_checker::has_holds_in(event_number event, block_number number) const {
  return events_.contains(event) && std::ranges::any_of(events_.at(event).holds, [number](const auto& known) {
           return known.second.contains(number);
         });
}

std::uint64_t stock_checker::available(event_number event) const {
  std::uint64_t free = 0;
  std::uint64_t in_room = 0;
  if (!events_.contains(event))
    return 0;
  for (const auto& [number, b] : events_.at(event).blocks)
    if (std::uint64_t room = room_left(event, number); room != std::numeric_limits<std::uint32_t>::max())
      in_room = std::min(in_room + available(event, number), room);
    else if (!is_extra(event, number))
      free += available(event, number);
  return free + in_room;
}

std::uint32_t stock_checker::room_left(event_number event, block_number number, bool with_holds) const {
  const auto* d = lines_.definition(event);
  const auto* room = d != nullptr ? with_id(d->groups, "room") : nullptr;
  const auto* names = room != nullptr ? placed(event) : nullptr;
  auto is_in_room = [&](block_number other) {
    const auto* area = naive_rules{*d, *names}.area_of({other, true});
    return area != nullptr && !area->cancelled && std::ranges::count(area->groups, room->id) > 0;
  };
  if (names == nullptr || !events_.contains(event) || !is_in_room(number))
    return std::numeric_limits<std::uint32_t>::max();
  auto left = room->capacity.value();
  for (const auto& [other, b] : events_.at(event).blocks)
    left -= is_in_room(other) ? std::min(left, (with_holds ? b.held : 0) + b.confirmed) : 0;
  return left;
}

std::uint32_t stock_checker::taken(event_number event, block_number number) const {
  const auto* b = find(event, number);
  return b == nullptr ? 0 : b->held + b->confirmed;
}

std::uint32_t stock_checker::admissions_in(event_number event, const std::vector<domain::priced_part>& parts) const {
  return static_cast<std::uint32_t>(
      std::ranges::count_if(items_in(parts), [&](const item& i) { return !is_extra(event, i.block); }));
}

bool stock_checker::is_extra(event_number event, block_number number) const {
  const auto* names = placed(event);
  if (names == nullptr || !number || number.value > names->blocks.size())
    return false;
  const auto& block = names->blocks[number.value - 1];
  const auto* area = block.retired ? nullptr : with_id(names->definition.areas, block.id);
  return area != nullptr && area->id == parking_area && !area->groups.empty();
}

std::uint64_t stock_checker::extras_sold(event_number event) const {
  std::uint64_t sold = 0;
  if (auto s = events_.find(event); s != events_.end())
    for (const auto& [number, b] : s->second.blocks)
      sold += is_extra(event, number) ? b.confirmed : 0;
  return sold;
}

bool stock_checker::has_any(event_number event, const std::string& user) const {
  auto s = events_.find(event);
  if (s == events_.end())
    return false;
  for (const auto& [hold, parts] : s->second.holds)
    if (owner_of(hold) == user)
      return true;
  return false;
}

void stock_checker::group_ended(event_number event) {
  events_.erase(event);
}

void stock_checker::at_the_end(event_number event) {
  auto s = events_.find(event);
  if (s == events_.end())
    return;
  for (const auto& [hold, parts] : s->second.holds)
    for (const auto& [number, p] : parts)
      if (p.stage != hold_stage::confirmed)
        run_.fail("liveness", "event " + std::to_string(event.value) + ": hold " + to_text(hold) + " is still " +
                                  (p.stage == hold_stage::held ? "held" : "pinned") + " at the end");
}

} // namespace sluice::simulation
