// Every call to a provider passes here, so that all nodes together stay within the account's rate limits.
#pragma once

#include "base/core/time/time.hpp"
#include "services/payments/account.hpp"

#include <cstdint>
#include <functional>
#include <string>

namespace sluice::payments {

/// Most urgent first.
enum class call_priority : std::uint8_t { capture, read, cancel, open, refund, reconciliation };

/// Thread-safe.
class call_gate {
public:
  virtual ~call_gate() = default;

  /// Calls `go` once, from any thread and perhaps before it returns: with true when the call may be sent, or with false after
  /// at most two seconds. The caller then reports `call_fault::busy`. An account without limits always passes at once.
  virtual void enter(const account_settings& account, const std::string& endpoint, call_priority priority,
                     std::function<void(bool)> go) = 0;
  /// The provider answered 429.
  virtual void note_rate_limited(const account_settings& account) = 0;
};

} // namespace sluice::payments
