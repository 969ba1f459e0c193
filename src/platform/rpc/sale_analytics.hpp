// A sale's timeline and forecast, from the counters of the node that leads the event.
#pragma once

#include "platform/rpc/analytics_requests.hpp"
#include "platform/rpc/on_text.hpp"

#include <string>

namespace sluice::rpc {

/// Thread-safe; no function blocks. Answers are JSON, or `node_not_ready` if the leader does not answer.
class sale_analytics {
public:
  virtual ~sale_analytics() = default;

  virtual void timeline(const timeline_request& request, on_text done) = 0;
  virtual void forecast(const forecast_request& request, on_text done) = 0;
  /// Whether some node gets no answer from this payment account's provider. An empty name is the default account.
  virtual bool is_provider_away(const std::string& account) const = 0;
};

} // namespace sluice::rpc
