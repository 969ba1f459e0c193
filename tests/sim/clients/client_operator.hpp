// An operator who now and then removes an address or a network from a sale.
#pragma once

#include "sim/clients/client.hpp"
#include "sim/clients/operator_client.hpp"

namespace sluice::simulation {

/// Has its own random stream.
class client_operator {
public:
  client_operator(scene& run, network& net, const operator_client& operators)
      : run_{run}, net_{net}, operators_{operators}, dice_{mix(run.options.seed ^ 0xC11E47)} {}

  void begin();

private:
  void think();

  scene& run_;
  network& net_;
  const operator_client& operators_;
  chance dice_;
  std::uint32_t requests_ = 0;
};

} // namespace sluice::simulation
