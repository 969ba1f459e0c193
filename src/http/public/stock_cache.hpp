// The latest encodings of events' stock. Each costs a pass over all seats, and every waiting page polls for one.
#pragma once

#include "views/read_models.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <memory>
#include <string>

namespace sluice::http {

/// Keeps one text for each of a few events. For one thread.
class stock_cache {
public:
  /// The result of `encode()`, which is called only if the event has changed since its last call.
  template <class Encode>
  const std::string& get(const std::shared_ptr<event_view>& event, const std::shared_ptr<const plan_view>& plan,
                         Encode encode) {
    auto changes = event->stock_changes() + event->board_changes(); // read first: a later change then counts as new
    auto found =
        std::find_if(entries_.begin(), entries_.end(), [&](const entry& e) { return e.event.lock() == event; });
    auto& e = found != entries_.end() ? *found : entries_[replaced_++ % entries_.size()];
    if (found == entries_.end() || e.changes != changes || e.plan.lock() != plan)
      e = {event, plan, changes, encode()};
    return e.text;
  }

private:
  struct entry {
    std::weak_ptr<event_view> event;
    std::weak_ptr<const plan_view> plan;
    std::uint64_t changes = 0;
    std::string text;
  };

  std::array<entry, 8> entries_;
  std::size_t replaced_ = 0;
};

} // namespace sluice::http
