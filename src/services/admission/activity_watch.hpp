// Keeps each gate event's `visit_activity` current on this node.
#pragma once

#include "services/admission/activity_meter.hpp"
#include "services/admission/silence_poll.hpp"

#include <chrono>
#include <map>
#include <memory>
#include <mutex>

namespace sluice::admission {

/// Not thread-safe.
class activity_watch {
public:
  explicit activity_watch(silence_poll& poll) : poll_{poll} {}

  /// Call once a second for every event, whichever node leads it.
  void look(std::chrono::steady_clock::time_point now, const std::shared_ptr<views::event_view>& event,
            const std::vector<node_id>& others);

  void forget_deleted(const views::read_models& models) { models.erase_deleted(events_); }

private:
  using clock = std::chrono::steady_clock;

  /// Shared with the polls in progress.
  struct watched {
    std::mutex lock;
    activity_meter meter;
    clock::time_point sampled;
    clock::time_point asked; // only `look` uses it
  };

  silence_poll& poll_;
  std::map<event_number, std::shared_ptr<watched>> events_;
};

} // namespace sluice::admission
