#include "services/control/peer_network.hpp"

#include "base/core/assert.hpp"
#include "base/logging/logging.hpp"
#include "platform/configuration/folder.hpp"
#include "services/control/folder_lock.hpp"
#include "services/control/policy/peer_address.hpp"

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

void check_certificates(const cluster_options& settings) {
  const auto& files = settings.cluster_tls;
  bool is_managed = files.ca == configuration::folder{settings.data}.authorities_file();
  auto copy_ca = "copy " + files.ca + " from the data folder of another node";
  auto replace =
      "put back a copy of " + files.certificate + ", or replace the node: sluicectl cluster replace " + settings.name;
  bool is_trusted = true;
  try {
    auto tls = link::make_tls(files);
    is_trusted = !is_managed || link::trusts_itself(*tls);
  } catch (const std::runtime_error& e) {
    std::string cause = e.what();
    throw start_failure{cause + "; " +
                        (!is_managed                ? "check the file, or issue it again"
                         : cause.contains(files.ca) ? copy_ca
                                                    : replace)};
  }
  if (!is_trusted)
    throw start_failure{"the cluster's CA does not accept this node's certificate, so one of them is damaged; " +
                        copy_ca + ". If that does not help, " + replace};
}

} // namespace

peer_network::peer_network(const cluster_options& settings, storage::log_store& store)
    : settings_{settings}, store_{store}, address_{settings.peer_address}, is_removed_{store.get_fact(removed_fact) ==
                                                                                       "1"} {
  bool is_new = !store_.get_fact("node") && !store_.get_fact("partitions");
  if (is_new && !settings_.join.empty())
    require_join_token(settings_);
  if (settings_.cluster_tls.empty() && !is_loopback(settings_.peer_listen)) {
    if (!settings_.insecure_peers)
      throw start_failure{
          "nodes on different machines need TLS: run `sluicectl cluster setup`, or give --cluster-ca, --cluster-cert and --cluster-key "
          "(`sluicectl cluster certs` makes them), or allow unencrypted connections with --insecure-peers"};
    logging::warn("peer.insecure listen={}: anyone who reaches this port can read and change everything; protect it "
                  "with --cluster-ca, --cluster-cert and --cluster-key",
                  settings_.peer_listen);
  }
  try {
    if (is_new && !settings_.join.empty() && !settings_.authority_fingerprint.empty())
      request_certificate(store_, settings_);
    check_certificates(settings_);
    bind();
  } catch (const std::runtime_error& e) {
    throw start_failure{e.what()};
  }
  if (address_.empty())
    address_ = settings_.peer_listen.substr(0, settings_.peer_listen.rfind(':') + 1) + std::to_string(links_->port());
  check_address(is_new);
  // The member that is asked to admit this node probes its address first. Without a cluster id, the links refuse peers.
  if (is_new && !settings_.join.empty()) {
    links_->set_self({{}, settings_.name, disk_id(store_), 0, {}, 0});
    links_->start();
  }
}

void peer_network::check_address(bool is_new) const {
  auto decision = decide_address({.address = address_,
                                  .is_explicit = !settings_.peer_address.empty(),
                                  .is_new = is_new,
                                  .joins = !settings_.join.empty(),
                                  .has_peers = !store_.get_fact("peers").value_or(std::string{}).empty(),
                                  .previous = store_.get_fact("peer-address")});
  if (decision.what == address_decision::action::refuse)
    throw start_failure{decision.message};
  if (decision.what == address_decision::action::warn)
    logging::warn("peer.undialable address={}: {}", address_, decision.message);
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

void peer_network::check_for_duplicate(const identity& who, home_folder& folder) {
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

void peer_network::start(const identity& who, link::listener& transport, std::function<void()> on_connected) {
  on_connected_ = std::move(on_connected);
  addresses_ = std::make_unique<address_exchange>(who, address_, settings_.join, *links_, store_);
  transport_ = &transport;
  links_->set_self({who.self, who.name, who.disk, who.incarnation, who.cluster, who.epoch});
  addresses_->start();
  links_->start();
}

std::vector<link::peer_state> peer_network::awaited_peers() const {
  auto peers = links_->peer_states();
  std::erase_if(peers, [](const link::peer_state& p) { return p.outbound && p.inbound; });
  for (auto& p : peers)
    if (p.outbound)
      p.error = "it answers, but does not connect to this node at " + address_;
  return peers;
}

void peer_network::received(node_id from, std::uint64_t incarnation, const std::string& envelope) {
  transport_.load()->received(from, incarnation, envelope);
}

void peer_network::opened(node_id to) {
  duplicate_since_.reset();
  transport_.load()->opened(to);
  on_connected_();
}

void peer_network::renewed(node_id from) {
  transport_.load()->renewed(from);
}

void peer_network::lost(node_id peer) {
  transport_.load()->lost(peer);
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

void peer_network::addresses_received(node_id from, const std::string& addresses) {
  learn_addresses(from, addresses);
}

void peer_network::asked_to_join(const link::join_request& request, on_joined done) {
  if (transport_ == nullptr)
    return done({}, "the node at this address is not a member itself yet; --join must name another, running node");
  transport_.load()->asked_to_join(request, std::move(done));
}

} // namespace sluice::control
