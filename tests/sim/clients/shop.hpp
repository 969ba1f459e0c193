// The server of a shop that takes the money itself. It pins holds and books them, repeats its orders, sends a second order or a
// wrong amount, gives up, and comes too late.
#pragma once

#include "sim/clients/client.hpp"

#include <string>

namespace sluice::simulation {

/// Owned by one run; lasts as long.
class shop {
public:
  shop(scene& run, const checkers& all, network& net)
      : run_{run}, checkers_{all}, net_{net}, dice_{mix(run.options.seed) ^ 0xACC5} {}

  /// A buyer is handed over with their hold. After the storm the shop books it at once.
  void check_out(const hold_id& hold, std::int64_t amount, const std::string& user);

private:
  struct order {
    hold_id hold;
    std::string user;
    std::string id;
    std::int64_t amount = 0;
    std::string currency = {};
    std::vector<domain::wanted_part> items = {}; // for the case that the hold has ended
  };

  void begin_checkout(const order& o);
  void take_payment(const order& o, milliseconds window);
  bool meets_stop(const order& o) const;
  void book_during_stop(const order& o);
  void book(const order& o, micros after);
  void release(const order& o, micros after);
  void send(
      const order& o, network::maker make, network::handler done = [](const outcome&) {});
  reservation_id fresh_id(const hold_id& hold);

  scene& run_;
  const checkers& checkers_;
  network& net_;
  chance dice_;
  std::uint32_t orders_made_ = 0;
};

} // namespace sluice::simulation
