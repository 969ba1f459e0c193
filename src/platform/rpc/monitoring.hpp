// Alerts and the log level. Neither needs a leader.
#pragma once

#include "platform/rpc/on_text.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <string>
#include <string_view>

namespace sluice::rpc {

/// Thread-safe; no function blocks. All results are JSON.
class alerting {
public:
  virtual ~alerting() = default;

  /// The alerts as this node sees them, and its destinations.
  virtual std::string describe() const = 0;
  /// Sends a test alert to each of this node's destinations, and passes on the outcomes. `by` names the API key.
  virtual void send_test(const std::string& by, on_text done) = 0;
};

constexpr std::array<std::string_view, 5> log_level_names{"trace", "debug", "info", "warn", "error"};

inline bool is_log_level(std::string_view name) {
  return std::find(log_level_names.begin(), log_level_names.end(), name) != log_level_names.end();
}

/// Thread-safe; no function blocks. Both pass on the level of each reachable node, as JSON.
class log_levels {
public:
  virtual ~log_levels() = default;

  virtual void list(on_text done) = 0;
  /// After `duration` each node returns to its configured level; 0: at its next start. `by` names the API key.
  virtual void set(const std::string& level, std::chrono::seconds duration, const std::string& by, on_text done) = 0;
};

} // namespace sluice::rpc
