#include "cluster/partition/leadership.hpp"

#include "base/core/time/earliest.hpp"
#include "base/core/time/wall_correction.hpp"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

namespace sluice::partition {

namespace {

milliseconds wall_offset_of(const reading& now) {
  return now.wall.time_since_epoch() - std::chrono::floor<milliseconds>(now.host.time_since_epoch());
}

/// The wall time that follows `logged`.
wall_time wall_after(wall_time logged, const reading& now, std::uint32_t level) {
  bool falls = now.is_wall_confirmed && corrects_wall(level, logged, now.wall);
  return falls ? now.wall : std::max(logged, now.wall);
}

} // namespace

void leadership::begin(const reading& now) {
  leads_ = true;
  since_ = proposed_at_ = now.host;
  // Only the wall clock shows how long there was no leader, and it may be wrong. So log time never goes back, and
  // advances by `cold_start_max` at most.
  auto outage = std::clamp<milliseconds>(now.wall - state_.last.wall, milliseconds{0}, config_.cold_start_max);
  from_ = state_.last.log + outage;
  last_wall_ = state_.last.wall;
  state_.deadlines.forget_pulses();
  // Schedules go by the wall clock, deadlines by log time, which stood still while nothing was logged. Events count anew.
  unlooked_ = state_.deadlines.events();
  look_at_ = watch_at_ = now.host;
  wall_offset_ = wall_offset_of(now);
  watch_wall_clock(now);
}

bool leadership::end(outputs& out) {
  pace_.stopped();
  proposed_ = 0;
  bool led = std::exchange(leads_, false);
  for (const auto& p : waiting_)
    refuse(p, errc::not_leader, out);
  waiting_.clear();
  waiting_bytes_ = 0;
  unlooked_.clear();
  return led;
}

void leadership::resume_effects(const std::function<bool(event_number)>& is_selected, outputs& out) {
  resumed_at_ = state_.applied;
  if (!leads_)
    return;
  for (const auto& [key, body] : state_.open_effects) {
    const auto& [of, name] = key;
    if (is_selected(of.event) && state_.slots.is_here(of.event) && !state_.is_suspended(of, state_.applied))
      out.effects.push_back({of, name, body, {config_.partition}});
  }
}

// ---- log time --------------------------------------------------------------------------------------------------------

log_time leadership::log_time_at(host_time now) const {
  return from_ + std::chrono::floor<milliseconds>(now - since_);
}

entry_time leadership::present(const reading& now) const {
  const auto& last = state_.last;
  if (!leads_)
    return last;
  return {std::max(last.log, log_time_at(now.host)), wall_after(last.wall, now, last.level), last.level};
}

entry_time leadership::stamp(const reading& now) {
  auto level = std::max(now.level, state_.last.level);
  last_wall_ = wall_after(last_wall_, now, level);
  return {log_time_at(now.host), last_wall_, level};
}

void leadership::watch_wall_clock(const reading& now) {
  constexpr std::chrono::seconds interval{1};
  constexpr std::chrono::seconds step_min{1};
  constexpr std::uint32_t oldest_released_level = 3;
  if (now.host < watch_at_)
    return;
  watch_at_ = now.host + interval;
  bool is_ahead = is_far_ahead(std::max(state_.last.wall, state_.slots.highest_floor()), now.wall);
  bool may_correct = std::max(now.level, state_.last.level) >= wall_correction_level;
  // No input announces a new feature level, and the clock can step back after it has risen.
  needs_watch_ = is_ahead || std::max(now.level, state_.last.level) >= oldest_released_level;
  if (!may_correct)
    return;
  // Events compute their deadlines from the wall time that is left, which a step of the clock changes.
  // A step back that lasted less than the interval shows only in the log.
  const auto& last = state_.last;
  bool is_behind = unlooked_.empty() && is_far_ahead(now.wall, last.wall + (log_time_at(now.host) - last.log));
  if (auto offset = wall_offset_of(now); is_behind || std::chrono::abs(offset - wall_offset_) > step_min) {
    wall_offset_ = offset;
    unlooked_ = state_.deadlines.events();
  }
  // Only an entry corrects the log, and no buyer causes one while the sale looks closed.
  if (is_ahead && now.is_wall_confirmed && waiting_.empty())
    propose_step({});
}

std::optional<host_time> leadership::time_entry_due() const {
  constexpr milliseconds interval_max = std::chrono::minutes{1};
  auto deadline = state_.deadlines.next();
  if (!deadline || !waiting_.empty() || state_.last.level < time_entry_level)
    return std::nullopt;
  auto tenth = (*deadline - log_time_at(proposed_at_)) / 10;
  if (tenth < interval_max)
    return proposed_at_ + std::max(tenth, config_.cold_start_max);
  // On the minute, so that continuous backup uploads one file for all partitions.
  return proposed_at_ + interval_max - (proposed_at_.time_since_epoch() + wall_offset_) % interval_max;
}

// ---- proposals -------------------------------------------------------------------------------------------------------

void leadership::line_up(proposal p) {
  waiting_bytes_ += p.bytes();
  waiting_.push_back(std::move(p));
}

void leadership::note_arrival(host_time now) {
  if (!waiting_.empty())
    linger_.note_arrival(now);
}

void leadership::propose_step(std::string step) {
  proposal p;
  p.is_step = true;
  p.body = std::move(step);
  line_up(std::move(p));
}

bool leadership::is_pulse(const proposal& p) const {
  return !p.from.node && !p.note && !p.ack && !p.is_step && p.body == config_.pulse;
}

bool leadership::is_exclusive(const proposal& p) const {
  return p.to.kind == entity_kind::event && !p.is_step && config_.is_exclusive && config_.is_exclusive(p.body);
}

void leadership::line_up_pulses(const reading& now) {
  std::vector<proposal> pulses;
  for (auto& entity : state_.deadlines.take_due(log_time_at(now.host))) {
    if (!state_.slots.is_here(entity.event))
      continue; // the deadline moves with its slot
    auto& p = pulses.emplace_back();
    p.to = std::move(entity);
    p.body = config_.pulse;
    waiting_bytes_ += p.bytes();
  }
  watch_wall_clock(now);
  if (look_at_ <= now.host)
    look_at_schedules(now.host, pulses);
  if (auto due = time_entry_due(); due && *due <= now.host && pulses.empty())
    propose_step({});
  if (pulses.empty())
    return; // inserting an empty range into a deque moves elements onto themselves, which empties them
  auto behind = std::find_if(waiting_.begin(), waiting_.end(), [this](const proposal& p) { return !is_pulse(p); });
  waiting_.insert(behind, std::make_move_iterator(pulses.begin()), std::make_move_iterator(pulses.end()));
}

/// A few at a time: each may have to be loaded.
void leadership::look_at_schedules(host_time now, std::vector<proposal>& pulses) {
  constexpr std::size_t at_a_time = 32;
  constexpr milliseconds pause{20};
  for (std::size_t i = 0; i < at_a_time && !unlooked_.empty(); ++i, unlooked_.pop_front()) {
    if (!state_.slots.is_here(unlooked_.front().event))
      continue;
    auto& p = pulses.emplace_back();
    p.to = std::move(unlooked_.front());
    p.body = config_.pulse;
    waiting_bytes_ += p.bytes();
  }
  look_at_ = now + pause;
}

void leadership::refuse(const proposal& p, errc why, outputs& out, std::optional<slot_home> moved) {
  ++refused_total_;
  if (p.from.node)
    out.refusals.push_back({p.from, why, moved});
}

std::optional<host_time> leadership::lingers_until() const {
  return waiting_.size() < linger::enough ? linger_.until() : std::nullopt;
}

bool leadership::may_propose(host_time now, std::size_t unexecuted) const {
  // While committed entries wait for execution, commands stay in waiting_, where the limits for new ones apply.
  if (!leads_ || waiting_.empty() || unexecuted >= pace::under_way_max || propose_from_ > now)
    return false;
  auto under_way = proposed_ > committed_to_ ? proposed_ - committed_to_ : 0;
  if (under_way >= pace::under_way_max || now < lingers_until().value_or(now))
    return false;
  bool is_full = waiting_.size() >= pace_.entry_commands(config_.entry_commands_max, waiting_.size()) ||
                 waiting_bytes_ >= config_.entry_bytes_max;
  return is_full || pace_.may_begin(now, under_way);
}

std::vector<proposal> leadership::next_batch() {
  auto most = pace_.entry_commands(config_.entry_commands_max, waiting_.size());
  std::vector<proposal> batch;
  std::size_t bytes = 0;
  std::set<event_number> with_exclusive;
  while (!waiting_.empty() && batch.size() < most && bytes < config_.entry_bytes_max) {
    if (is_exclusive(waiting_.front()) && !with_exclusive.insert(waiting_.front().to.event).second)
      break;
    bytes += waiting_.front().bytes();
    batch.push_back(std::move(waiting_.front()));
    waiting_.pop_front();
  }
  waiting_bytes_ -= bytes;
  return batch;
}

void leadership::proposed(host_time now, log_index index, std::size_t commands) {
  proposed_ = index;
  proposed_at_ = now;
  pace_.proposed(now, index, commands);
  linger_.note_entry(now);
}

/// Consensus may have refused it only because leadership is being handed over. Clients are told. Pulses, notes and steps
/// wait for another attempt if this replica still leads: nobody else would repeat a pulse.
void leadership::put_back(const reading& now, std::vector<proposal> batch, errc why, outputs& out) {
  propose_from_ = now.host + milliseconds{20};
  for (auto p = batch.rbegin(); p != batch.rend(); ++p) {
    if (p->from.node) {
      refuse(*p, why, out);
    } else if (leads_) {
      waiting_bytes_ += p->bytes();
      waiting_.push_front(std::move(*p));
    }
  }
}

void leadership::committed(host_time now, log_index index) {
  committed_to_ = std::max(committed_to_, index);
  pace_.committed(now, committed_to_);
}

std::optional<host_time> leadership::next_due(host_time now) const {
  if (!leads_)
    return std::nullopt;
  std::optional<host_time> next;
  if (auto deadline = state_.deadlines.next())
    keep_earliest(next, host_time_of(*deadline));
  if (!unlooked_.empty())
    keep_earliest(next, look_at_);
  if (needs_watch_)
    keep_earliest(next, watch_at_);
  keep_earliest(next, time_entry_due());
  auto from = std::max(propose_from_, pace_.next().value_or(propose_from_));
  from = std::max(from, lingers_until().value_or(from));
  if (!waiting_.empty() && from > now)
    keep_earliest(next, from);
  return next;
}

} // namespace sluice::partition
