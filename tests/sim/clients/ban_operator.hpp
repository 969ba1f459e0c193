// An operator who blocks people and lets them go on again, and remembers whom.
#pragma once

#include "sim/clients/client.hpp"
#include "sim/scene.hpp"

#include <map>
#include <string>

namespace sluice::simulation {

/// Owned by one run; lasts as long.
class ban_operator {
public:
  ban_operator(scene& run, network& net) : run_{run}, net_{net} {}

  void begin();
  /// Holds the published list against what the operator was told.
  void check(const domain::catalogue_update& published) const;

private:
  enum class known : std::uint8_t { free, blocked, unclear };

  void think();
  void change(const std::string& client, known from);

  scene& run_;
  network& net_;
  std::map<std::string, known> clients_;
  std::uint32_t met_ = 0;
  std::uint32_t requests_ = 0;
};

} // namespace sluice::simulation
