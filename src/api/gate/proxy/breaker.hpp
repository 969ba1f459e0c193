// The circuit breaker: spares a site that is down further requests, and visitors the wait for it.
#pragma once

#include <chrono>
#include <cstddef>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace sluice::gate {

/// Opens only on evidence about the whole site: connections that fail, or requests from different clients to different
/// paths that all go unanswered. Pure: time comes in with the calls.
class breaker {
public:
  using time_point = std::chrono::steady_clock::time_point;

  static constexpr std::size_t failures_max = 5;
  static constexpr std::chrono::seconds pause{5};

  /// While the breaker is open, one request per pause may try.
  bool may_try(time_point now);
  /// Closes the breaker. What becomes of the request depends on its page, so that must not keep the breaker open.
  void on_connected();
  /// True: an outage has ended.
  bool on_answered();

  // True: an outage has begun.
  bool on_connect_failed(time_point now);
  bool on_unanswered(time_point now, const std::string& client, std::string_view target);

private:
  bool open(time_point now);

  std::optional<time_point> next_try_; // set while open
  bool is_outage_ = false;             // from the opening to the next response
  std::size_t connect_failures_ = 0;
  std::set<std::string> clients_; // of the unanswered requests that count
  std::set<std::string> paths_;
};

/// A breaker for each site. Thread-safe.
class site_breakers {
public:
  /// Calls `f` with the site's breaker.
  template <class F>
  auto with(const std::string& site, F f) {
    std::lock_guard lock{lock_};
    return f(all_[site]);
  }

private:
  std::mutex lock_;
  std::map<std::string, breaker> all_;
};

} // namespace sluice::gate
