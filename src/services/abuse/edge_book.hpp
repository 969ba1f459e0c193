// Whom this node limited, challenged or blocked lately, and why: for operators.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"
#include "domain/model/catalogue/client_name.hpp"

#include <cstdint>
#include <map>
#include <mutex>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

namespace sluice::abuse {

enum class edge_deed : std::uint8_t {
  limited = 0,
  counted = 1, // would have been limited or challenged, but for a dry run
  challenged = 2,
  passed = 3, // showed that they are no robot
  failed = 4,
  blocked = 5,
  seen = 6, // one of the busiest, whether or not anything was wrong with it
};

inline constexpr std::string_view edge_deed_words[] = {"LIMITED", "COUNTED", "CHALLENGED", "PASSED",
                                                       "FAILED",  "BLOCKED", "SEEN"};

/// Remembers a thousand clients for an hour; of those that meet in the table, whoever came least often is forgotten. Who is only seen
/// takes no room from the others. Thread-safe.
class edge_book {
public:
  struct total {
    event_number event;
    edge_deed deed{};
    std::string why; // "join-address", "no browser's header fields"
    std::uint64_t calls = 0;
  };

  struct client : total {
    std::string who; // as the block list takes it
    std::string address;
    wall_time since{};
    wall_time last{};

    bool is_user() const { return domain::is_user_client(who); }
  };

  /// `id` tells clients apart; `describe` gives the name and the address of one that is new here.
  template <class Describe>
  void note(std::uint64_t id, event_number event, edge_deed deed, const std::string& why, wall_time now,
            Describe&& describe, std::uint64_t calls = 1) {
    // Each deed at each event is a line of its own, so that the lines add up.
    id = (id ^ (event.value * 16 + static_cast<std::uint64_t>(deed))) * 0x9E37'79B9'7F4A'7C15;
    std::lock_guard lock{lock_};
    if (deed != edge_deed::seen)
      totals_[{event, deed, why}] += calls;
    auto& known = place_of(deed == edge_deed::seen ? seen_ : all_, id, now);
    if (known.calls == 0) {
      known.id = id;
      known.event = event;
      known.deed = deed;
      std::tie(known.who, known.address) = describe();
      known.since = now;
    }
    known.calls += calls;
    known.why = why;
    known.last = now;
  }

  /// The busiest first, so many of those who were kept off and so many of the others.
  std::vector<client> busiest(std::size_t most, wall_time now) const;
  /// After an erasure: forgets the clients that are known by their user id. The totals stay.
  void forget_users();
  /// Since the node's start.
  std::vector<total> totals() const;

private:
  struct noted : client {
    std::uint64_t id = 0;
  };

  static noted& place_of(std::vector<noted>& all, std::uint64_t id, wall_time now);

  static constexpr std::size_t ways = 4;
  static constexpr std::chrono::hours lately{1};

  mutable std::mutex lock_;
  std::vector<noted> all_ = std::vector<noted>(1024);
  std::vector<noted> seen_ = std::vector<noted>(256);
  std::map<std::tuple<event_number, edge_deed, std::string>, std::uint64_t> totals_;
};

} // namespace sluice::abuse
