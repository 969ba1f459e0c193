// An operator in the scenario `sales` who books at the box office, for guests and for people who also queue. Active with
// one seed in three.
#pragma once

#include "sim/clients/client.hpp"
#include "sim/clients/operator_client.hpp"
#include "sim/sales/sale_wishes.hpp"

namespace sluice::simulation {

/// Owned by one run; lasts as long.
class guest_desk {
public:
  guest_desk(scene& run, checkers& all, network& net, const operator_client& operators)
      : run_{run}, checkers_{all}, net_{net},
        operators_{operators}, dice_{mix(run.options.seed) ^ 0xB0C5}, wishes_{run, dice_.next()} {}

  void begin();

private:
  struct request {
    std::string user;
    domain::book_at_box_office wish;
  };

  request draw(const domain::placed_event& plan);
  void book(const domain::placed_event& plan);
  void send(const request& r);

  scene& run_;
  checkers& checkers_;
  network& net_;
  const operator_client& operators_;
  chance dice_;
  sale_wishes wishes_;
  std::vector<request> sent_;
};

} // namespace sluice::simulation
