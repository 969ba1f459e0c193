// An operator's actions on the cluster. Each callback is called once, from any thread.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/result.hpp"
#include "domain/model/catalogue/catalogue_messages.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>

namespace sluice::rpc {

/// `error` is a message for the operator, and empty on success.
using on_done = std::function<void(std::string error)>;

enum class move_state : std::uint8_t { impossible, begun, under_way, done, not_now };
using on_moved = std::function<void(move_state, std::string error)>;

struct event_place {
  partition_id partition;
  std::string leader;                    // name of the node that leads the partition
  std::optional<partition_id> moving_to; // set during a move, while the event is paused
};

/// By option name. See settings::values.
using setting_values = std::map<std::string, std::string>;

/// The cluster's settings, and the CA that is stored with them. Each call fails if the cluster has none. Thread-safe.
class cluster_settings {
public:
  virtual ~cluster_settings() = default;

  /// Without the content of files.
  virtual result<setting_values> values() const = 0;
  /// Checks them, and calls `done` on another thread with the command that replaces them. An empty file keeps its content.
  virtual void change(setting_values wanted, std::function<void(result<domain::share_settings>)> done) = 0;
  /// The next step of replacing the CA; `is_last` says that only the new one is left after it.
  virtual result<domain::share_settings> renew_authority(bool& is_last) const = 0;
  /// The join token as a node needs it to get a certificate; unchanged if the cluster has no CA.
  virtual std::string complete_token(std::string token) const = 0;
};

/// Thread-safe.
class cluster_admin {
public:
  virtual ~cluster_admin() = default;

  /// The JSON of GET /admin/v1/cluster.
  virtual std::string describe() const = 0;
  /// Transfers leadership of the partition to node `to`, or to the best follower if `to` is 0.
  virtual void transfer(partition_id partition, node_id to, on_done done) = 0;
  virtual void rebalance(on_done done) = 0;
  /// Begins to move the event to another partition, or reports the state of that move.
  virtual void move(event_number event, partition_id to, on_moved done) = 0;
  /// Ends the suspension of an event after a fault.
  virtual void release(const std::string& event, on_done done) = 0;
  /// Finds the event's partition; nothing if that partition's leader does not answer.
  virtual void place(event_number event, std::function<void(std::optional<event_place>)> done) = 0;
  /// Calls `done` once all reachable nodes know this revision of the event, or after a short timeout.
  virtual void spread(const std::string& slug, std::uint32_t revision, std::function<void()> done) = 0;
  /// Adds new keys to the catalogue's encrypted signing keys. Empty: this node cannot decrypt them.
  virtual std::string renew_keys(const std::string& wrapped) const = 0;
  /// What would be lost with the disk of a node that is replaced; empty: nothing.
  virtual std::string why_not_replace() const = 0;
  /// Succeeds if the draining node has no replica left.
  virtual void may_remove(node_id node, on_done done) = 0;
  virtual cluster_settings& settings() = 0;
};

} // namespace sluice::rpc
