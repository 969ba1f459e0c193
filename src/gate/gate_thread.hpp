// The state of a gate: what its threads share, and what each thread owns.
#pragma once

#include "gate/breaker.hpp"
#include "gate/doorkeeper.hpp"
#include "gate/settings.hpp"

#include <atomic>
#include <map>
#include <string>
#include <utility>

namespace sluice::gate {

struct shared_gate {
  settings how;
  gate_memory memory;
  std::map<std::string, breaker> sites; // by address; filled before the threads start
  std::atomic<std::size_t> connections{0};
  std::atomic<std::size_t> spare{0}; // connections over the limit

  explicit shared_gate(settings s) : how{std::move(s)} {
    sites.try_emplace(how.site.at.text());
    for (const auto& rule : how.rules)
      sites.try_emplace(rule.site.at.text());
  }
};

struct gate_thread {
  shared_gate& shared;
  wires all;
  node_client nodes;
  doorkeeper door;

  gate_thread(asio::io_context& context, shared_gate& s)
      : shared{s}, all{context}, nodes{all, s.how.nodes}, door{nodes, s.memory} {}
};

} // namespace sluice::gate
