// Whether so many people join a line that all of them have to queue.
#pragma once

#include "base/core/time/time.hpp"

#include <algorithm>
#include <cstdint>

namespace sluice::domain {

/// Counts joins in spans of ten seconds. People queue from the moment when more than `above` a minute come, until a whole span
/// had less than four fifths of that.
/// Made for a moment over the counts that a waiting room keeps. Deterministic.
class traffic {
public:
  struct state {
    log_time since{}; // of the present span
    std::uint32_t joins = 0;
    bool queues = false;

    friend bool operator==(const state&, const state&) = default;
  };

  explicit traffic(state& kept) : state_{kept} {}

  /// Somebody joins. `above` 0: nobody has to queue for that.
  void joined(log_time now, std::uint32_t above) {
    look(now, above);
    if (above == 0)
      return;
    ++state_.joins;
    state_.queues = state_.queues || std::uint64_t{state_.joins} * spans_a_minute > above;
  }

  /// Time has passed.
  void look(log_time now, std::uint32_t above) {
    if (above == 0) {
      state_ = {};
      return;
    }
    auto passed = (now - state_.since) / span;
    if (passed <= 0)
      return;
    auto joins = passed == 1 ? std::uint64_t{state_.joins} : 0;
    state_.queues = state_.queues && joins * spans_a_minute * 5 > std::uint64_t{above} * 4;
    state_.joins = 0;
    state_.since += passed * span;
  }

private:
  static constexpr std::uint32_t spans_a_minute = 6;
  static constexpr milliseconds span{60'000 / spans_a_minute};

  state& state_;
};

} // namespace sluice::domain
