// The phases and the reserved places of an event in the scenario `sales`.
#pragma once

#include "sim/scene.hpp"

#include "domain/model/definition/event_definition.hpp"

namespace sluice::simulation {

/// Has its own random stream, and draws nothing below feature level 6. One event in three has phases, and two have shares.
class phase_settings {
public:
  phase_settings(const scene& run, std::uint64_t seed) : run_{run}, dice_{seed} {}

  /// Call after all other changes of a definition.
  void vary(domain::event_definition& d);
  /// Moves the opening of the phase that is due to the event's own, and the later phases with it.
  void postpone(domain::event_definition& d) const;

private:
  /// Gives the event the times of its phases again.
  static void fit(domain::event_definition& d);
  void vary_phases(domain::event_definition& d);
  void add_phase(domain::event_definition& d);
  void draw_shares(domain::event_definition& d);

  milliseconds between(std::int64_t low, std::int64_t high) { return milliseconds{dice_.between(low, high)}; }

  const scene& run_;
  chance dice_;
  const bool has_phases_ = dice_.below(3) == 0;
  const bool has_shares_ = dice_.below(3) != 0;
  std::uint32_t phases_made_ = 0;
};

} // namespace sluice::simulation
