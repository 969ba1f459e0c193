// Lets a thread that may block wait for a callback.
#pragma once

#include <chrono>
#include <condition_variable>
#include <memory>
#include <mutex>
#include <optional>
#include <stop_token>
#include <utility>

namespace sluice::rpc {

/// Calls `begin` with a callback, and returns what that is given. Empty: a stop was requested, the deadline passed, or all
/// copies of the callback were destroyed without a call. The callback may outlive the wait.
template <class T, class Begin>
std::optional<T> awaited(const std::stop_token& stop, Begin&& begin,
                         std::optional<std::chrono::steady_clock::time_point> deadline = std::nullopt) {
  struct outcome {
    std::mutex lock;
    std::condition_variable wake;
    std::optional<T> value;
    bool has_ended = false;

    void end(std::optional<T> given) {
      std::lock_guard guard{lock};
      if (!std::exchange(has_ended, true))
        value = std::move(given);
      wake.notify_one();
    }
  };

  auto shared = std::make_shared<outcome>();
  std::stop_callback on_stop{stop, [&shared] { shared->end(std::nullopt); }};
  // The copies of the callback share this second owner, whose deleter ends the wait.
  std::shared_ptr<outcome> sender{shared.get(), [shared](outcome*) { shared->end(std::nullopt); }};
  begin([sender = std::move(sender)](T given) { sender->end(std::optional<T>{std::in_place, std::move(given)}); });
  std::unique_lock lock{shared->lock};
  auto has_ended = [&shared] { return shared->has_ended; };
  if (deadline)
    shared->wake.wait_until(lock, *deadline, has_ended);
  else
    shared->wake.wait(lock, has_ended);
  return std::move(shared->value);
}

} // namespace sluice::rpc
