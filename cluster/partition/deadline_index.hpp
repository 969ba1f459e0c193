// When each entity needs its next pulse. The partition keeps these deadlines, so that an entity need not be active for
// them to be met.
#pragma once

#include "base/core/entity.hpp"
#include "base/core/time/time.hpp"

#include <algorithm>
#include <deque>
#include <optional>
#include <set>
#include <unordered_map>
#include <utility>
#include <vector>

namespace sluice::partition {

/// Owned by one partition core. The log determines the deadlines; only the leader knows which pulses are in progress.
class deadline_index {
public:
  deadline_index() = default;
  // A copy would point into the original.
  deadline_index(deadline_index&&) = default;
  deadline_index& operator=(deadline_index&&) = default;

  /// Sets the entity's next deadline, or removes it. A pulse in progress for the entity counts as done.
  void set(const entity_ref& entity, std::optional<log_time> at) {
    auto known = by_entity_.find(entity);
    if (known != by_entity_.end()) {
      if (at && known->second.at == *at && !known->second.pulsing)
        return;
      if (!known->second.pulsing)
        by_time_.erase(known->second.due);
      if (!at) {
        by_entity_.erase(known);
        return;
      }
    } else if (at) {
      known = by_entity_.try_emplace(entity).first;
    } else {
      return;
    }
    // Most deadlines are later than all others.
    known->second = {*at, false, by_time_.insert(by_time_.end(), {*at, &known->first})};
  }

  /// Sets the entity's next deadline, unless it has an earlier one.
  void set_at_latest(const entity_ref& entity, log_time at) {
    if (auto known = by_entity_.find(entity); known == by_entity_.end() || known->second.at > at)
      set(entity, at);
  }

  /// Returns the entities due at `now` whose pulse is not in progress, and marks their pulses as in progress.
  std::vector<entity_ref> take_due(log_time now) {
    std::vector<entity_ref> due;
    while (!by_time_.empty() && by_time_.begin()->at <= now) {
      due.push_back(*by_time_.begin()->entity);
      by_entity_.at(due.back()).pulsing = true;
      by_time_.erase(by_time_.begin());
    }
    return due;
  }

  /// The earliest deadline whose pulse is not in progress.
  std::optional<log_time> next() const {
    if (by_time_.empty())
      return std::nullopt;
    return by_time_.begin()->at;
  }

  /// Makes every deadline due again whose pulse was in progress. Called when this replica begins to lead.
  void forget_pulses() {
    for (auto& [entity, s] : by_entity_)
      if (std::exchange(s.pulsing, false))
        s.due = by_time_.insert({s.at, &entity}).first;
  }

  /// The events with a deadline, the earliest first.
  std::deque<entity_ref> events() const {
    std::deque<entity_ref> found;
    for (const auto& due : by_time_)
      if (due.entity->kind == entity_kind::event)
        found.push_back(*due.entity);
    return found;
  }

  /// Postpones every deadline of the group. Pulses in progress for it count as done.
  void delay_group(event_number event, milliseconds by) {
    std::vector<std::pair<entity_ref, log_time>> later;
    for (const auto& [entity, s] : by_entity_)
      if (entity.event == event)
        later.emplace_back(entity, s.at + by);
    for (const auto& [entity, at] : later)
      set(entity, at);
  }

  void erase_group(event_number event) {
    std::erase_if(by_time_, [&](const auto& d) { return d.entity->event == event; });
    std::erase_if(by_entity_, [&](const auto& d) { return d.first.event == event; });
  }

  /// All deadlines, in the order of the entities.
  std::vector<std::pair<entity_ref, log_time>> all() const {
    std::vector<std::pair<entity_ref, log_time>> all;
    for (const auto& [entity, s] : by_entity_)
      all.emplace_back(entity, s.at);
    std::sort(all.begin(), all.end());
    return all;
  }

private:
  struct due_at {
    log_time at;
    const entity_ref* entity; // in by_entity_

    friend bool operator<(const due_at& a, const due_at& b) {
      return a.at != b.at ? a.at < b.at : *a.entity < *b.entity;
    }
  };

  struct deadline {
    log_time at;
    bool pulsing = false;
    std::set<due_at>::iterator due; // in by_time_, unless `pulsing`
  };

  std::unordered_map<entity_ref, deadline> by_entity_; // its order never shows outside
  std::set<due_at> by_time_;                           // entities whose pulse is not in progress
};

} // namespace sluice::partition
