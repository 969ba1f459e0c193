// This node's membership in its cluster: bootstrap, announcement, following the catalogue, and removal.
#pragma once

#include "services/control/policy/actions.hpp"
#include "services/control/policy/observation.hpp"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace sluice::control {

/// What the node's store holds when the process starts.
struct stored_membership {
  bool founder = false;
  std::uint32_t founding_epoch = 1; // the epoch that this node bootstraps or waits for
  founding current{};
  std::uint32_t feature_level = 0;
  std::vector<peer_entry> peers{};
  std::string address{}; // this process's peer address; empty: the catalogue's entry is not compared with it
  std::string zone{};
  std::string version{}; // of this process
};

class membership {
public:
  explicit membership(stored_membership stored);

  /// Bootstraps the cluster if this node has to. After that, follows the catalogue and announces this node: once,
  /// and again whenever a new catalogue lists it at another address or in another zone.
  void step(const observation& seen, actions& out);

  /// `answered` false: the proposal timed out, and is repeated. A refusal counts: an earlier process bootstrapped.
  void on_bootstrap_reply(bool answered);
  /// `accepted` false: the proposal timed out or was refused, and is repeated.
  void on_announcement_reply(bool accepted);

  /// See the function of this name below. No other policy may run on a catalogue that is not current.
  bool is_current(const domain::catalogue_update& catalogue) const;

private:
  void bootstrap(const std::vector<local_replica>& replicas, actions& out);
  void follow(const cluster_view& view, actions& out);

  stored_membership stored_;
  std::shared_ptr<const domain::catalogue_update> followed_;
  bool is_bootstrap_proposed_ = false;
  bool is_announcement_proposed_ = false;
  bool is_announced_ = false;
  bool is_removal_stored_ = false;
};

/// False before the first bootstrap, and after a restore or recovery while the catalogue describes the former cluster.
bool is_current(const domain::catalogue_update& catalogue, std::uint32_t founding_epoch);

/// Whether the cluster's current catalogue lists the node as removed.
bool is_listed_as_removed(const domain::catalogue_update& catalogue, std::uint32_t founding_epoch, node_id node);

/// Why removing the node could lose data; empty: it certainly holds no replica.
std::string why_not_remove(const cluster_view& view, node_id node);

} // namespace sluice::control
