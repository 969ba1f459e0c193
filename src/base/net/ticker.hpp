// A periodic timer that runs only while its owner has something to do, so that an idle thread sleeps.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>

#include <chrono>
#include <functional>
#include <utility>

namespace sluice::net {

/// All calls on the thread that runs `context`.
class ticker {
public:
  /// `tick` returns whether it is needed again.
  ticker(boost::asio::io_context& context, std::chrono::milliseconds interval, std::function<bool()> tick)
      : timer_{context}, interval_{interval}, tick_{std::move(tick)} {}

  /// The next tick comes within the interval.
  void start() {
    if (std::exchange(is_running_, true))
      return;
    timer_.expires_after(interval_);
    timer_.async_wait([this](const boost::system::error_code& cancelled) {
      if (cancelled)
        return;
      is_running_ = false;
      if (tick_())
        start();
    });
  }

  bool is_running() const { return is_running_; }

private:
  boost::asio::steady_timer timer_;
  std::chrono::milliseconds interval_;
  std::function<bool()> tick_;
  bool is_running_ = false;
};

} // namespace sluice::net
