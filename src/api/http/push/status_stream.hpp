// An event's public status as a stream. It is encoded once for all clients on an I/O thread.
#pragma once

#include "api/http/push/push_stream.hpp"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

namespace sluice::http {

/// Lives as long as the event has a status stream on this thread.
class status_broadcast {
public:
  explicit status_broadcast(std::shared_ptr<views::event_view> event) : event_{std::move(event)} {}

  /// Reads the event again: at most once per tick of the hub, unless `is_urgent`. False: the event was removed.
  bool refresh(steady_time now, bool is_urgent);

  /// How many changes of board and stock `encoded` reflects.
  std::uint64_t changes() const { return changes_; }

  const std::string& encoded() const { return encoded_; }

private:
  std::shared_ptr<views::event_view> event_;
  std::uint64_t changes_ = 0;
  steady_time refreshed_{};
  std::string encoded_;
};

/// `status`, at most twice a second.
class status_stream final : public push_stream {
public:
  status_stream(push_hub& hub, net::client_socket socket, const call_ptr& c,
                std::shared_ptr<status_broadcast> broadcast)
      : push_stream{hub, std::move(socket), c->event}, broadcast_{std::move(broadcast)} {}

  void look(steady_time now) override;

private:
  std::shared_ptr<status_broadcast> broadcast_;
  std::optional<std::uint64_t> seen_;
  steady_time said_{};
};

} // namespace sluice::http
