// What a node knows of an event's clients, for its findings.
#pragma once

#include "domain/model/definition/event_definition.hpp"
#include "domain/model/queue/client_messages.hpp"

#include <atomic>
#include <cstdint>

namespace sluice::views {

/// Whether staff are warned of an event's large clients. Behind a login, a large address is a campus and not a script.
inline bool can_be_dominated(const domain::event_definition& d) {
  return !d.has_verified_users();
}

/// The client's largest share of the queue, the visits, the held stock, the buyers or the waiting lists, in percent;
/// 0 unless it is worth an operator's attention. Small numbers do not count: a family can be most of a quiet sale.
std::uint32_t dominant_share(const domain::client_usage& client, const domain::client_usage& total);

/// Thread-safe.
class client_activity {
public:
  /// On the event's leader: the largest share of a dominant client, in percent; 0: there is none.
  std::uint32_t dominant_share() const { return dominant_share_; }

  void set_dominant_share(std::uint32_t percent) { dominant_share_ = percent; }

  void note_join(bool is_through_proxy) {
    if (is_through_proxy)
      ++proxied_joins_;
    else if (proxied_joins_ > 0)
      proxied_joins_ = 0;
  }

  /// The latest joins on this node all came through a proxy that it does not trust.
  bool is_behind_proxy() const { return proxied_joins_ >= 20; }

private:
  std::atomic<std::uint32_t> dominant_share_{0};
  std::atomic<std::uint64_t> proxied_joins_{0};
};

} // namespace sluice::views
