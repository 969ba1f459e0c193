// Operators in the scenario `sales`: they withhold and release seats, cancel areas, exchange bookings for their buyers, and
// remove entries from waiting lists.
#pragma once

#include "sim/clients/client.hpp"
#include "sim/clients/operator_client.hpp"
#include "sim/sales/sale_wishes.hpp"

namespace sluice::simulation {

/// Owned by one run; lasts as long.
class box_office {
public:
  box_office(scene& run, checkers& all, network& net, const operator_client& operators)
      : run_{run}, checkers_{all}, net_{net},
        operators_{operators}, dice_{mix(run.options.seed) ^ 0x5A1E3}, wishes_{run, dice_.next()} {}

  void begin();

private:
  void act(const show& chosen, const domain::placed_event& plan);
  void set_off_sale(const domain::placed_event& plan);
  void cancel_area(const show& chosen, const domain::placed_event& plan);
  void exchange(const domain::placed_event& plan);
  void send(event_number event, const test::any_message& m);

  std::string fresh_key() { return "office-" + std::to_string(++keys_made_); }

  scene& run_;
  checkers& checkers_;
  network& net_;
  const operator_client& operators_;
  chance dice_;
  sale_wishes wishes_;
  std::uint64_t keys_made_ = 0;
};

} // namespace sluice::simulation
