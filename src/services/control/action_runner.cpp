#include "services/control/action_runner.hpp"

#include "base/core/assert.hpp"
#include "base/core/text/text_id.hpp"
#include "base/crypto/crypto.hpp"
#include "base/logging/logging.hpp"
#include "domain/catalogue/lost_event.hpp"
#include "domain/model/feature_level.hpp"
#include "platform/auth/tokens.hpp"
#include "platform/version/version.hpp"
#include "services/control/backup.hpp"
#include "services/control/local_partitions.hpp"

#include <chrono>
#include <optional>
#include <set>
#include <variant>

namespace sluice::control {

namespace {

constexpr std::chrono::seconds proposal_timeout{5};
constexpr std::chrono::seconds lost_event_timeout{1};

} // namespace

policies action_runner::load_policies() const {
  const auto& who = parts_.who;
  stored_membership stored{.founder = who.founder,
                           .founding_epoch = who.founding_epoch,
                           .current = {who.cluster, who.epoch},
                           .feature_level = who.feature_level};
  stored.address = parts_.network.address();
  stored.zone = parts_.zone;
  stored.version = version::program_version();
  for (const auto& p : who.peers)
    stored.peers.push_back({p.node, p.name, p.address, p.disk});
  std::set<partition_id> departed;
  for (std::uint32_t p = 0; p < who.partitions; ++p)
    if (parts_.store.get_fact(left_fact({p})) == "1") {
      departed.insert(partition_id{p});
      parts_.published.set_left({p}, true);
    }
  policies loaded;
  loaded.membership = membership{std::move(stored)};
  loaded.placer = replica_placer{std::move(departed)};
  if (who.founder && who.looked_through < who.founding_epoch)
    loaded.sweeper = lost_event_sweeper{who.founding_epoch};
  return loaded;
}

void action_runner::service_requests() {
  parts_.catalogue.tick();
  parts_.transport.tick();
  parts_.network.tick();
}

observation action_runner::observe(host_time now) {
  auto status = parts_.status();
  auto verdict = parts_.published.verdict();
  status.set_payments_suspended(verdict.payments_suspended);
  status.set_settings_differ(verdict.settings_differ);
  parts_.observer.set_own_status(std::move(status));
  return {now, parts_.observer.view(), local_replicas(parts_.replicas())};
}

void action_runner::execute(const action& what, const controller_ref& reply_to) {
  std::visit(
      [&](const auto& a) {
        if constexpr (requires { this->run(a, reply_to); })
          this->run(a, reply_to);
        else
          this->run(a);
      },
      what);
}

// ---- membership -----------------------------------------------------------------------------------------------------

void action_runner::run(const propose_bootstrap& a, const controller_ref& reply_to) {
  const auto& who = parts_.who;
  domain::found_cluster command;
  command.last_event = a.last_event;
  auto inherited = load_inherited(parts_.store, who.founding_epoch);
  command.cluster_id =
      inherited ? inherited->cluster : parts_.store.get_fact(first_id_fact).value_or(new_cluster_id(who.is_test));
  command.wrapped_keys = inherited && !inherited->wrapped_keys.empty()
                             ? inherited->wrapped_keys
                             : crypto::seal(who.seal_key, auth::key_ring::generate());
  if (!who.admin_key.empty())
    command.admin_key_hash = crypto::sha256_hex(who.admin_key);
  command.epoch = who.founding_epoch;
  command.recovered = parts_.store.get_fact("recovered").value_or(std::string{});
  command.is_clone = !parts_.store.get_fact(clone_fact).value_or("").empty() && command.recovered.empty();
  if (!command.recovered.empty())
    command.keys = domain::old_keys::prevail;
  else if (who.founding_epoch > 1 && (command.is_clone || !(inherited && inherited->is_to_end)))
    command.keys = domain::old_keys::end;
  domain::node_entry first;
  first.id = who.self;
  first.name = who.name;
  first.peer_address = parts_.network.address();
  first.http_address = parts_.http_address;
  first.disk = who.disk;
  first.version = version::program_version();
  first.feature_level = domain::feature_level();
  command.first = std::move(first);
  parts_.catalogue.propose(command, proposal_timeout, [reply_to](const std::optional<domain::reply>& reply) {
    reply_to.send(bootstrap_replied{reply.has_value()});
  });
}

void action_runner::run(const propose_announcement&, const controller_ref& reply_to) {
  const auto& who = parts_.who;
  domain::announce_node command;
  command.id = who.self;
  command.name = who.name;
  command.peer_address = parts_.network.address();
  command.http_address = parts_.http_address;
  command.disk = who.disk;
  command.role = parts_.is_bridge ? domain::node_role::bridge : domain::node_role::member;
  command.version = version::program_version();
  command.feature_level = domain::feature_level();
  if (parts_.published.feature_level() >= domain::oldest_served_level) // older data cannot hold a zone yet
    command.zone = parts_.zone;
  auto on_reply = [reply_to, self = who.self](const std::optional<domain::reply>& reply) {
    const auto* no = reply ? std::get_if<domain::refusal>(&*reply) : nullptr;
    if (no != nullptr && (no->why == errc::disk_retired || no->why == errc::version_too_old))
      fail_stop("the cluster refuses this node: " + no->detail, __FILE__, __LINE__, "starting it again does not help");
    if (no != nullptr)
      logging::warn("cluster.not-announced node={} why={}; it keeps trying: compare its name and addresses with: "
                    "sluicectl cluster status",
                    self.value, no->detail);
    reply_to.send(announcement_replied{reply && no == nullptr});
  };
  parts_.catalogue.propose(command, proposal_timeout, std::move(on_reply));
}

void action_runner::run(const propose_activation& a) {
  parts_.catalogue.propose(domain::activate_feature{a.level, "node " + parts_.who.name}, level_activator::retry_after,
                           [](const auto&) {});
}

void action_runner::run(const announce_absent_node& a) {
  const auto& n = a.node;
  logging::warn("cluster.upgraded-without name={}: start that node with this version, or remove it", n.name);
  parts_.catalogue.propose(domain::announce_node{n.id, n.name, n.peer_address, n.http_address, n.disk, n.role,
                                                 n.version, domain::oldest_served_level},
                           level_activator::retry_after, [](const auto&) {});
}

void action_runner::run(const store_founding& a) {
  const auto& who = parts_.who;
  remember_cluster(parts_.store, a.value.cluster, a.value.epoch);
  parts_.network.links().set_self({who.self, who.name, who.disk, who.incarnation, a.value.cluster, a.value.epoch});
}

void action_runner::run(const store_feature_level& a) {
  if (auto why = too_old_for(a.level); !why.empty())
    fail_stop(why, __FILE__, __LINE__, "install the newer version and start it again");
  remember_feature_level(parts_.store, a.level);
  logging::info("cluster.feature-level level={}", a.level);
  parts_.published.raise_feature_level(a.level);
}

void action_runner::run(const refuse_nodes& a) {
  parts_.network.links().set_removed(a.removed);
}

void action_runner::run(const set_peers& a) {
  std::vector<link::peer> peers;
  peers.reserve(a.peers.size());
  for (const auto& p : a.peers)
    peers.push_back({p.node, p.name, p.address, p.disk});
  remember_peers(parts_.store, peers);
  parts_.network.set_peers(peers);
}

void action_runner::run(const confirm_following& a) {
  parts_.published.set_founding(a.value, true);
}

void action_runner::run(const store_removal&) {
  parts_.network.mark_removed();
  if (parts_.store.get_fact(removed_fact) != "1")
    parts_.store.put_fact(removed_fact, "1");
  logging::warn("cluster.removed node={} name={}: it no longer serves requests; stop it. To bring it back, let it join "
                "with an empty data folder",
                parts_.who.self.value, parts_.who.name);
}

void action_runner::run(const send_status&) {
  parts_.transport.tell_status(*parts_.observer.own_status());
}

// ---- replicas and leaders -------------------------------------------------------------------------------------------

void action_runner::run(const change_replicas& a) {
  tell_partition(parts_.routes, a.partition, actors::replicate_on{a.target});
}

void action_runner::run(const propose_liveness& a) {
  if (a.liveness == domain::liveness::dead)
    logging::warn("cluster.member-dead name={}: other members take its replicas", parts_.observer.name_of(a.node));
  // The detector repeats it in its next round, if it still holds.
  parts_.catalogue.propose(domain::set_liveness{a.node, a.liveness}, replica_placer::interval, [](const auto&) {});
}

void action_runner::run(const store_departure& a) {
  parts_.store.put_fact(left_fact(a.partition), a.has_left ? "1" : "");
  parts_.published.set_left(a.partition, a.has_left);
  if (a.has_left)
    logging::info(
        "partition.left partition={} term={} index={}: other nodes hold it now, and this node's copy is outdated",
        a.partition.value, a.at.term, a.at.applied);
}

void action_runner::run(const delete_replica& a) {
  tell_partition(parts_.routes, a.partition, actors::vacate_replica{{a.members_term, a.members_index}});
}

void action_runner::run(const transfer_leadership& a) {
  logging::info("partition.hand-over partition={} term={} index={} to={}{}", a.partition.value, a.at.term, a.at.applied,
                a.to.value, a.reason.empty() ? "" : ": this node " + std::string{a.reason});
  tell_partition(parts_.routes, a.partition, actors::hand_over{a.to});
}

void action_runner::run(const report_leaderless& a) {
  parts_.published.set_leaderless(a.partition, true);
  logging::warn("partition.leaderless partition={} term={} index={}: its events stand still until a majority of its "
                "voters is running; see: sluicectl cluster status",
                a.partition.value, a.at.term, a.at.applied);
}

void action_runner::run(const report_led_again& a) {
  parts_.published.set_leaderless(a.partition, false);
  logging::info("partition.led-again partition={} term={} index={} leader={}", a.partition.value, a.at.term,
                a.at.applied, a.leader.value);
}

void action_runner::run(const report_takeover& a) {
  std::string partitions;
  for (auto p : a.partitions)
    partitions += (partitions.empty() ? "" : ",") + std::to_string(p.value);
  logging::info("partition.taken-over partitions={} leader={} before={}{}", partitions,
                parts_.observer.name_of(a.leader), parts_.observer.name_of(a.previous),
                a.is_previous_connected ? "" : ": that node cannot be reached");
}

// ---- settings and the payment provider ------------------------------------------------------------------------------

void action_runner::run(const apply_settings_verdict& a) {
  parts_.published.set_verdict(a.value);
}

void action_runner::run(const probe_provider& a) {
  parts_.published.set_probe_wanted(a.is_wanted);
}

void action_runner::run(const apply_account_verdict& a) {
  parts_.published.set_accounts(a);
}

// ---- lost events ----------------------------------------------------------------------------------------------------

void action_runner::run(const locate_event& a, const controller_ref& reply_to) {
  parts_.events.locate(a.event.number, [reply_to, event = a.event](const event_location& where) {
    reply_to.send(event_located{event, where});
  });
}

void action_runner::run(const remove_lost_event& a, const controller_ref& reply_to) {
  logging::warn(
      "event.lost event={} number={} partition={}: its data did not survive the recovery or restore, so it is "
      "removed from the list; apply its definition again",
      a.event.slug, a.event.number.value, a.partition.value);
  domain::event_summary gone;
  gone.event = a.event.number;
  gone.slug = a.event.slug;
  gone.removed = true;
  gone.by =
      std::string{domain::lost_in_recovery} + "partition " + std::to_string(a.partition.value) + " has no data of it";
  parts_.catalogue.propose(gone, lost_event_timeout,
                           [reply_to, event = a.event.number](const std::optional<domain::reply>&) {
                             reply_to.send(removal_timed_out{event});
                           });
}

void action_runner::run(const store_sweep& a) {
  parts_.store.put_fact("looked-through", std::to_string(a.epoch));
}

} // namespace sluice::control
