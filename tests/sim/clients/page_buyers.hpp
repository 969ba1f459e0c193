// What buyers do with the link to a provider's page: they pay and return, close the tab, go back, walk away, or forge a return.
// The provider's webhooks about those pages arrive here too, since Sluice treats both as hints.
#pragma once

#include "sim/clients/client.hpp"
#include "sim/provider/sim_provider.hpp"

#include <set>
#include <string>

namespace sluice::simulation {

/// Owned by one run; lasts as long.
class page_buyers {
public:
  page_buyers(scene& run, const checkers& all, network& net, sim_provider& provider);

  static domain::checkout_terms terms(milliseconds window);

  /// The buyer has begun to pay by redirect. After the storm they pay as soon as they have the link.
  void await_link(const domain::reservation_reply& r, const std::string& user);

private:
  void poll(const reservation_id& id, const std::string& user, int times_left);
  void visit(const reservation_id& id, const std::string& user);
  void pay(const reservation_id& id, bool returns);
  void abandon(const reservation_id& id, const std::string& user);
  void forge_return(const reservation_id& id);
  void send_webhook(const reservation_id& id);
  void send_hint(const domain::payment_hint& hint);

  scene& run_;
  const checkers& checkers_;
  network& net_;
  sim_provider& provider_;
  chance dice_;
  std::set<reservation_id> awaited_;
};

} // namespace sluice::simulation
