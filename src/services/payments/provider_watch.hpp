// Concludes from the outcomes of calls whether the payment provider answers this node, and says when to probe it. Pure.
#pragma once

#include "base/core/time/time.hpp"

#include <optional>

namespace sluice::payments {

class provider_watch {
public:
  static constexpr milliseconds away_after{5'000}; // of failures without an answer between them
  static constexpr milliseconds probe_interval{2'000};
  static constexpr milliseconds probe_timeout{5'000};
  /// Shorter than `away_after`, so that no node still vouches for the provider when another reports its outage.
  static constexpr milliseconds answer_lifetime{4'000};

  void on_answer(host_time now) {
    answered_at_ = now;
    failing_since_.reset();
    has_failed_again_ = false;
  }

  void on_failure(host_time now) {
    has_failed_again_ = failing_since_.has_value();
    if (has_failed_again_)
      return;
    failing_since_ = now;
    if (now >= probe_at_)
      probe_at_ = now + probe_interval;
  }

  /// The time of the first failure; empty unless the provider counts as away.
  std::optional<host_time> away_since(host_time now) const {
    return has_failed_again_ && now - *failing_since_ >= away_after ? failing_since_ : std::nullopt;
  }

  bool answers(host_time now) const { return answered_at_ && now - *answered_at_ < answer_lifetime; }

  /// True once per `probe_interval` while calls fail, or while another node's failures make a probe wanted.
  bool take_probe(host_time now, bool is_wanted) {
    if (now < probe_at_ || (!failing_since_ && !is_wanted))
      return false;
    probe_at_ = now + probe_interval;
    return true;
  }

private:
  std::optional<host_time> answered_at_;
  std::optional<host_time> failing_since_;
  bool has_failed_again_ = false;
  host_time probe_at_{};
};

} // namespace sluice::payments
