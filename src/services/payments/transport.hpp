// Carries an adapter's HTTP calls to one provider.
#pragma once

#include "services/payments/adapter.hpp"

#include <cstdint>
#include <functional>
#include <string>

namespace sluice::payments {

enum class call_failure : std::uint8_t {
  none, // a complete response arrived, with any status
  // The call was not attempted:
  busy,      // no budget, or too many calls are in progress
  suspended, // this node must not use the account
  // The call was attempted:
  dns,
  proxy, // the proxy is unreachable, or refuses the tunnel
  connect,
  ca_file,
  untrusted, // the provider's certificate failed verification
  tls,
  timeout,
  broken, // the response is incomplete, too large or not HTTP
};

constexpr bool was_attempted(call_failure f) {
  return f != call_failure::busy && f != call_failure::suspended;
}

struct call_result {
  http_reply reply = {};
  call_failure failure = call_failure::none;
  std::string cause = {}; // of the failure, for operators
};

struct call_limits {
  milliseconds timeout{};
  bool is_slow = false; // an authorisation, which can take a minute: these get at most 3/4 of the connections
};

/// Thread-safe.
class transport {
public:
  using callback = std::function<void(call_result)>;

  virtual ~transport() = default;

  /// Never blocks. Calls `done` once, from any thread, at the latest shortly after the timeout.
  virtual void send(http_call call, call_limits limits, callback done) = 0;
  /// Ends the transport's thread. Unfinished calls are dropped without their callbacks.
  virtual void stop() = 0;
};

} // namespace sluice::payments
