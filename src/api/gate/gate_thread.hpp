// The state of a gate: what its threads share, and what each thread owns.
#pragma once

#include "api/gate/access/doorkeeper.hpp"
#include "api/gate/proxy/breaker.hpp"
#include "api/gate/proxy/interrupts.hpp"
#include "api/gate/proxy/site_trust.hpp"
#include "api/gate/settings.hpp"

#include <atomic>
#include <chrono>
#include <memory>
#include <utility>

namespace sluice::gate {

class shared_gate {
public:
  explicit shared_gate(settings s) : how{std::move(s)} { replace_rules(how.rules); }

  /// The rules in force. A request keeps the ones that it began with.
  std::shared_ptr<const rule_set> rules() const { return rules_.load(); }

  void replace_rules(rule_set r) { rules_.store(std::make_shared<const rule_set>(std::move(r))); }

  const settings how;
  gate_memory memory;
  site_breakers breakers;
  site_trust trust{how};
  std::atomic<std::size_t> connections{0};
  std::atomic<std::size_t> spare{0}; // connections over the limit
  std::atomic<bool> is_draining{false};

private:
  std::atomic<std::shared_ptr<const rule_set>> rules_;
};

class gate_thread {
public:
  gate_thread(asio::io_context& context, shared_gate& s)
      : shared{s}, all{context, s.trust}, nodes{context, all, s.how.nodes}, door{nodes, s.memory}, context_{context} {}

  /// Asks the nodes about each rule's event, in the background. That finds the stray nodes and the fail-open settings.
  void check_events();
  /// The same, unless it was done within the last second.
  void recheck_events();

  shared_gate& shared;
  wires all;
  node_client nodes;
  doorkeeper door;
  interrupts drain; // fires when the gate begins to stop

private:
  asio::awaitable<void> check_event(std::shared_ptr<const line_rule> rule);

  asio::io_context& context_;
  std::chrono::steady_clock::time_point next_recheck_{};
};

} // namespace sluice::gate
