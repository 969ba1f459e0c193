// The calls between nodes behind rpc::sale_analytics. They go to the leader of the event's partition.
#pragma once

#include "platform/rpc/analytics_requests.hpp"
#include "platform/rpc/calls.hpp"

namespace sluice::rpc::calls {

struct timeline {
  using answer = document;
  static constexpr std::string_view name = "timeline";
  static constexpr auto timeout = default_timeout;
  packed<rpc::timeline_request> body;

  event_number event() const { return body.record.event; }
};

struct forecast {
  using answer = document;
  static constexpr std::string_view name = "forecast";
  static constexpr auto timeout = default_timeout;
  packed<rpc::forecast_request> body;

  event_number event() const { return body.record.event; }
};

/// The answer is an encoded analytics::sale_profile.
struct sale_profile {
  using answer = document;
  static constexpr std::string_view name = "sale-profile";
  static constexpr std::chrono::milliseconds timeout = 2s; // a forecast waits for it
  packed<rpc::profile_request> body;

  event_number event() const { return body.record.event; }
};

/// The answer is an encoded views::queue_history.
struct queue_history {
  using answer = document;
  static constexpr std::string_view name = "queue-history";
  static constexpr std::chrono::milliseconds timeout = 2s; // a later answer would be out of date
  packed<rpc::profile_request> body;

  event_number event() const { return body.record.event; }
};

} // namespace sluice::rpc::calls
