// What the routes need from the node that hosts them.
#pragma once

#include "core/entity.hpp"
#include "core/facts_seal.hpp"
#include "core/ids.hpp"
#include "core/result.hpp"
#include "core/time.hpp"
#include "rpc/cluster_admin.hpp"
#include "rpc/sale_request.hpp"

#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace sluice::http {

class feed_port;

/// What the node offers its bridges beyond the read models. Every function is thread-safe.
struct node_services {
  std::string version;
  std::string name;
  std::function<std::vector<std::string>()> not_ready;           // the reasons; empty: the node is ready
  std::function<std::optional<wall_time>()> payments_away_since; // empty: the provider answers every node
  std::function<std::string()> standing_still;                   // a warning about leaderless partitions, or empty
  std::function<bool(event_number)> stands_still;                // the event's partition has no leader
  std::function<std::vector<std::string>()> warnings;            // what an operator should know although it serves
  std::function<bool()> is_removed;                              // the cluster removed this node
  std::function<std::string(bool with_money)> metrics;           // Prometheus text, with or without revenue
  std::function<void(std::function<void(std::string)>)> describe_cluster; // JSON
  /// Both ask the leader of the event's partition and pass on its JSON, empty if it does not answer. With `older`, an
  /// earlier seal, the JSON also says whether that seal holds. `audit` of event 0 is the cluster's own audit.
  std::function<void(std::uint32_t event, const std::optional<facts_seal>& older, std::function<void(std::string)>)>
      verify;
  std::function<void(std::uint32_t event, const std::optional<facts_seal>& older, std::function<void(std::string)>)>
      audit;
  std::function<void(std::uint32_t event, std::function<void(std::string)>)> fairness; // likewise
  /// Likewise; a text that begins with "!" says why not. Facts of the line after that log index, one JSON a line.
  std::function<void(event_number, log_index after, std::function<void(std::string)>)> order_log;
  /// JSON: that the ticket is in the last statement.
  std::function<void(event_number, ticket_number, std::function<void(std::string)>)> order_proof;
  std::function<void(bool with_users, std::function<void(std::string)>)> list_entities;    // JSON; active ones only
  std::function<void(const entity_ref&, std::function<void(std::string)>)> inspect_entity; // JSON; empty: not active
  /// JSON of up to `limit` entries in this node's log of the partition: those after `after`, or else the latest.
  std::function<std::string(partition_id, std::optional<log_index> after, std::size_t limit)> inspect_log;

  feed_port* feed = nullptr;
  /// What is wrong with a webhook's URL; empty: nothing.
  std::function<std::string(const std::string& url)> complaint_about_receiver;
  /// Passes on the JSON of the node that leads the event, on any thread.
  std::function<void(const sale_request&, std::function<void(result<std::string>)>)> ask_sale;

  /// Passes on what the log stores in place of the card's number, empty if too many cards are kept. The node forgets
  /// the number after `longest` at the latest; see actors::card_keeper.
  std::function<void(std::string number, std::chrono::milliseconds longest, std::function<void(std::string name)>)>
      name_card;

  /// Both call back once, from any thread: with the manifest or an error; with {"backups": […]}.
  std::function<void(std::function<void(std::string manifest, std::string error)>)> make_backup;
  std::function<void(std::function<void(std::string)>)> list_backups;

  // Operations on the cluster; null where this node cannot do them. `done` is called once, from any thread, with an
  // error message for people, empty on success. Node 0 lets the cluster choose the new leader.
  std::function<void(partition_id, node_id to, rpc::on_done done)> transfer;
  std::function<void(event_number, partition_id to, rpc::on_moved done)> move;

  /// Calls `done` once, from any thread; with nothing if the leader of the event's partition does not answer.
  std::function<void(event_number, std::function<void(std::optional<rpc::event_place>)> done)> place;
  std::function<void(rpc::on_done done)> rebalance;
  /// The cluster's signing keys, as the catalogue has them, with new ones in front; empty: this node cannot read them.
  std::function<std::string(const std::string& wrapped)> renew_keys;
  /// Calls `done` once all reachable nodes know this revision of the event, or after a short timeout.
  std::function<void(const std::string& slug, std::uint32_t revision, std::function<void()> done)> spread;
  /// What each node reports of its edge, see edge_report; those that do not answer are left out.
  std::function<void(std::size_t most, std::function<void(std::vector<std::string>)> done)> edge_reports;
  std::function<std::string()> why_not_replace;               // what would be lost with its disk; empty: nothing
  std::function<void(node_id, rpc::on_done done)> may_remove; // empty error: the draining node holds no replica
};

} // namespace sluice::http
