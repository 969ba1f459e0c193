// Ignores a condition until it has held without interruption for some time.
#pragma once

#include "base/core/time/time.hpp"

#include <optional>

namespace sluice::diagnosis {

class debouncer {
public:
  explicit debouncer(milliseconds delay) : delay_{delay} {}

  /// Whether the condition has held for the delay. `elapsed` is the time since the previous step.
  bool step(bool holds, milliseconds elapsed) {
    if (!holds)
      held_for_.reset();
    else
      held_for_ = held_for_ ? *held_for_ + elapsed : milliseconds{0};
    return held_for_ && *held_for_ >= delay_;
  }

private:
  milliseconds delay_;
  std::optional<milliseconds> held_for_;
};

} // namespace sluice::diagnosis
