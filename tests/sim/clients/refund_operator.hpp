// An operator who looks after the money: refunds seats and amounts, repeats those requests, resolves refunds that are owed,
// restores and assigns bookings, and cancels events. It also caps admission, as the node with the call budget does.
#pragma once

#include "sim/clients/client.hpp"
#include "sim/clients/operator_client.hpp"
#include "sim/provider/sim_provider.hpp"

#include <vector>

namespace sluice::simulation {

/// Owned by one run; lasts as long.
class refund_operator {
public:
  refund_operator(scene& run, const checkers& all, network& net, const operator_client& operators,
                  sim_provider& provider)
      : run_{run}, checkers_{all}, net_{net}, operators_{operators}, provider_{provider}, dice_{mix(run.options.seed) ^
                                                                                                0xACC7} {}

  void begin();

private:
  /// Repeats `action` during the storm, from feature level 5.
  void every(micros about, void (refund_operator::*action)());
  void act();
  void refund(const reservation_id& id, const booking& b);
  std::vector<domain::wanted_part> some_seats(const booking& b);
  void repeat();
  bool resolve(const reservation_id& id, const booking& b);
  void assign(const reservation_id& id);
  void stop_and_restore();
  void restore(const domain::placed_event& event, const domain::placed_block& block);
  void cancel_event();
  void cap();
  /// Null: it is not defined at the moment.
  const domain::placed_event* some_event();
  void to_owner(const reservation_id& id, const test::any_message& m);
  void send(
      const entity_ref& to, const test::any_message& m, network::handler done = [](const outcome&) {});

  scene& run_;
  const checkers& checkers_;
  network& net_;
  const operator_client& operators_;
  sim_provider& provider_;
  chance dice_;
  std::vector<domain::refund_reservation> sent_;
};

} // namespace sluice::simulation
