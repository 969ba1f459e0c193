#include "control/peer_network.hpp"

#include "control/folder_lock.hpp"
#include "core/assert.hpp"

#include <spdlog/spdlog.h>

#include <stdexcept>
#include <utility>

namespace sluice::control {

namespace {

constexpr std::chrono::seconds duplicate_certain{2}; // longer than peers take to notice that a node's host has died
constexpr std::chrono::seconds duplicate_timeout{1}; // for an answer from a process that may not exist

constexpr const char* duplicate_found =
    "another process is running as this node, on a copy of its data folder; together they would sell the same seats "
    "twice. Stop the process on the copy, and delete that folder";

bool is_loopback(const std::string& address) {
  try {
    return link::endpoint_from(address).address().is_loopback();
  } catch (const std::runtime_error&) {
    return false;
  }
}

} // namespace

peer_network::peer_network(const node::cluster_options& settings, storage::log_store& store)
    : settings_{settings}, store_{store}, address_{settings.peer_address}, is_removed_{store.get_fact(
                                                                                           node::removed_fact) == "1"} {
  if (settings_.cluster_tls.empty() && !is_loopback(settings_.peer_listen)) {
    if (!settings_.insecure_peers)
      throw node::start_failure{
          "nodes on different machines need TLS: give --cluster-ca, --cluster-cert and --cluster-key "
          "(`sluicectl cluster certs` makes them), or allow unencrypted connections with --insecure-peers"};
    spdlog::warn("peer.insecure listen={}: anyone who reaches this port can read and change everything; protect it "
                 "with --cluster-ca, --cluster-cert and --cluster-key",
                 settings_.peer_listen);
  }
  try {
    bind();
  } catch (const std::runtime_error& e) {
    throw node::start_failure{e.what()};
  }
  if (address_.empty())
    address_ = settings_.peer_listen.substr(0, settings_.peer_listen.rfind(':') + 1) + std::to_string(links_->port());
}

void peer_network::bind() {
  link::listener& listener = *this;
  link::settings options;
  options.listen = settings_.peer_listen;
  options.tls = settings_.cluster_tls;
  // With port 0, try the previous start's port first: the other nodes know it.
  if (auto previous = store_.get_fact("peer-port"); previous && options.listen.ends_with(":0")) {
    options.listen.replace(options.listen.size() - 1, 1, *previous);
    try {
      links_ = std::make_unique<link::links>(options, listener);
      return;
    } catch (const std::runtime_error&) {
      options.listen = settings_.peer_listen; // another process has taken it
    }
  }
  links_ = std::make_unique<link::links>(options, listener);
}

void peer_network::check_for_duplicate(const node::identity& who, node::home_folder& folder) {
  auto previous = store_.get_fact("peer-address");
  // If this process listens on the previous address itself, no other one can.
  if (previous && previous != address_ &&
      link::is_running_at(*previous, settings_.cluster_tls, {who.self, who.name, who.disk, 0, who.cluster, who.epoch},
                          duplicate_timeout))
    folder.refuse();
  folder.settle();
  store_.put_fact("peer-address", address_);
  if (settings_.peer_listen.ends_with(":0"))
    store_.put_fact("peer-port", std::to_string(links_->port()));
}

void peer_network::start(const node::identity& who, link::listener& transport, std::function<void()> on_connected) {
  transport_ = &transport;
  on_connected_ = std::move(on_connected);
  links_->set_self({who.self, who.name, who.disk, who.incarnation, who.cluster, who.epoch});
  links_->set_peers(who.peers);
  links_->start();
}

void peer_network::received(node_id from, std::uint64_t incarnation, const std::string& envelope) {
  transport_->received(from, incarnation, envelope);
}

void peer_network::opened(node_id to) {
  duplicate_since_.reset();
  transport_->opened(to);
  on_connected_();
}

void peer_network::renewed(node_id from) {
  transport_->renewed(from);
}

void peer_network::lost(node_id peer) {
  transport_->lost(peer);
}

void peer_network::turned_away(link::unwelcome why) {
  if (why == link::unwelcome::removed)
    is_removed_ = true;
  if (why != link::unwelcome::twin)
    return;
  auto now = std::chrono::steady_clock::now();
  if (!duplicate_since_)
    duplicate_since_ = now;
  else if (now - *duplicate_since_ > duplicate_certain)
    fail_stop(duplicate_found, __FILE__, __LINE__, "only one of them may run");
}

void peer_network::asked_to_join(const link::join_request& request, on_joined done) {
  transport_->asked_to_join(request, std::move(done));
}

} // namespace sluice::control
