// The rules for the node itself and for sales. Those for the cluster are in cluster_rules.cpp.
#include "platform/diagnosis/diagnose.hpp"

#include "base/json/times.hpp"
#include "platform/diagnosis/wording.hpp"

#include <algorithm>
#include <iterator>

namespace sluice::diagnosis {

namespace {

// ---- readiness ------------------------------------------------------------------------------------------------------

constexpr const char* clock_fix = "synchronise the machines' clocks with NTP; no restart is needed";

/// "2.5 s ahead of"
std::string offset_text(milliseconds offset) {
  auto tenths = (std::chrono::abs(offset).count() + 50) / 100;
  return std::to_string(tenths / 10) + "." + std::to_string(tenths % 10) +
         (offset.count() > 0 ? " s ahead of" : " s behind");
}

/// A partition that is leaderless for long does not count while others are served: every node lacks it, so a load
/// balancer has no better choice.
std::vector<std::uint32_t> awaited_partitions(const readiness_observation& o) {
  std::vector<std::uint32_t> awaited;
  bool are_all_leaderless = o.leaderless.size() == o.has_leader.size();
  for (std::uint32_t p = 0; p < o.has_leader.size(); ++p)
    if (are_all_leaderless || (!o.has_leader[p] && !o.leaderless.contains(p)))
      awaited.push_back(p);
  return awaited;
}

std::vector<std::string> awaited_events(const readiness_observation& o) {
  std::vector<std::string> awaited;
  for (const auto& event : o.unloaded_events)
    if (!o.leaderless.contains(event.partition))
      awaited.push_back(event.slug);
  return awaited;
}

void check_leaders(const readiness_observation& o, findings& out) {
  auto awaited = awaited_partitions(o);
  if (awaited.empty())
    return;
  // The fix names the node's own address although it is public: without a leader the admin API is unavailable.
  if (awaited.size() == o.has_leader.size() && !o.unconnected_peers.empty()) {
    auto& f =
        add(out, code::waiting_for_peers,
            "this node has no leader for any partition, and waits for " + named("node", o.unconnected_peers),
            "start them, or check the network and that they can reach this node's --peer-address " + o.peer_address +
                "; if they have all moved, set --join to a new address; if they are lost for good, see: sluicectl "
                "cluster recover --help");
    f.detail = o.connection_errors;
    if (f.detail.find("certificate") != std::string::npos || f.detail.find("unknown ca") != std::string::npos)
      f.fix =
          "a certificate was refused: check that this node's is from the cluster's CA and has not expired, and that all nodes have the same ca.crt";
  }
  auto message = "partition " + std::to_string(awaited.front()) + " has no leader";
  awaited.erase(awaited.begin());
  if (!awaited.empty())
    message += (awaited.size() == 1 ? ", nor has " : ", nor have ") + named_partitions(awaited);
  add(out, code::waiting_for_leader, std::move(message), "if this lasts, see: sluicectl cluster status");
}

void check_keys(const readiness_observation& o, findings& out) {
  if (o.has_keys || o.has_old_data)
    return;
  if (o.awaits_comparison)
    add(out, code::restore_unverified, "sales are being compared with the payment provider",
        "if this lasts, check that the provider is reachable and lists its payments");
  else
    add(out, code::waiting_for_keys,
        o.is_first_start ? "the cluster is not founded yet" : "the cluster's shared keys have not arrived yet",
        "they arrive once partition 0 has a leader");
}

/// A card number never leaves the node that received it, so every ready node must be able to call the provider.
void check_payments(const readiness_observation& o, findings& out) {
  if (o.are_payments_suspended)
    add(out, code::payments_suspended,
        "this node takes no payments until a majority of the members confirms its payment provider",
        "start the other members, and give all nodes the same --payment-provider");
  if (o.is_cut_off_from_provider)
    add(out, code::provider_cut_off, "this node cannot reach the payment provider, although other nodes can",
        "check this machine's routes, firewall and DNS, and whether its key is refused");
}

void check_events(const readiness_observation& o, findings& out) {
  if (o.has_served) // a new event that is still loading does not take the node out of service
    return;
  if (auto awaited = awaited_events(o); !awaited.empty())
    add(out, code::events_loading, named("event", awaited) + (awaited.size() == 1 ? " is" : " are") + " not loaded yet",
        "wait for the partitions' leaders to send them");
}

// ---- the node's resources -------------------------------------------------------------------------------------------

void check_certificate(const certificate_observation& c, wall_time now, findings& out) {
  if (!c.load_error.empty()) {
    auto& f = add(out, code::certificate_not_loaded,
                  "the new certificate in " + c.file + " is not in use, and a restart would fail: " + c.load_error,
                  "correct the file; the node then reloads it");
    f.subject = c.file;
  }
  if (!c.expires || *c.expires - now >= certificate_notice)
    return;
  bool has_expired = *c.expires <= now;
  auto& f = add(out, has_expired ? code::certificate_expired : code::certificate_expiring,
                "a certificate in " + c.file + (has_expired ? " expired on " : " expires on ") +
                    json::to_text(*c.expires) + ", after which TLS connections that depend on it fail",
                "renew it, or remove it from the file if it is unused; the node reloads the file without a restart");
  f.subject = c.file;
  f.detail = c.name;
}

void check_connections(const connection_observation& c, findings& out) {
  auto limit = "its limit of " + counted(c.limit, "connection");
  bool is_descriptor_limit = c.reached_limit && !c.is_limit_configured;
  if (c.lacked_descriptors || is_descriptor_limit)
    add(out, code::descriptor_limit_reached,
        "this node refused clients for lack of file descriptors" + (is_descriptor_limit ? ", at " + limit : ""),
        "raise the limit on open files (LimitNOFILE or ulimit -n) and restart the node, or add a bridge");
  if (c.reached_limit && c.is_limit_configured)
    add(out, code::connection_limit_reached, "this node refused clients at " + limit,
        "raise --max-connections and restart the node, or add a bridge");
  if (c.dropped_handshakes)
    add(out, code::handshakes_dropped, "this node dropped clients that had waited too long for their TLS handshake",
        "if this lasts, add a bridge, give the node more cores, or terminate TLS in a proxy");
}

void check_backups(const backup_observation& b, findings& out) {
  if (b.is_overdue)
    add(out, code::backup_overdue,
        "this node's scheduled backup is overdue, and " +
            (b.latest ? "its latest is of " + json::to_text(*b.latest) : "it has none"),
        "find the cause with: sluicectl backup create")
        .detail = b.failure;
}

findings diagnose_node(const node_observation& o) {
  findings out;
  if (!o.rolled_back_partitions.empty())
    add(out, code::node_rolled_back,
        "this node's data was rolled back, as by a disk snapshot, so it does not vote in " +
            named_partitions(o.rolled_back_partitions),
        "keep the other nodes running until it has caught up");
  if (o.clock_jump.count() != 0)
    add(out, code::clock_jumped,
        "this machine's clock is " + offset_text(o.clock_jump) + " the time that the node uses", clock_fix);
  if (o.clock_dispute.count() != 0)
    add(out, code::clocks_differ,
        "this node's clock is " + offset_text(o.clock_dispute) + " that of node " + o.disputing_node +
            ", and no majority shows which is right",
        clock_fix);
  if (!o.future_partitions.empty())
    add(out, code::log_time_ahead,
        "the log of " + named_partitions(o.future_partitions) +
            " has a time in the future, so scheduled steps of its events happen early",
        "check the clocks; the leader corrects the time once most of them agree");
  for (const auto& peer : o.rejected_peers) {
    auto& f = add(out, code::peer_rejected, "this node rejects connections from node " + peer,
                  "stop that process, or correct its settings. If this cluster was recovered or restored from that "
                  "node's cluster, both sell the same seats");
    f.subject = peer.substr(0, peer.find(':'));
  }
  if (!o.distrustful_peers.empty())
    add(out, code::certificate_not_accepted,
        "with its reloaded certificates, this node cannot connect to " + named("node", o.distrustful_peers) +
            ", so it would be cut off after a restart",
        "restart no node; give this one a certificate from the cluster's CA, and all nodes a ca.crt that lists it");
  if (!o.own_settings.empty())
    add(out, code::settings_not_applied,
        "this node's own configuration overrides the cluster's settings: " + listed(o.own_settings),
        "move these options to the cluster's settings or delete them, and restart the node")
        .subject = "own configuration";
  if (o.is_ca_renewal_unfinished)
    add(out, code::settings_not_applied,
        "the replacement of the CA is unfinished, so this node still trusts the old one",
        "run again: sluicectl cluster renew-ca")
        .subject = "CA";
  for (const auto& certificate : o.certificates)
    check_certificate(certificate, o.now, out);
  check_connections(o.connections, out);
  check_backups(o.backups, out);
  for (const auto& zone : o.missing_time_zones)
    add(out, code::time_zone_missing, "this node lacks the time zone " + zone + ", and writes its events' times in UTC",
        "install or upgrade the packages tzdata and, where it exists, tzdata-legacy; then restart the node")
        .subject = zone;
  return out;
}

// ---- sales ----------------------------------------------------------------------------------------------------------

std::string fix_for_queue(const sale_observation& sale) {
  if (sale.queue.awaits_draw)
    return "its raffle waits for the draw; see: sluicectl event draw " + sale.id + " --help";
  if (sale.queue.is_at_cap)
    return "it is at its limit of active users; raise that with: sluicectl event set " + sale.id + " --max-active N";
  return "see: sluicectl event show " + sale.id;
}

void check_sale(const sale_observation& sale, findings& out) {
  auto report = [&](code id, const std::string& what, std::string fix) {
    add(out, id, "event " + sale.id + what, std::move(fix)).subject = "event " + sale.id;
  };
  if (sale.payments_stuck > 0)
    report(code::payments_unresolved, " has " + counted(sale.payments_stuck, "payment") + " whose outcome is unknown",
           "look them up at the payment provider; see: sluicectl deadletter list");
  if (sale.refunds_failed > 0) // without the amount, since anyone may read this
    report(code::money_owed,
           " owes buyers money: " + counted(sale.refunds_failed, "refund") + " failed or may have failed",
           "see: sluicectl refund list " + sale.id + " --owed");
  if (sale.refunds_unassigned > 0)
    report(code::money_unassigned,
           " has " + counted(sale.refunds_unassigned, "refund") +
               " from the provider's dashboard that nobody has assigned",
           "see: sluicectl report open " + sale.id);
  if (sale.rebookings_failed > 0)
    report(code::rebooking_failed,
           " has " + counted(sale.rebookings_failed, "rebooking") + " whose old tickets were not returned",
           "find \"rebooking failed\" in: sluicectl audit " + sale.id);
  const std::string restored = " was restored, and its blocks are off sale until ";
  if (sale.awaits_orders)
    report(code::sale_restored, restored + "the shop has sent its orders again",
           "then run: sluicectl reconcile " + sale.id + " --accept orders --reason TEXT");
  else if (sale.awaits_operator)
    report(code::sale_restored, restored + "an operator has repeated the changes made since the backup",
           "then run: sluicectl reconcile " + sale.id + " --repair");
  else if (sale.awaits_list)
    report(code::sale_restored, restored + "the payment provider's list has caught up",
           "see: sluicectl reconcile " + sale.id);
  else if (sale.has_mismatches)
    report(code::sale_inconsistent,
           sale.has_stopped_blocks    ? " failed reconciliation, and blocks are off sale"
           : sale.has_frozen_bookings ? " failed reconciliation, and bookings are frozen"
                                      : " failed reconciliation",
           "see the mismatches with: sluicectl reconcile " + sale.id);
  if (auto seconds = static_cast<std::uint64_t>(sale.queue.stalled_for / std::chrono::seconds{1}); seconds > 0)
    report(code::queue_stalled,
           " has admitted nobody for " +
               (seconds < 120 ? counted(seconds, "second") : counted(seconds / 60, "minute")) + ", with " +
               std::to_string(sale.queue.waiting) + " waiting",
           fix_for_queue(sale));
  if (sale.dominant_share > 0)
    report(code::client_dominates,
           " has one address or network with " + std::to_string(sale.dominant_share) +
               " % of its queue, visits, held stock or buyers",
           "it may be a script, a campus, or a proxy that --trusted-proxy lacks; see: sluicectl fairness " + sale.id);
  else if (sale.only_slowed >= 10)
    report(
        code::buyers_slowed,
        " has " + std::to_string(sale.only_slowed) + " people waiting only because their clients are over their shares",
        "if they are a campus or an office, add it to sharedAddresses, and let them join again; see: sluicectl fairness " +
            sale.id);
  if (sale.lacks_addresses)
    report(code::proxy_not_trusted, " cannot apply fairShare, since its visitors all seem to come from one proxy",
           "start every node with --trusted-proxy and the proxy's address, and let the proxy send X-Forwarded-For");
  if (sale.is_before_opening && !sale.warm_up_failure.empty())
    report(code::warm_up_failed, " failed its warm-up: " + sale.warm_up_failure,
           sale.requires_warm_up ? "it opens once the cause is removed, or with: sluicectl event open " + sale.id
                                 : "remove the cause before the sale opens");
}

void check_consumer(const std::string& warning, findings& out) {
  auto id = warning.find(late_notices_text) != std::string::npos ? code::notices_late : code::consumer_failing;
  add(out, id, warning).subject = warning.substr(0, warning.find(' ', warning.find(' ') + 1));
}

void append(findings& to, findings more) {
  to.insert(to.end(), std::make_move_iterator(more.begin()), std::make_move_iterator(more.end()));
}

findings about_node(const std::string& name, findings all) {
  for (auto& f : all)
    f.node = name;
  return all;
}

} // namespace

findings diagnose_readiness(const readiness_observation& o) {
  findings out;
  if (o.is_removed) { // any other reason follows from that
    add(out, code::node_removed, "this node was removed from its cluster",
        "stop it; to use the machine again, add it as a new node with an empty data folder");
    return about_node(o.node, std::move(out));
  }
  if (o.is_stopping)
    add(out, code::node_stopping, "the node is stopping");
  if (o.clock_error.count() != 0)
    add(out, code::clock_wrong, "this node's clock is " + offset_text(o.clock_error) + " the other nodes' clocks",
        clock_fix);
  if (o.has_old_data) // first, since a refused old node also causes the following
    add(out, code::waiting_for_peers, "the cluster's data is from before version 1.1, and waits to be upgraded",
        "this takes ten seconds if a node is down; if it lasts, stop all nodes once, and start each with this version");
  if (o.are_replicas_starting)
    add(out, code::replicas_starting, "partitions are starting", "wait for them to load their data");
  check_leaders(o, out);
  if (!o.cut_off.empty())
    add(out, code::node_cut_off,
        "this node is cut off from the leader of " + named_partitions(o.cut_off) +
            (o.unconnected_peers.empty() ? "" : ", and has no connection to " + named("node", o.unconnected_peers)),
        "check that the other nodes run, and the network and firewalls in both directions");
  check_keys(o, out);
  check_events(o, out);
  check_payments(o, out);
  if (o.is_comparing_clocks)
    add(out, code::clock_unchecked, "this node is comparing its time with the other nodes");
  return about_node(o.node, std::move(out));
}

bool is_loaded(const readiness_observation& o) {
  return !o.are_replicas_starting && awaited_partitions(o).empty() && awaited_events(o).empty();
}

bool has_started(const readiness_observation& o) {
  return o.has_served || (o.has_keys && !o.is_removed && is_loaded(o));
}

findings diagnose(const observation& o) {
  auto out = diagnose_readiness(o.readiness);
  if (o.readiness.is_removed) // what it knows of the cluster is out of date
    return out;
  append(out, about_node(o.readiness.node, diagnose_node(o.node)));
  append(out, diagnose_cluster(o.cluster));
  for (const auto& sale : o.sales)
    check_sale(sale, out);
  for (std::size_t i = 0; i < o.consumer_warnings.size(); ++i) {
    check_consumer(o.consumer_warnings[i], out);
    out.back().detail = i < o.consumer_details.size() ? o.consumer_details[i] : "";
  }
  if (!o.live_faults.empty()) { // only operators may learn what is open to abuse
    auto& f = add(out, code::sale_unsafe, "a sale does not meet the requirements of a live cluster",
                  "see: sluicectl cluster status");
    for (const auto& [fault, events] : o.live_faults)
      f.detail.append(f.detail.empty() ? "" : ". ").append(named("event", events)).append(": ").append(fault);
  }
  append(out, diagnose_logins(o));
  append(out, diagnose_erasures(o.overdue_erasures));
  append(out, diagnose_continuous_backup(o));
  append(out, diagnose_faults(o));
  append(out, about_node(o.readiness.node, diagnose_store(o)));
  for (const auto& d : o.alert_destinations) {
    auto& f = add(out, code::alert_delivery_failing, "alerts do not reach the destination " + d.name,
                  "find the cause with: sluicectl alerts test");
    f.subject = "destination " + d.name;
    f.detail = d.error;
  }
  return out;
}

} // namespace sluice::diagnosis
