// Decides when an event publishes its serving board.
#pragma once

#include "domain/model/effects.hpp"

#include <cstdint>

namespace sluice::domain {

/// Remembers enough of the last update to tell whether another is due. Nothing here is checkpointed.
class board_publisher {
public:
  void mark_changed() { is_changed_ = true; }

  void discard_changes() { is_changed_ = false; }

  /// The phase and `servable` are derived values, so no component reports when they change.
  bool is_outdated(event_phase phase, std::uint32_t servable) const {
    return is_changed_ || phase != phase_ || servable != servable_;
  }

  void send(board_update&& update, effects& out);

  /// See `board_update::sale_key`. Computed once.
  std::uint64_t sale_key(std::uint64_t index_seed);

private:
  bool is_changed_ = false;
  event_phase phase_{};
  std::uint32_t servable_ = 0;
  std::uint64_t sale_key_ = 0;
};

} // namespace sluice::domain
