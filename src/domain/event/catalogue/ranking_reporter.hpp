// Reports an event's sales to the ranking.
#pragma once

#include "domain/event/event_context.hpp"
#include "domain/event/sales_totals.hpp"

#include <algorithm>
#include <cstdint>

namespace sluice::domain {

/// Has at most one note in flight, so a rush of sales cannot fill the outbox.
class ranking_reporter {
public:
  struct stored {
    std::uint64_t sequence = 0;     // of the last note
    std::uint64_t acknowledged = 0; // by the ranking
    bool is_changed = false;        // since the last note
  };

  ranking_reporter() = default;

  explicit ranking_reporter(const stored& state) : state_{state} {}

  const stored& state() const { return state_; }

  void mark_changed() { state_.is_changed = true; }

  void acknowledge(std::uint64_t sequence) { state_.acknowledged = std::max(state_.acknowledged, sequence); }

  /// Sends the count if it has changed and the last note has arrived.
  void flush(event_context& ctx, const sales_totals& sales, std::uint64_t extras = 0);
  /// Takes the event out of the ranking.
  void retract(event_context& ctx, const sales_totals& sales) const;

private:
  stored state_;
};

} // namespace sluice::domain
