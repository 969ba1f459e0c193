// The seats that changed, by id, as a stream. The hall is compared and each change is encoded once, for all clients of an
// event on one I/O thread.
#pragma once

#include "api/http/push/push_stream.hpp"

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace sluice::http {

/// Remembers in which generation each seat and each count last changed, so that a client needs to keep only a number.
/// Lives as long as the event has a seats stream.
class seats_broadcast {
public:
  explicit seats_broadcast(std::shared_ptr<views::event_view> event) : event_{std::move(event)} {}

  /// Reads the event again: at most once per tick of the hub, unless `is_urgent`. False: the event was removed.
  bool refresh(steady_time now, bool is_urgent);

  /// Rises with each change; 0 before the first.
  std::uint32_t generation() const { return generation_; }

  /// The server-sent event for a client that has the state of this generation, or 0 for none.
  const std::string& event_after(std::uint32_t generation);

private:
  struct block_state {
    std::vector<domain::seat_status> seats;
    std::vector<std::uint32_t> seat_changed_in;
    std::uint32_t seats_changed_in = 0; // the latest of them
    domain::stock_counts counts;
    std::uint32_t counts_changed_in = 0;
  };

  std::string json_after(std::uint32_t generation) const;

  std::shared_ptr<views::event_view> event_;
  std::shared_ptr<const views::plan_view> plan_;
  std::vector<block_state> blocks_;
  log_index version_ = 0;
  std::uint32_t generation_ = 0;
  std::uint64_t stock_changes_ = 0;
  steady_time refreshed_{};
  std::map<std::uint32_t, std::string> events_; // by the client's generation; bounded
};

/// `seats`: the first event carries every seat that is not available, later ones the seats and counts that changed.
class seats_stream final : public push_stream {
public:
  seats_stream(push_hub& hub, net::client_socket socket, const call_ptr& c, std::shared_ptr<seats_broadcast> broadcast)
      : push_stream{hub, std::move(socket), c->event}, broadcast_{std::move(broadcast)} {}

  void look(std::chrono::steady_clock::time_point now) override;

private:
  std::shared_ptr<seats_broadcast> broadcast_;
  std::uint32_t generation_ = 0;
};

} // namespace sluice::http
