// Reports warm-ups in the middle of holds and payments. In runs that begin below feature level 5 it also stops blocks at
// random, and books lost sales as that level does, on seats that may have been taken since.
#pragma once

#include "sim/clients/operator_client.hpp"

namespace sluice::simulation {

/// Owned by one run; lasts as long.
class auditor {
public:
  auditor(scene& run, const checkers& all, network& net, const operator_client& operators)
      : run_{run}, checkers_{all}, net_{net}, operators_{operators} {}

  void begin();

private:
  void think();
  void audit(const domain::placed_event& event);
  void book_lost_sale(event_number event, const domain::placed_block& block);

  scene& run_;
  const checkers& checkers_;
  network& net_;
  const operator_client& operators_;
};

} // namespace sluice::simulation
