// A circuit breaker for one webhook's receiver. It tells a receiver that is down from recipients whose records fail.
#pragma once

#include "services/delivery/attempt.hpp"

#include <array>
#include <set>
#include <string>

namespace sluice::delivery {

/// Pure. It opens when first attempts for several recipients fail without a success between them. While it is open, one
/// new record and one retry pass after each rest, and any success closes it.
class receiver_breaker {
public:
  /// Recipients in a row whose records are rejected, after which the receiver is taken to reject everything.
  static constexpr std::size_t rejections_max = 25;

  bool allows(host_time now, bool is_retry) const;
  void started(host_time now, bool is_retry);
  /// Returns whether the attempt counts against the receiver.
  bool record(host_time now, const std::string& recipient, bool is_retry, const attempt& result);

  /// Continues from the state that an earlier sender reported.
  void inherit(host_time now, bool is_failing, host_time::duration failing_for, host_time::duration rest);
  /// An operator asked for another attempt.
  void reset();

  /// The receiver asked for a pause with Retry-After.
  bool is_held(host_time now) const { return now < held_until_; }

  milliseconds hold_left(host_time now) const {
    return is_held(now) ? std::chrono::ceil<milliseconds>(held_until_ - now) : milliseconds{};
  }

  /// Identifies the current run of failures; never 0.
  std::uint64_t streak() const { return streak_; }

private:
  bool is_open() const;
  void close();
  void rest(host_time now, bool is_retry);

  std::uint64_t streak_ = 1;
  std::set<std::string> recipients_; // counted in this streak; at most until the breaker opens
  std::size_t failures_ = 0;
  std::size_t rejections_ = 0;
  host_time failing_since_{};
  std::array<host_time, 2> rests_until_{}; // for first attempts, and for retries
  host_time held_until_{};
};

} // namespace sluice::delivery
