// A node's readiness, findings and metrics.
#pragma once

#include "base/core/event_filter.hpp"
#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"
#include "domain/model/going_live/requirements.hpp"
#include "platform/diagnosis/finding.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace sluice::rpc {

enum class audience : std::uint8_t { anyone, operators };

/// Thread-safe; no function blocks.
class health {
public:
  virtual ~health() = default;

  /// The reasons why the node is not ready to serve; empty: it is ready.
  virtual std::vector<std::string> not_ready() const = 0;
  /// What is wrong with the node, the cluster or a sale, including the reasons why the node is not ready.
  virtual diagnosis::findings findings(audience readers) const = 0;
  /// Since when the payment provider has not answered some node; empty: it answers all of them.
  virtual std::optional<wall_time> payments_away_since() const = 0;
  /// A warning that lists the partitions without a leader; empty: there are none.
  virtual std::string leaderless_warning() const = 0;
  /// Whether the event's partition has had no leader for longer than an election takes.
  virtual bool is_leaderless(event_number event) const = 0;
  /// Whether the cluster has removed this node.
  virtual bool is_removed() const = 0;
  /// What decides whether the cluster is fit to sell for real, without its consumers.
  virtual domain::cluster_setup setup() const = 0;
  /// The metrics of the node and of those events, in Prometheus' text format.
  virtual std::string metrics(bool with_revenue, const sluice::metrics::event_filter& events) const = 0;
};

} // namespace sluice::rpc
