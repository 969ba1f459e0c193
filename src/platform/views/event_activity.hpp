// Which events are in use, so that periodic jobs need not look at the others.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/time/clock_source.hpp"

#include <atomic>
#include <chrono>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace sluice::views {

/// An event is idle after this long without a request or a change.
inline constexpr std::chrono::seconds event_idle_time{60};

/// Thread-safe.
class active_events {
public:
  void add(event_number event) {
    std::lock_guard lock{lock_};
    events_.insert(event);
  }

  void remove(event_number event) {
    std::lock_guard lock{lock_};
    events_.erase(event);
  }

  /// Ascending.
  std::vector<event_number> all() const {
    std::lock_guard lock{lock_};
    return {events_.begin(), events_.end()};
  }

private:
  mutable std::mutex lock_;
  std::set<event_number> events_;
};

/// When one event was last used and changed. Noting either is thread-safe, and reads no clock: one job calls `sample`
/// about once a second.
class event_activity {
public:
  /// `active` may be null.
  event_activity(event_number event, std::shared_ptr<active_events> active)
      : event_{event}, active_{std::move(active)} {}

  void note_use() { raise(was_used_); }

  void note_change() { raise(was_changed_); }

  bool is_idle() const { return is_idle_.load(); }

  /// `is_busy`: it has work in progress, which counts as a change. Returns whether its plan has gone unused.
  bool sample(steady_time now, bool is_busy) {
    if (was_used_.exchange(false))
      used_at_ = now;
    if (was_changed_.exchange(false) || is_busy)
      changed_at_ = now;
    auto is_past = [now](const std::optional<steady_time>& at) { return !at || now - *at >= event_idle_time; };
    if (is_past(used_at_) && is_past(changed_at_)) {
      set_idle(true);
      if (was_used_ || was_changed_) // another thread may have woken it just before
        set_idle(false);
    }
    return is_past(used_at_);
  }

private:
  void raise(std::atomic<bool>& flag) {
    if (!flag.load(std::memory_order_relaxed) && !flag.exchange(true))
      set_idle(false);
  }

  void set_idle(bool is_idle) {
    is_idle_ = is_idle;
    if (active_)
      is_idle ? active_->remove(event_) : active_->add(event_);
  }

  event_number event_;
  std::shared_ptr<active_events> active_;
  std::atomic<bool> was_used_{false}; // since the last sample
  std::atomic<bool> was_changed_{false};
  std::atomic<bool> is_idle_{false};
  std::optional<steady_time> used_at_;
  std::optional<steady_time> changed_at_;
};

} // namespace sluice::views
