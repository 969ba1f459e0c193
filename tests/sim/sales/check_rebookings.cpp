#include "sim/sales/check_rebookings.hpp"

#include "base/core/text/text_id.hpp"

#include <algorithm>

namespace sluice::simulation {

using domain::rebooking_state;

void rebooking_checker::fail(const entry_stamp& at, event_number event, const reservation_id& id,
                             const std::string& what) {
  fail_at(run_, "rebookings", at, event, "the rebooking to " + to_text(id) + " " + what);
}

void rebooking_checker::on(const entry_stamp&, event_number, const domain::items_held& f) {
  const auto* asked = asked_.hold(f.hold);
  if (f.purpose == domain::hold_purpose::booking && asked != nullptr && asked->replaces && asked->replaces->by.empty())
    booked_late_.insert(f.hold);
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
  all_.try_emplace(f.reservation, saga{event, *asked->replaces, lines_.cancelled_at(event) || loses_area});
}

void rebooking_checker::on(const entry_stamp& at, event_number event, const domain::refund_moved& f) {
  if (!f.is_new || !f.refund.rebooked_to)
    return;
  const auto& id = *f.refund.rebooked_to;
  auto found = all_.find(id);
  if (found == all_.end())
    return fail(at, event, id, "returns the old items before the new ones are paid for");
  auto& s = found->second;
  auto returned = items_in(f.refund.parts);
  if (s.old.reservation != f.reservation || !remove_wanted(returned, items_in(s.old.parts)) || !returned.empty())
    return fail(at, event, id, "returns other items than it names");
  if (s.is_doomed)
    return fail(at, event, id, "returns the old items, although the new ones were cancelled");
  if (std::exchange(s.has_returned, true))
    return fail(at, event, id, "returns the old items twice");
  ++run_.counts[s.event == event ? deed::upgraded : deed::rebooked];
}

void rebooking_checker::on(const entry_stamp& at, event_number event, const domain::payment_noted& f) {
  if (!f.replaces)
    return;
  auto found = all_.find(f.reservation);
  if (found == all_.end() || found->second.old.reservation != *f.replaces)
    return fail(at, event, f.reservation, "ends, but never began");
  auto& s = found->second;
  s.state = f.what == "rebooked"           ? rebooking_state::done
            : f.what == "rebooking_failed" ? rebooking_state::failed
                                           : rebooking_state::resolved;
  run_.counts[deed::rebooking_failed] += s.state == rebooking_state::failed ? 1 : 0;
  if (s.state == rebooking_state::done && !s.has_returned &&
      (s.old.is_paid_out || !money_.find(s.old.reservation)->is_cancelled))
    return fail(at, event, f.reservation, "is said to be done, but has neither returned nor refunded the old items");
  if (s.state == rebooking_state::failed && s.has_returned && f.detail != code_of(errc::timed_out))
    fail(at, event, f.reservation, "is said to have failed, but the old items are returned");
}

void rebooking_checker::compare(const entry_stamp& at, const domain::board_update& board) {
  auto failed = std::ranges::count_if(all_, [&board](const auto& known) {
    return known.second.event == board.event && known.second.state == rebooking_state::failed;
  });
  if (std::cmp_not_equal(board.rebookings_failed, failed))
    fail_at(run_, "rebookings", at, board.event, "the board counts other failed rebookings than the feed");
}

/// One whose old event is deleted fails by a timeout that is longer than a run.
void rebooking_checker::at_the_end(event_number event) {
  for (const auto& [id, s] : all_)
    if (s.event == event && s.state == rebooking_state::pending && !lines_.removed(s.old.event) &&
        !run_.faulty_events.contains(s.old.event))
      run_.fail("liveness", "the rebooking to " + to_text(id) + " has not ended");
}

} // namespace sluice::simulation
