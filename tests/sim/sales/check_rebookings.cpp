#include "sim/sales/check_rebookings.hpp"

#include "base/core/text/text_id.hpp"

#include <algorithm>

namespace sluice::simulation {

using domain::rebooking_state;

namespace {

/// Whether a cancellation of its area or event has taken the booking's items in this block.
bool has_lost(const booking& b, block_number block) {
  return std::ranges::any_of(b.refunds, [block](const domain::refund_record& refund) {
    return refund.source == domain::refund_source::event &&
           std::ranges::count(refund.parts, block, &domain::priced_part::block) > 0;
  });
}

} // namespace

void rebooking_checker::fail(const entry_stamp& at, event_number event, const reservation_id& id,
                             const std::string& what) {
  fail_at(run_, "rebookings", at, event, "the rebooking to " + to_text(id) + " " + what);
}

void rebooking_checker::on(const entry_stamp&, event_number, const domain::items_held& f) {
  const auto* asked = asked_.hold(f.hold);
  if (f.purpose == domain::hold_purpose::booking && asked != nullptr && asked->replaces && asked->replaces->by.empty())
    booked_late_.insert(f.hold);
  if (auto held = items_in(f.parts); f.takes_over)
    pinning_[f.hold] = beyond(held, beyond(held, items_in(f.replaces)));
}

void rebooking_checker::on(const entry_stamp& at, event_number event, const domain::reservation_moved& f) {
  const auto* asked = asked_.hold(f.hold);
  if (f.state != domain::reservation_state::confirmed || asked == nullptr || !asked->replaces ||
      booked_late_.contains(f.hold))
    return;
  auto has_cancelled_area = [&f](const naive_rules& rules) {
    return std::ranges::any_of(items_in(f.parts), [&rules](const item& i) {
      const auto* area = rules.area_of(i);
      return area != nullptr && area->cancelled;
    });
  };
  auto rules = model_.rules(at, event);
  bool loses_area = !rules.empty() && std::ranges::all_of(rules, has_cancelled_area);
  all_.try_emplace(f.reservation, saga{event, *asked->replaces, lines_.cancelled_at(event) || loses_area,
                                       asked->replaces->pin || pinning_.contains(f.hold)});
}

void rebooking_checker::on(const entry_stamp& at, event_number event, const domain::refund_moved& f) {
  follow_kept_items(at, f);
  follow_forwarding(at, event, f);
  if (!f.is_new || !f.refund.rebooked_to)
    return;
  const auto& id = *f.refund.rebooked_to;
  auto found = all_.find(id);
  if (found == all_.end())
    return fail(at, event, id, "returns the old items before the new ones are paid for");
  auto& s = found->second;
  auto returned = items_in(f.refund.parts);
  auto named = items_in(s.old.parts);
  std::erase_if(named, [&](const item& i) { return has_lost(*money_.find(f.reservation), i.block); });
  std::erase_if(returned, [&](const item& i) { return has_lost(*money_.find(f.reservation), i.block); });
  s.moved = f.refund.moved;
  if (s.moved != (s.old.moved ? money_.find(id)->amount : 0))
    return fail(at, event, id, "moves another amount than the new items cost");
  run_.counts[deed::value_moved] += s.moved > 0 ? 1 : 0;
  if (s.old.reservation != f.reservation || !remove_wanted(returned, named) || !returned.empty())
    return fail(at, event, id, "returns other items than it names");
  if (s.is_doomed)
    return fail(at, event, id, "returns the old items, although the new ones were cancelled");
  if (std::exchange(s.has_returned, true))
    return fail(at, event, id, "returns the old items twice");
  ++run_.counts[s.event == event ? deed::upgraded : deed::rebooked];
}

void rebooking_checker::on(const entry_stamp& at, event_number event, const domain::payment_noted& f) {
  auto found = all_.find(f.reservation);
  if (f.what == "received" && found != all_.end() && found->second.old.moved && found->second.moved != f.amount)
    return fail(at, event, f.reservation, "counts as paid, but the old booking still has the money");
  if (!f.replaces)
    return;
  if (found == all_.end() || found->second.old.reservation != *f.replaces)
    return fail(at, event, f.reservation, "ends, but never began");
  auto& s = found->second;
  s.state = f.what == "rebooked"           ? rebooking_state::done
            : f.what == "rebooking_failed" ? rebooking_state::failed
                                           : rebooking_state::resolved;
  if (f.by.empty() && !f.detail.empty() && s.is_pinned && !may_fail(s, f.detail))
    return fail(at, event, f.reservation, "fails with " + f.detail + ", although its items were pinned");
  auto is_gone = [&](const domain::wanted_part& part) { return has_lost(*money_.find(s.old.reservation), part.block); };
  if (s.state == rebooking_state::done && !s.has_returned &&
      (s.old.is_paid_out ||
       !(money_.find(s.old.reservation)->is_cancelled || std::ranges::all_of(s.old.parts, is_gone))))
    return fail(at, event, f.reservation, "is said to be done, but has neither returned nor refunded the old items");
  if (s.state == rebooking_state::failed && s.has_returned && f.detail != code_of(errc::timed_out))
    fail(at, event, f.reservation, "is said to have failed, but the old items are returned");
}

items rebooking_checker::possibly_pinned(event_number event, const std::string& user,
                                         const reservation_id& except) const {
  items all;
  for (const auto& [id, parts] : pinned_)
    if (const auto* b = money_.find(id); id != except && b != nullptr && b->event == event && b->user == user)
      all = merged(all, beyond(items_in(parts), beyond(items_in(parts), model_.items_of_booking(event, id))));
  return all;
}

bool rebooking_checker::may_fail(const saga& s, const std::string& failure) const {
  const auto& old = *money_.find(s.old.reservation);
  bool is_changed_at_provider =
      forbids_refunds(old.dispute) ||
      std::ranges::count(old.refunds, domain::refund_source::provider, &domain::refund_record::source) > 0;
  // Parking goes with its seat, pinned or not. `link_checker` judges that removal.
  bool has_lost_requirement = std::ranges::any_of(old.refunds, [&s](const domain::refund_record& refund) {
    return refund.is_dependant && std::ranges::find_first_of(refund.parts, s.old.parts, {}, &domain::priced_part::block,
                                                             &domain::wanted_part::block) != refund.parts.end();
  });
  return has_lost_requirement || failure == code_of(errc::event_closed) ||
         failure == code_of(errc::reservation_frozen) || failure == code_of(errc::timed_out) ||
         lines_.removed(s.old.event) || !money_.can_find_owner(s.old.reservation) ||
         asked_.cancelled_by_operator(s.old.reservation) || (!s.old.by.empty() && is_changed_at_provider) ||
         std::ranges::any_of(s.old.parts, [&](const auto& part) { return has_lost(old, part.block); });
}

void rebooking_checker::follow_kept_items(const entry_stamp& at, const domain::refund_moved& f) {
  if (!f.is_new || at.level < domain::group_rules_level ||
      !(f.refund.is_dependant || asked_.cancelled_by_operator(f.reservation)))
    return;
  for (const auto& [hold, kept] : pinning_)
    if (const auto* asked = asked_.hold(hold); asked != nullptr && asked->replaces &&
                                               asked->replaces->reservation == f.reservation &&
                                               beyond(kept, items_in(f.refund.parts)).size() < kept.size())
      stock_.may_end(hold);
}

void rebooking_checker::follow_forwarding(const entry_stamp& at, event_number event, const domain::refund_moved& f) {
  const auto& refund = f.refund;
  if (f.is_new && !refund.forwarded_from.empty()) {
    auto asked = forwarding_.find(refund.forwarded_from);
    if (asked == forwarding_.end() || asked->second.second != -refund.moved ||
        !forwarded_.insert(refund.forwarded_from).second)
      return fail_at(run_, "rebookings", at, event,
                     "refund " + refund.forwarded_from + " is paid twice, or was not asked for");
    ++run_.counts[deed::refund_forwarded];
  }
  auto id = domain::refund_id(f.reservation, refund);
  if (refund.is_forwarded && refund.is_unpaid())
    forwarding_[id] = {f.reservation, refund.amount};
  else if (forwarding_.erase(id) > 0 && refund.is_forwarded != forwarded_.contains(id) &&
           !lines_.removed(all_.at(f.reservation).old.event))
    fail(at, event, f.reservation, "is wrong about whether its original payment has paid refund " + id);
}

void rebooking_checker::answered(const entry_stamp& at, const entity_ref& to, const domain::check_in_ticket& m,
                                 const domain::scan_reply& r) {
  auto has_ticket = [&](const domain::wanted_part& part) {
    return part.block == m.ticket.block && (part.area || std::ranges::count(part.seats, m.ticket.seat) > 0);
  };
  auto [first, last] = pinned_.equal_range(m.reservation);
  if (r.why == errc::ticket_being_rebooked &&
      std::none_of(first, last, [&](const auto& pin) { return std::ranges::any_of(pin.second, has_ticket); }))
    fail_at(run_, "rebookings", at, to.event,
            "the door refuses a ticket of " + to_text(m.reservation) + " that nobody rebooks");
}

void rebooking_checker::compare(const entry_stamp& at, const domain::board_update& board) {
  auto failed = std::ranges::count_if(all_, [&board](const auto& known) {
    return known.second.event == board.event && known.second.state == rebooking_state::failed;
  });
  if (std::cmp_not_equal(board.rebookings_failed, failed))
    fail_at(run_, "rebookings", at, board.event, "the board counts other failed rebookings than the feed");
}

/// Without a pin, one whose old event is deleted fails by a timeout that is longer than a run.
void rebooking_checker::at_the_end(event_number event) {
  for (const auto& [id, s] : all_)
    if (s.event == event && s.state == rebooking_state::pending && (s.is_pinned || !lines_.removed(s.old.event)) &&
        !run_.faulty_events.contains(s.old.event))
      run_.fail("liveness", "the rebooking to " + to_text(id) + " has not ended");
  for (const auto& [refund, of] : forwarding_)
    if (const auto& s = all_.at(of.first); s.event == event && !run_.faulty_events.contains(s.old.event))
      run_.fail("liveness", "the original payment has not answered refund " + refund);
}

} // namespace sluice::simulation
