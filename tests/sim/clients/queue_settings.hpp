// The queue's settings in an event definition, each drawn independently of the others, at the start and during the sale.
#pragma once

#include "sim/scene.hpp"

#include "domain/model/definition/event_definition.hpp"

namespace sluice::simulation {

/// Has its own random stream, and draws nothing below feature level 5.
class queue_settings {
public:
  queue_settings(const scene& run, std::uint64_t seed) : run_{run}, dice_{seed} {}

  /// Draws each setting anew with a chance of one in `odds`.
  void vary(domain::event_definition& d, std::uint64_t odds);
  /// Moves the opening a few seconds into the future, mostly with a raffle.
  void postpone(domain::event_definition& d);

private:
  void vary_lanes(std::vector<domain::lane_definition>& lanes);

  std::uint32_t between(std::uint32_t low, std::uint32_t high) {
    return static_cast<std::uint32_t>(dice_.between(low, high));
  }

  const scene& run_;
  chance dice_;
  std::uint32_t codes_made_ = 0;
};

} // namespace sluice::simulation
