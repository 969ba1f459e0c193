// The open streams of one I/O thread. A stream stays on the thread that accepted its connection. The hub polls streams in
// slices, between which the thread serves requests; a slow client gets the newest state instead of every event.
#pragma once

#include "api/http/bridge.hpp"
#include "api/http/listener_filter.hpp"
#include "api/http/push/position_pace.hpp"
#include "base/net/ticker.hpp"

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <unordered_map>
#include <vector>

namespace sluice::http {

/// One open stream. Owned by the hub and used only on its thread.
class push_stream;
class plan_broadcast;
class seats_broadcast;
class status_broadcast;

/// Owned by a bridge. All calls except `changed` and `position_interval` on its thread.
class push_hub final : public views::reservation_listener {
public:
  static constexpr std::chrono::milliseconds tick_every{100};
  /// Streams per turn of the event loop: a few milliseconds, if each of them writes.
  static constexpr std::size_t slice_size = 256;

  /// Registers with the read models.
  explicit push_hub(bridge& owner);

  /// Makes the hub tick by itself while it has streams. Otherwise its host calls `tick` every `tick_every`.
  void use_timer();
  /// Returns whether another one is needed.
  bool tick();
  /// Ends all streams, and refuses new ones.
  void stop();

  position_pace& pace() { return pace_; }

  /// Of this thread's queue streams far from the front.
  milliseconds position_interval() const { return position_interval_; }

  // These take over the call's socket, or answer 503 if the node has too many streams.
  void add_ticket_stream(const call_ptr& c);
  /// The same by WebSocket; the call has to ask for one.
  void add_ticket_socket(const call_ptr& c);
  void add_status_stream(const call_ptr& c);
  void add_seats_stream(const call_ptr& c);
  void add_plan_stream(const call_ptr& c);
  void add_reservation_stream(const call_ptr& c, const reservation_id& id);

  using maker = std::function<std::shared_ptr<push_stream>(net::client_socket)>;

  /// Any other stream. `accept`: the answer to a WebSocket's key; empty: server-sent events.
  void add(const call_ptr& c, const maker& make, std::string_view accept = {});

  void changed(const std::shared_ptr<const domain::reservation_update>& update) override;

private:
  friend class push_stream;

  struct open_stream {
    std::shared_ptr<push_stream> stream;
    steady_time rests_until; // here, so that a tick does not touch the memory of resting streams
  };

  /// By event. The streams own them.
  template <class Broadcast>
  using broadcasts = std::unordered_map<const views::event_view*, std::weak_ptr<Broadcast>>;

  /// Null: the client is gone, or its address has too many connections.
  std::shared_ptr<push_stream> take_over(const call& c, const maker& make);
  void forget(const push_stream& s);
  /// Serves one slice, and posts the next.
  void continue_pass(std::size_t from);
  /// Whether the stream can send news. Ends it if its access has ended, its client does not read or its event is stale.
  bool check(push_stream& s, steady_time now);
  void look_at(std::span<const std::size_t> indexes, steady_time now);

  bridge& bridge_;
  net::edge& shared_;
  views::read_models& models_;
  const clock_source& clock_;
  std::optional<net::ticker> ticker_;
  std::vector<open_stream> streams_;
  std::unordered_multimap<std::string, push_stream*> by_user_; // streams that receive reservation changes
  listener_filter listening_users_{65'536};                    // the same, for other threads
  broadcasts<plan_broadcast> plan_broadcasts_;
  broadcasts<seats_broadcast> seats_broadcasts_;
  broadcasts<status_broadcast> status_broadcasts_;
  position_pace pace_;
  std::atomic<milliseconds> position_interval_{position_pace::interval_min};
  bool is_in_pass_ = false;
  bool is_stopped_ = false;
};

} // namespace sluice::http
