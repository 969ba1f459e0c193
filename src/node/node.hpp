// A whole node. It constructs, starts and stops the components, and does nothing else.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>

namespace sluice::actors {
class router;
} // namespace sluice::actors

namespace sluice::views {
class read_models;
} // namespace sluice::views

namespace sluice::node {

struct config;

/// Runs from its constructor until `stop`, on threads of its own. The constructor throws start_failure or `finished`.
class node {
public:
  /// The node calls `restart`, from any thread, when it should stop and start again: for the cluster's new settings, or to
  /// rebuild its store. It calls `restart_at_once` when it cannot go on with its damaged store; without that, it aborts.
  explicit node(
      const config& settings, std::function<void()> restart = [] {}, std::function<void()> restart_at_once = {});
  ~node();

  /// Transfers leadership, finishes open requests, takes checkpoints so that the next start is quick, and closes the
  /// store. A second call does nothing.
  void stop();

  /// Reloads the certificates for clients and for other nodes. One that fails to load stays as it is.
  void reload_certificates();

  std::uint16_t port() const;

  // For tools that run a node in their own process.
  actors::router& routes();
  views::read_models& models();

private:
  struct components;

  std::unique_ptr<components> components_;
};

} // namespace sluice::node
