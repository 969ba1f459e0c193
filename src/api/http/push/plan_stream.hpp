// The state of all seats as a stream. The hall is compared and each change is encoded once, for all clients of an event
// on one I/O thread.
#pragma once

#include "api/http/push/push_stream.hpp"
#include "platform/views/json/hall_view.hpp"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

namespace sluice::http {

/// An event's latest state, and the changes that led to it. Lives as long as the event has a plan stream.
class plan_broadcast {
public:
  explicit plan_broadcast(std::shared_ptr<views::event_view> event) : event_{std::move(event)} {}

  /// Reads the event again, at most four times a second. False: the event was removed.
  bool refresh(steady_time now);

  /// Counts the states, from 1.
  std::uint64_t generation() const { return generation_; }

  /// The server-sent event for a client that has the state of this generation, or 0 for none: the changes if it has the
  /// previous state, otherwise the whole state.
  const std::string& event_after(std::uint64_t generation);

private:
  std::shared_ptr<views::event_view> event_;
  std::optional<views::hall_state> state_;
  std::uint64_t generation_ = 0;
  std::uint64_t stock_changes_ = 0;
  steady_time refreshed_{};
  std::string changes_; // empty: the plan changed
  std::string whole_;   // empty: nobody has needed it yet
};

/// `state` first and after a gap, then `changes`.
class plan_stream final : public push_stream {
public:
  plan_stream(push_hub& hub, net::client_socket socket, const call_ptr& c, std::shared_ptr<plan_broadcast> broadcast)
      : push_stream{hub, std::move(socket), c->event}, broadcast_{std::move(broadcast)} {}

  void look(std::chrono::steady_clock::time_point now) override;

private:
  std::shared_ptr<plan_broadcast> broadcast_;
  std::uint64_t generation_ = 0;
};

} // namespace sluice::http
