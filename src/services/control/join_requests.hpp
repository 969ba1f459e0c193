// Admits new nodes to the cluster. Any node may be asked; the catalogue decides.
#pragma once

#include "cluster/link/links.hpp"
#include "platform/rpc/catalogue_port.hpp"
#include "platform/views/read_models.hpp"
#include "services/control/identity.hpp"
#include "services/control/peer_network.hpp"

namespace sluice::control {

struct join_context {
  const identity& who;
  const views::read_models& models;
  rpc::catalogue_port& catalogue;
  const peer_network& network;
  bool uses_tls = false;
};

/// Checks the request, dials the address that it names, and proposes it. Calls `done` once, from any thread,
/// with all that the new node needs to start or with the reason for the refusal.
void handle_join_request(const join_context& context, const link::join_request& request,
                         link::listener::on_joined done);

} // namespace sluice::control
