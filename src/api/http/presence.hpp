// A sign of life of somebody in a line.
#pragma once

#include "base/net/request.hpp"
#include "platform/auth/tokens.hpp"
#include "platform/rpc/requester.hpp"
#include "platform/views/read_models.hpp"

namespace sluice::http {

/// A page that nobody looks at has sent the request, so it is no sign of life.
inline bool is_from_hidden_page(const net::request& r) {
  return r.parameter("background") == "true";
}

/// Whoever was away is back by that.
inline void note_presence(rpc::requester& partitions, views::event_view& event, const auth::claims& who) {
  if (event.heard_of(who.ticket))
    partitions.propose(entity_ref::of_event(event.number()), domain::come_back{who.user, who.ticket},
                       [](const domain::reply&, log_index) {});
}

/// The same for calls and streams that stay: once a second is enough.
class lasting_presence {
public:
  void note(rpc::requester& partitions, views::event_view& event, const auth::claims& who,
            std::chrono::steady_clock::time_point now) {
    if (is_due(now))
      note_presence(partitions, event, who);
  }

  /// True once a second.
  bool is_due(std::chrono::steady_clock::time_point now) {
    if (now - noted_ < std::chrono::seconds{1})
      return false;
    noted_ = now;
    return true;
  }

private:
  std::chrono::steady_clock::time_point noted_{};
};

} // namespace sluice::http
