#include "cluster/partition/entity_table.hpp"

#include "base/core/assert.hpp"

#include <algorithm>
#include <utility>

namespace sluice::partition {

bool entity_table::prepare(host_time now, delivery& d, outputs& out) {
  auto& s = entities_[d.to];
  if (s.stopping)
    return false;
  touch(now, d.to, s, d.activate, d.record);
  if (s.owes)
    ask_share(d.to, s, out);
  if (!std::exchange(s.dirty, true))
    dirty_.push_back(d.to);
  return true;
}

bool entity_table::prepare(host_time now, const entity_ref& of, activation& activate, kept_pieces& record) {
  auto& s = entities_[of];
  if (s.stopping)
    return false;
  touch(now, of, s, activate, record);
  return true;
}

void entity_table::passivate_idle(host_time now, std::size_t most, outputs& out,
                                  std::optional<std::chrono::seconds> idle_session) {
  passivate_idle_shared(now, most, out);
  for (; most > 0 && !recent_.empty(); --most) {
    auto& of = recent_.front();
    auto& s = entities_.at(of);
    if (s.used + idle_session.value_or(limits_.idle) > now && recent_.size() <= limits_.active_sessions_max)
      return;
    if (s.owes)
      ask_share(of, s, out);
    stop(of, s, out);
  }
}

/// Only entities whose whole state is in the checkpoint in force: their records are too large to be kept in memory.
void entity_table::passivate_idle_shared(host_time now, std::size_t most, outputs& out) {
  if (checkpoint_ != 0)
    return;
  for (auto at = shared_.begin(); most > 0 && at != shared_.end();) {
    auto& of = *at++;
    auto& s = entities_.at(of);
    if (s.used + limits_.shared_idle > now)
      return;
    if (s.dirty)
      continue;
    stop(of, s, out);
    --most;
  }
}

void entity_table::expire(const entity_ref& of) {
  if (!is_active(of))
    return;
  auto& s = entities_.at(of);
  s.used -= std::max(limits_.idle, limits_.shared_idle);
  recent_of(of).splice(recent_of(of).begin(), recent_of(of), s.recent);
}

bool entity_table::wants_checkpoint(host_time now) const {
  std::size_t changed = 0;
  for (const auto& of : shared_) {
    const auto& s = entities_.at(of);
    if (s.used + limits_.shared_idle > now)
      break;
    if (s.dirty && (++changed >= limits_.idle_changed_max || s.used + limits_.changed_idle <= now))
      return true;
  }
  return false;
}

void entity_table::stop(const entity_ref& of, tracked& s, outputs& out) {
  s.stopping = true;
  out.saves.push_back({of, 0, true});
  recent_of(of).erase(s.recent); // `of` may refer to this list element: do not use it afterwards
}

std::list<entity_ref>& entity_table::recent_of(const entity_ref& of) {
  return of.kind == entity_kind::session ? recent_ : shared_;
}

void entity_table::begin_checkpoint(std::uint64_t number, outputs& out) {
  SLUICE_ASSERT(checkpoint_ == 0, "a checkpoint began while another was in progress");
  checkpoint_ = number;
  for (auto& of : std::exchange(dirty_, {})) {
    auto known = entities_.find(of);
    if (known == entities_.end() || !known->second.dirty)
      continue;
    auto& s = known->second;
    s.dirty = false;
    if (s.active) {
      s.owes = true;
      if (s.stopping)
        ++asked_; // the record it is about to leave is its share
      else
        owed_.push_back(std::move(of));
      continue;
    }
    hand_in_record(of, s, out);
  }
}

void entity_table::hand_in_record(const entity_ref& of, const tracked& s, outputs& out) {
  checkpoint_pieces pieces{checkpoint_, of, {}};
  for (const auto& [number, bytes] : s.record)
    pieces.pieces.push_back({number, [bytes = bytes] { return *bytes; }});
  if (s.record.empty())
    pieces.pieces.push_back({0, {}});
  out.pieces.push_back(std::move(pieces));
  // The record stays here until the checkpoint is in force: the store does not return it earlier.
  kept_.push_back(of);
}

void entity_table::collect(std::size_t most, outputs& out) {
  while (asked_ < most && !owed_.empty()) {
    auto known = entities_.find(owed_.back());
    if (known != entities_.end() && known->second.owes)
      ask_share(known->first, known->second, out);
    owed_.pop_back();
  }
}

void entity_table::checkpoint_in_force() {
  checkpoint_ = 0;
  for (const auto& of : std::exchange(kept_, {})) {
    auto known = entities_.find(of);
    if (known == entities_.end() || known->second.active || known->second.dirty)
      continue;
    entities_.erase(known);
  }
}

void entity_table::accept(saved s, outputs& out) {
  auto known = entities_.find(s.of);
  if (s.checkpoint != 0) {
    if (s.checkpoint != checkpoint_)
      return;
    --asked_;
    if (!s.pieces.empty())
      out.pieces.push_back({s.checkpoint, s.of, std::move(s.pieces)});
    return;
  }
  if (s.passivated && orphans_.erase(s.of) != 0) {
    --asked_;
    if (s.pieces.empty())
      s.pieces.push_back({0, {}}); // it has no state: delete its piece
    out.pieces.push_back({checkpoint_, s.of, std::move(s.pieces)});
    return;
  }
  if (!s.passivated || known == entities_.end() || !known->second.stopping)
    return;
  auto& tracked = known->second;
  tracked.active = tracked.stopping = false;
  --active_;
  if (s.of.kind != entity_kind::session) {
    SLUICE_ASSERT(!tracked.dirty && !tracked.owes, "a shared entity was passivated with changes");
    entities_.erase(known);
    return;
  }
  tracked.how = activation::kept;
  tracked.record.clear();
  for (auto& piece : s.pieces) {
    SLUICE_ASSERT(piece.number == 0, "a session has one piece");
    if (piece.bytes)
      tracked.record.emplace_back(0, std::make_shared<const std::string>(piece.bytes()));
  }
  if (std::exchange(tracked.owes, false)) {
    --asked_;
    hand_in_record(s.of, tracked, out);
    return;
  }
  if (tracked.dirty)
    return;
  // Unchanged since the last cut. Until that checkpoint is in force, the store returns an older record: keep this one.
  if (checkpoint_ != 0)
    kept_.push_back(s.of);
  else
    entities_.erase(known);
}

void entity_table::forget(event_number event, outputs& out) {
  for (auto at = entities_.begin(); at != entities_.end();) {
    if (at->first.event != event) {
      ++at;
      continue;
    }
    auto& s = at->second;
    if (s.stopping && s.owes) // a replay from the cut needs the record until the group ends
      orphans_.insert(at->first);
    else if (s.owes)
      ask_share(at->first, s, out);
    if (s.active) {
      --active_;
      if (!s.stopping)
        recent_of(at->first).erase(s.recent);
    }
    at = entities_.erase(at);
  }
}

/// The pieces in the checkpoint in force remain valid beneath the adopted ones: a long waiting room arrives in many
/// parts, and checkpoints are taken in between.
void entity_table::adopt(const entity_ref& of, std::uint32_t piece, std::string bytes) {
  auto& s = entities_[of];
  SLUICE_ASSERT(!s.active, "an active entity was adopted");
  s.how = activation::adopted;
  s.record.emplace_back(piece, std::make_shared<const std::string>(std::move(bytes)));
  if (!std::exchange(s.dirty, true))
    dirty_.push_back(of);
}

bool entity_table::is_active(const entity_ref& of) const {
  auto known = entities_.find(of);
  return known != entities_.end() && known->second.active && !known->second.stopping;
}

void entity_table::touch(host_time now, const entity_ref& of, tracked& s, activation& activate, kept_pieces& record) {
  auto& recent = recent_of(of);
  if (s.active) {
    activate = activation::none;
    recent.splice(recent.end(), recent, s.recent);
  } else {
    activate = std::exchange(s.how, activation::fresh);
    record = std::exchange(s.record, {});
    s.active = true;
    ++active_;
    s.recent = recent.insert(recent.end(), of);
  }
  s.used = now;
}

void entity_table::ask_share(const entity_ref& of, tracked& s, outputs& out) {
  s.owes = false;
  ++asked_;
  out.saves.push_back({of, checkpoint_, false});
}

} // namespace sluice::partition
