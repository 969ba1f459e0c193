// Decides which webhooks to send, and signs Stripe's. The host sends them and reports the results.
#pragma once

#include "sandbox-provider/dialects/store.hpp"

namespace sluice::sandbox::dialects {

/// Stores the event, and a delivery for each endpoint of its dialect.
void publish(store& state, event e);

struct webhook_call {
  std::uint64_t delivery_number = 0;
  std::string url;
  std::vector<std::string> headers;
  std::string body;
};

class webhook_queue {
public:
  static constexpr std::size_t in_flight_max = 16;

  /// The calls to start. Each needs a call of `finished`.
  std::vector<webhook_call> take_due(const store& state, wall_time now);
  /// `status` is 0 if there was no response. Anything but 2xx is retried after 1, 2, 4 … seconds.
  void finished(store& state, std::uint64_t delivery_number, unsigned status, wall_time now);

private:
  std::set<std::uint64_t> in_flight_;
};

} // namespace sluice::sandbox::dialects
