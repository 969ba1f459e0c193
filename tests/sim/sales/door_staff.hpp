// The door in the scenario `sales`. People show any ticket that they have ever had; staff scan twice, undo scans, and repeat old
// ones. The door is open during the sale, so that scans meet refunds, exchanges and reissues.
#pragma once

#include "sim/clients/client.hpp"

#include <set>

namespace sluice::simulation {

/// Owned by one run; lasts as long.
class door_staff {
public:
  door_staff(scene& run, checkers& all, network& net)
      : run_{run}, checkers_{all}, net_{net}, dice_{mix(run.options.seed) ^ 0x5A1E4} {}

  void begin();

private:
  void act();
  void print_tickets();
  void resend(const reservation_id& id);
  void send(const reservation_id& id, const test::any_message& m);

  scene& run_;
  checkers& checkers_;
  network& net_;
  chance dice_;
  std::set<std::pair<reservation_id, domain::ticket_key>> printed_;
  std::vector<domain::check_in_ticket> scans_;
  std::uint64_t mails_ = 0;
};

} // namespace sluice::simulation
