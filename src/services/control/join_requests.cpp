#include "services/control/join_requests.hpp"

#include "base/core/text/text_id.hpp"
#include "base/core/time/wall_clock.hpp"
#include "base/crypto/crypto.hpp"
#include "base/logging/logging.hpp"
#include "formats/codec/message.hpp"
#include "services/control/policy/peer_address.hpp"
#include "sluice/peer.pb.h"

#include <chrono>
#include <optional>
#include <string>
#include <utility>
#include <variant>

namespace sluice::control {

namespace {

// The joining node waits for 15 s.
constexpr std::chrono::seconds probe_timeout{5};
constexpr std::chrono::seconds join_timeout{8};

std::string welcome_for(const domain::joined_reply& admitted, const join_context& context) {
  auto catalogue = context.models.catalogue();
  proto::Joined joined;
  joined.set_node(admitted.node.value);
  joined.set_cluster(catalogue->cluster_id);
  joined.set_epoch(catalogue->epoch);
  joined.set_partitions(context.who.partitions);
  joined.set_seal_key(context.who.seal_key);
  joined.set_generation(admitted.generation);
  joined.set_sealed_settings(catalogue->sealed_settings);
  joined.set_clone_of(context.who.clone_of);
  for (const auto& n : catalogue->nodes) {
    if (n.state == domain::node_state::removed || n.id == admitted.node)
      continue;
    auto& known = *joined.add_nodes();
    known.set_node(n.id.value);
    known.set_name(n.name);
    known.set_address(n.peer_address);
    known.set_disk(n.disk);
  }
  return joined.SerializeAsString();
}

/// `answer` makes the Joined for a node that the catalogue accepts.
void propose_join(const join_context& context, const domain::join_cluster& command,
                  std::function<std::string(const domain::reply&)> answer, link::listener::on_joined done) {
  auto on_reply = [answer = std::move(answer), done = std::move(done)](const std::optional<domain::reply>& reply) {
    if (!reply)
      return done({}, "the catalogue has no leader right now; try again");
    if (const auto* no = std::get_if<domain::refusal>(&*reply))
      return done({}, no->detail);
    done(answer(*reply), {});
  };
  context.catalogue.propose(command, join_timeout, std::move(on_reply));
}

/// The certificate is sent only if the catalogue would admit the node with this token and name.
void certify(const join_context& context, domain::join_cluster command, const link::join_request& request,
             link::listener::on_joined done) {
  auto shared = configuration::unseal_bundle(context.who.seal_key, context.models.catalogue()->sealed_settings);
  if (!shared)
    return done({},
                "this cluster issues no certificates; give the node --cluster-ca, --cluster-cert and --cluster-key");
  if (!configuration::is_signed_token(request.token,
                                      context.who.seal_key)) // anybody can ask, so it must cost no log entry
    return done({}, "the join token is unknown; copy it again, or ask for another");
  proto::Joined issued;
  issued.set_authorities(shared->trusted());
  try {
    issued.set_certificate(crypto::issue_certificate(shared->signer(), request.public_key, command.name, wall_now()));
  } catch (const std::runtime_error&) {
    return done({}, "the request for a certificate is invalid");
  }
  command.token_hash = crypto::sha256_hex(request.token);
  command.is_dry_run = true;
  propose_join(
      context, command, [bytes = issued.SerializeAsString()](const auto&) { return bytes; }, std::move(done));
}

} // namespace

void handle_join_request(const join_context& context, const link::join_request& request,
                         link::listener::on_joined done) {
  auto decoded = codec::decode<domain::catalogue_message>(request.command);
  auto* command = decoded ? std::get_if<domain::join_cluster>(&*decoded) : nullptr;
  if (command == nullptr || command->is_dry_run || !is_valid_name(command->name))
    return done({}, "the request to join is invalid");
  if (!request.public_key.empty())
    return certify(context, *command, request, std::move(done));
  if (context.uses_tls && request.certified != command->name)
    return done({}, "the certificate of the joining node is for '" + request.certified + "', not for '" +
                        command->name + "'");
  auto catalogue = context.models.catalogue();
  // The node must present the token itself, since its hash is in logs and backups.
  command->token_hash = crypto::sha256_hex(request.token);
  if (!catalogue->founded)
    return done({}, "this cluster is not founded yet; try again");
  if (auto why = why_not_admit(command->peer_address, context.who.name, context.network.address()); !why.empty())
    return done({}, why);
  logging::info("cluster.asked-to-join name={} peer-address={}", command->name, command->peer_address);
  auto welcome = [context](const domain::reply& admitted) {
    return welcome_for(std::get<domain::joined_reply>(admitted), context);
  };
  if (command->disk == 0) // the catalogue refuses disk 0
    return propose_join(context, *command, welcome, std::move(done));
  auto on_probed = [context, command = *command, welcome, done = std::move(done)](const std::string& error) {
    if (error.empty())
      return propose_join(context, command, welcome, done);
    done({}, "node '" + context.who.name + "' cannot reach this node at " + command.peer_address + " (" + error +
                 "); set --peer-address to the host and port at which the other nodes reach --peer-listen, and check "
                 "the firewall. The join token was not used");
  };
  context.network.links().probe(command->peer_address, command->disk, probe_timeout, std::move(on_probed));
}

} // namespace sluice::control
