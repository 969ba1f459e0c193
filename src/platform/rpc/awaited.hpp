// Lets a thread that may block wait for a callback.
#pragma once

#include <atomic>
#include <chrono>
#include <future>
#include <memory>
#include <optional>

namespace sluice::rpc {

/// Calls `begin` with a callback, and returns what that is given. Empty: `stopping` was set first, or the callback was dropped.
template <class T, class Begin>
std::optional<T> awaited(const std::atomic<bool>& stopping, Begin&& begin) {
  auto promised = std::make_shared<std::promise<T>>();
  auto value = promised->get_future();
  begin([promised = std::move(promised)](T given) { promised->set_value(std::move(given)); });
  try {
    while (!stopping)
      if (value.wait_for(std::chrono::milliseconds{50}) == std::future_status::ready)
        return value.get();
  } catch (const std::future_error&) {
    return std::nullopt;
  }
  return std::nullopt;
}

} // namespace sluice::rpc
