// One node's share of the payment accounts' rate limits, and the calls that wait for it. Pure.
//
// Each limit is a token bucket. Nodes exchange their demand, and each takes a share of the limit in proportion to its own.
// They need no consensus: a fifth of the limit stays unused, and the provider's 429 corrects what that does not cover.
#pragma once

#include "services/payments/call_gate.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace sluice::payments {

/// How many purchases the account's rate limits allow, at three calls to different endpoints each. 0: no limit.
std::uint32_t purchases_per_minute(const account_settings& account);

/// An account and one of its endpoints; the empty endpoint stands for all of them together.
using limit_name = std::pair<std::string, std::string>;
/// Calls wanted per second.
using call_demand = std::map<limit_name, std::uint32_t>;

/// Times are readings of a monotonic clock.
class call_budget {
public:
  using call_number = std::uint64_t;

  static constexpr milliseconds wait_max{2'000};
  static constexpr std::size_t waiting_max = 4'096;  // per account
  static constexpr milliseconds demand_lasts{5'000}; // a silent node's share stays reserved for so long

  enum class verdict : std::uint8_t { go, wait, refused };

  /// A call that must wait comes back from `step`.
  verdict enter(milliseconds now, call_number call, const account_settings& account, const std::string& endpoint,
                call_priority priority);
  /// The waiting calls that may be sent now (true), or have waited too long (false).
  std::vector<std::pair<call_number, bool>> step(milliseconds now);

  void note_rate_limited(milliseconds now, const std::string& account);
  void note_demand(milliseconds now, node_id from, call_demand demand);
  /// This node's, without limits that it has not used for some seconds.
  call_demand demand(milliseconds now) const;

  /// How much of the account's usual capacity is there, in percent: less after 429s, and while purchases wait for too long.
  std::uint32_t capacity_percent(milliseconds now, const std::string& account) const;
  std::size_t waiting() const;

private:
  struct bucket {
    std::uint32_t limit = 0; // the provider's, per second
    std::int64_t tokens = 0; // in millionths of a call
    milliseconds filled_at{};
    milliseconds period_began{}; // of `arrivals`
    std::uint32_t arrivals = 0;
    std::uint32_t arrivals_before = 0; // in the period before
    std::uint32_t waiting = 0;
    milliseconds used_at{};
  };

  struct waiting_call {
    std::string endpoint;
    milliseconds until{};
  };

  /// A percentage that falls by a quarter on trouble, at most once a second, and then recovers steadily.
  struct backoff {
    std::uint32_t percent = 100;
    std::optional<milliseconds> lowered_at;

    std::uint32_t at(milliseconds now) const;
    void lower(milliseconds now);
  };

  struct account_state {
    std::map<std::string, bucket> buckets; // by endpoint; only those with a limit
    std::map<std::pair<call_priority, call_number>, waiting_call> waiting;
    backoff rate_limited;
    backoff congested;
  };

  struct peer_demand {
    call_demand demand;
    milliseconds until{};
  };

  static std::uint32_t demand_of(const bucket& b, milliseconds now);
  static void arrive(account_state& a, const std::string& endpoint, std::uint32_t limit, milliseconds now);
  static bool take(account_state& a, const std::string& endpoint);
  static void count_waiting(account_state& a, const std::string& endpoint, bool begins);
  void fill(const std::string& name, account_state& a, milliseconds now) const;

  std::map<std::string, account_state> accounts_;
  std::map<node_id, peer_demand> peers_;
};

} // namespace sluice::payments
