// The event's phase: its definitions, its schedule and what operators do.
#include "sim/checkers/queue/check_line.hpp"

#include "base/core/time/wall_correction.hpp"
#include "domain/model/feature_level.hpp"

#include <algorithm>
#include <utility>

namespace sluice::simulation {

void line_checker::on(const entry_stamp& at, event_number event, const domain::event_changed& f) {
  auto& l = lines_[event];
  if (l.removed && l.removed_at != at.index)
    return fail(at, event, "'" + f.what + "' after it was removed");
  if (f.what == "checked")
    return; // by itself, when the feature level rose
  if (f.what != "defined" && !l.definition)
    return fail(at, event, "'" + f.what + "' before it was defined");
  if (f.what == "steered")
    return steered(at, event, l, f);
  if (f.what == "capped")
    return capped(at, event, l, f);
  if (f.what.starts_with("raffle_"))
    return raffle_withdrawn(at, event, l, f);
  if (f.what == "draw_finished")
    return draw_finished(at, event, l);
  if (f.what == "phase")
    return phase_began(at, event, l, f.detail);
  if (f.what == "area_cancelled")
    return area_cancelled(at, event, l, f.detail);
  if (f.what == "area_cancellation_finished" || f.what == "release" || f.what == "withhold" ||
      f.what.starts_with("holders_"))
    return; // see sales/
  if (f.by != "operator")
    return fail(at, event, "'" + f.what + "' does not say who did it");
  if (f.what == "client_removed")
    return; // see client_checker
  if (f.what == "defined") {
    defined(at, event, l, f);
  } else if (f.what == "rescheduled") {
    if (!std::exchange(l.owes_rescheduled, false))
      return fail(at, event, "it was rescheduled, but neither its start, its venue nor its opening moved");
  } else if (f.what == "admission") {
    const auto* patch = asked_.patched(event, f.users_per_minute);
    if (patch == nullptr)
      return fail(at, event, "admission settings nobody asked for");
    l.definition->admission = domain::patched(l.definition->admission, *patch);
    if (l.definition->admission.max_active_users != f.max_active_users)
      return fail(at, event, "another cap than asked for");
    settings_changed(at, l);
  } else {
    controlled(at, event, l, f);
  }
  allow_for_suspension(at, event, l);
}

void line_checker::defined(const entry_stamp& at, event_number event, line& l, const domain::event_changed& f) {
  const auto* d = asked_.defined(event, f.users_per_minute);
  if (d == nullptr || d->admission.max_active_users != f.max_active_users)
    return fail(at, event, "a definition nobody asked for");
  ++run_.counts[l.definition ? deed::redefined : deed::defined];
  if (l.defined_at != at.index)
    l.replaced.clear();
  if (l.definition) {
    const auto& before = *l.definition;
    bool needs_draw = has_raffle(l) && l.waiting > 0;
    bool is_opened_by_hand = l.raffle == raffle_stage::gathering && l.flags.opened; // in this entry
    bool is_opened_by_definition = l.defined_at == at.index && !due(before, at.wall).opens_after(at.wall);
    if (is_opened_by_hand && needs_draw)
      l.closed_raffle = l.phase_id;
    else if (is_opened_by_hand)
      l.raffle = raffle_stage::over;
    else if (is_opened_by_definition && !needs_draw)
      l.may_have_opened = true;
    bool was_closed_cold =
        l.flags.closed && !l.flags_before.closed && before.warm_up == domain::warm_up_policy::require;
    if (was_closed_cold || (l.defined_at == at.index && due(before, at.wall).opens_after(at.wall)))
      l.may_be_postponed = true;
    if (d->warm_up == domain::warm_up_policy::require && is_selling(event, l, at.wall) != l.was_selling)
      l.may_be_cold = l.was_selling = true;
    auto former = due(before, at.wall);
    auto next = due(*d, at.wall);
    bool moves_opening = next.opens_at != former.opens_at;
    auto has_this_opening = [&next](const auto& p) { return p.id == next.id && p.opens_at == next.opens_at; };
    if (next.opens_after(at.wall) && std::ranges::none_of(domain::phases_of(before), has_this_opening)) {
      bool was_paused = l.flags.paused;
      bool was_closed = l.flags.closed;
      back_to_schedule(at, l);
      l.flags.closed = l.flags.closed || (was_closed && at.level >= domain::lasting_close_level);
      l.flags.paused = l.flags.paused || (was_paused && !d->phases.empty());
    }
    if (at.level >= queue_rules_level) {
      l.owes_rescheduled = (moves_opening && next.id == former.id) || d->starts_at != before.starts_at ||
                           (at.level >= domain::announcements_level && d->venue != before.venue);
      l.owes_raffle_record = l.owes_raffle_record || l.raffle == raffle_stage::awaits_draw;
    }
    if (!std::ranges::equal(d->lanes, before.lanes, {}, &domain::lane_definition::weight,
                            &domain::lane_definition::weight))
      l.turns.clear();
    if (!before.admission.admit_by_stock) // nothing was set aside for the former hold time
      for (auto& k : l.tickets) {
        k.set_aside_until = std::min(k.set_aside_until, at.log + std::chrono::seconds{d->hold_ttl_seconds});
        k.chooses_until = std::min(k.chooses_until, k.set_aside_until);
      }
    l.replaced.push_back(before);
  }
  l.definition = *d;
  l.is_warm = false;
  l.defined_at = at.index;
  l.is_forced = l.is_forced || !f.detail.empty();
  settings_changed(at, l);
}

void line_checker::controlled(const entry_stamp& at, event_number event, line& l, const domain::event_changed& f) {
  if (f.what == "cancellation_finished") {
    if (!l.cancelled_at || std::exchange(l.cancellation_finished, true))
      fail(at, event, "a cancellation finished twice, or never began");
    return;
  }
  if (f.what == "cancellation_resumed") {
    if (!std::exchange(l.cancellation_finished, false))
      fail(at, event, "a cancellation resumed before it finished");
    return;
  }
  if (!asked_.controlled(event, f.what))
    return fail(at, event, "'" + f.what + "', which nobody asked for");
  ++run_.counts[deed::controlled];
  bool opens_later = due(*l.definition, at.wall).opens_after(at.wall);
  bool close_lasts = !l.definition->phases.empty() || at.level >= domain::lasting_close_level;
  if (f.what == "open")
    l.flags = {l.flags.opened || !(close_lasts && l.flags.closed && opens_later), false, false, false};
  else if (f.what == "pause")
    l.flags.paused = true;
  else if (f.what == "resume")
    (l.flags.paused ? l.flags.paused : l.flags.draining) = false;
  else if (f.what == "drain")
    l.flags.draining = true;
  else if (f.what == "close") {
    l.flags.closed = true;
    if (opens_later && !close_lasts)
      back_to_schedule(at, l);
  } else if (f.what == "cancelled") {
    if (std::exchange(l.cancelled_at, at.index))
      return fail(at, event, "it was cancelled twice");
    ++run_.counts[deed::event_cancelled];
  } else if (f.what == "removed") {
    l.removed = true;
    l.removed_at = at.index;
    ++run_.counts[deed::removed];
  }
}

/// By a command, which changes the definition, or by a definition.
void line_checker::area_cancelled(const entry_stamp& at, event_number event, line& l, const std::string& id) {
  ++run_.counts[deed::area_cancelled];
  auto area = std::ranges::find(l.definition->areas, id, &domain::area_definition::id);
  if (area == l.definition->areas.end() ||
      (!std::exchange(area->cancelled, true) && !asked_.controlled(event, "area_cancelled " + id)))
    fail(at, event, "area " + id + " is cancelled, which nobody asked for");
}

void line_checker::on(const entry_stamp&, event_number event, const domain::sale_checked& f) {
  if (f.what == "warmed_up" || f.what == "warm_up_failed")
    lines_[event].is_warm = f.what == "warmed_up";
}

/// What was done by hand counts no more.
void line_checker::back_to_schedule(const entry_stamp& at, line& l) {
  if (at.level >= domain::schedule_level)
    l.flags = {};
}

void line_checker::follow_schedule(const entry_stamp& at, event_number event, line& l) {
  l.was_selling = is_selling(event, l, at.wall);
  l.awaited_draw = l.raffle == raffle_stage::awaits_draw;
  l.was_drawing = l.unfinished_draw.has_value();
  if (!may_pass(l, at.wall))
    l.could_pass_since.reset();
  if (l.addressed.contains(at.index))
    follow_suspensions(at, event, l);
}

bool line_checker::is_cold(const line& l) {
  return l.definition->warm_up == domain::warm_up_policy::require && !l.is_warm && !l.was_selling && !l.flags.opened;
}

bool line_checker::is_selling(event_number event, const line& l, wall_time now) const {
  using enum domain::event_phase;
  auto p = phase(event, l, now);
  return p != scheduled && p != prequeue && p != closed;
}

bool line_checker::may_pass(const line& l, wall_time now) {
  auto p = due(*l.definition, now);
  bool closed = l.cancelled_at || l.flags.closed || p.has_closed_by(now);
  bool scheduled = is_changing(l, now) || (!l.flags.opened && p.opens_after(now));
  bool awaits_draw = (p.raffle && l.raffle == raffle_stage::awaits_draw) || l.unfinished_draw;
  return !closed && !scheduled && !l.flags.paused && !awaits_draw && !is_cold(l);
}

domain::event_phase line_checker::phase(event_number event, const line& l, wall_time now) const {
  using domain::event_phase;
  auto p = due(*l.definition, now);
  if (l.cancelled_at || l.flags.closed || p.has_closed_by(now))
    return event_phase::closed;
  if (is_changing(l, now))
    return event_phase::scheduled;
  if (!l.flags.opened && p.opens_after(now))
    return now < *p.opens_at - std::chrono::seconds{p.pre_queue_seconds} ? event_phase::scheduled
                                                                         : event_phase::prequeue;
  if (is_cold(l))
    return event_phase::scheduled;
  if (l.flags.paused)
    return event_phase::paused;
  if ((p.raffle && l.raffle == raffle_stage::awaits_draw) || l.unfinished_draw)
    return event_phase::prequeue;
  if (sold_out(event))
    return event_phase::sold_out;
  if (l.flags.draining)
    return event_phase::draining;
  return present(l) > 0 ? event_phase::queueing : event_phase::open;
}

bool line_checker::fits_schedule(event_number event, domain::event_phase shown, wall_time now) const {
  using enum domain::event_phase;
  const auto& l = lines_.at(event);
  if (l.removed || !l.definition || l.definition->warm_up == domain::warm_up_policy::require)
    return true;
  auto is_off_sale = [](domain::event_phase p) { return p == scheduled || p == prequeue || p == closed; };
  for (auto offset = -2 * wall_lead_max; offset <= 2 * wall_lead_max; ++offset)
    if (auto counted = phase(event, l, now + offset);
        counted == shown || (!is_off_sale(counted) && !is_off_sale(shown)))
      return true;
  return false;
}

bool line_checker::sale_open(event_number event, wall_time now, bool before) const {
  auto found = lines_.find(event);
  if (found == lines_.end() || !found->second.definition)
    return false;
  const auto& l = found->second;
  if (before ? l.was_cancelled : l.cancelled_at.has_value())
    return false;
  const auto& flags = before ? l.flags_before : l.flags;
  const auto& current = before ? l.phase_id_before : l.phase_id;
  auto is_open = [&](const domain::sale_phase& p) {
    // Blocks hear of a closing hour from the event, hence when it is next addressed: `seen` is when it last was.
    bool closed = flags.closed || p.has_closed_by(std::min(l.seen, now));
    bool scheduled = !flags.opened && p.opens_after(std::max(l.seen, now)); // the same after wall time fell
    bool awaits_draw = p.raffle && (before ? l.awaited_draw : l.raffle == raffle_stage::awaits_draw);
    if (flags.paused && l.seen_level < queue_rules_level)
      awaits_draw = false; // at level 4, a pause lets admitted people buy before the draw
    return p.id == current && !closed && !scheduled && !awaits_draw &&
           !(before ? l.was_drawing : l.unfinished_draw.has_value()) && !is_cold(l);
  };
  return std::ranges::any_of(before ? l.phases_before : domain::phases_of(*l.definition), is_open);
}

} // namespace sluice::simulation
