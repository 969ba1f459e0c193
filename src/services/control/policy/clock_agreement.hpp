// Chooses the time that a node uses, from its machine's clock and the clocks of the other members.
//
// Every clock is handled as its offset from this node's steady clock, which stays constant until that clock jumps or
// drifts. A peer's offset is known only within the round trip of a request, so it is an interval. Every conclusion must
// hold for the whole interval: a slow network or a frozen process can delay a conclusion, but cannot cause a wrong one.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"

#include <chrono>
#include <cstddef>
#include <map>
#include <optional>
#include <vector>

namespace sluice::control {

/// Wall time minus steady time.
using clock_offset = std::chrono::microseconds;
using precise_wall_time = std::chrono::sys_time<std::chrono::microseconds>;

/// A machine's two clocks at one instant.
struct clock_reading {
  host_time steady{};
  precise_wall_time wall{};
};

/// A node's answer when a peer asks for its time.
struct clock_report {
  precise_wall_time machine{}; // what its machine's clock shows
  precise_wall_time used{};    // the time that it uses
  bool is_confirmed = false;   // see clock_status
  bool is_member = true;       // false: a bridge, whose clock does not count
};

/// Differences are positive when this machine's clock is ahead.
struct clock_status {
  /// The difference from the time of the other members, which this node uses instead; 0: they agree, or it cannot tell.
  /// A node with an error neither leads nor is ready.
  milliseconds error{};
  /// The difference from the time in use after a jump that is neither accepted nor known to be an error; 0: none.
  milliseconds held_jump{};
  /// A member whose clock differs by `dispute` while no majority shows which of the two is right; 0: none.
  node_id disputed_with{};
  milliseconds dispute{};
  /// A majority of the members has agreed with the time in use since this node started.
  bool is_confirmed = false;
  /// The node has just started and waits for the first answer of a member, for `first_answer_wait` at most.
  bool is_comparing = false;

  friend bool operator==(const clock_status&, const clock_status&) = default;
};

/// Owned by one host, hence unsynchronised. Deterministic.
class clock_agreement {
public:
  /// How often the host calls `step`, and asks each member for its report.
  static constexpr milliseconds interval{500};
  /// The machine's clock is used unchanged while it is this close to the majority's. Steps this small are not delayed.
  static constexpr milliseconds precision{100};
  /// A larger difference is an error. The error ends below `error_ends`.
  static constexpr milliseconds tolerance{3'000};
  static constexpr milliseconds error_ends{2'000};
  /// Counted from the request. Shorter than `short_hold`, so that an outdated sample cannot confirm a jump.
  static constexpr milliseconds sample_lifetime{2'000};
  /// How long a jump must last if a majority of several members shows it, or if it undoes the previous one.
  static constexpr milliseconds short_hold{3'000};
  /// How long any other jump must last, such as that of a single node.
  static constexpr milliseconds long_hold{10'000};
  static constexpr milliseconds first_answer_wait{2'000};

  /// `members` are the other nodes that hold replicas, reachable or not.
  clock_agreement(const clock_reading& now, bool is_member, const std::vector<node_id>& members);

  /// Takes effect with the next `step` or `on_answer`.
  void set_members(const std::vector<node_id>& members);
  void step(const clock_reading& now);
  /// `from` has answered a request that was sent at `asked`.
  void on_answer(const clock_reading& now, node_id from, host_time asked, const clock_report& report);

  /// The time to use is the steady clock plus this.
  clock_offset offset() const { return used_; }

  wall_time time_at(host_time steady) const {
    return wall_time{std::chrono::floor<milliseconds>(steady.time_since_epoch() + used_)};
  }

  const clock_status& status() const { return status_; }

  /// The answer to a peer that asks now.
  clock_report report(const clock_reading& now) const;

  /// Whether the time in use is confirmed or takes this peer's clock into account. A replica asks no other peer for its
  /// vote, so a node that starts with a wrong clock cannot win an election before it has compared.
  bool has_compared_with(node_id peer) const;

private:
  /// An offset that is known to be in this interval.
  struct range {
    clock_offset low{};
    clock_offset high{};

    /// How far `x` is certainly above (positive) or below (negative) the offset.
    clock_offset excess(clock_offset x) const;

    /// Whether `x` is certainly within `limit` of the offset.
    bool is_within(clock_offset x, clock_offset limit) const { return x - low <= limit && high - x <= limit; }
  };

  struct sample {
    host_time asked{};
    range machine;
    range used;
    bool is_confirmed = false;
  };

  struct peer_state {
    bool has_answered = false;
    bool is_member = true;
    std::optional<sample> latest;
  };

  /// The time that the node should use, and what supports it.
  struct proposal {
    clock_offset offset{};
    bool is_confirmed = false;
  };

  struct pending_step {
    clock_offset offset{};
    host_time since{};
  };

  void decide(const clock_reading& now, bool is_first_answer);
  void observe(const clock_reading& now);
  std::optional<range> majority_range() const;
  proposal propose() const;
  clock_offset nearest_in(const range& r) const;
  bool is_used_by_a_peer(clock_offset offset) const;
  bool has_lasted(host_time now, const proposal& p);
  void update_status(host_time now);

  bool is_member_;
  host_time started_;
  clock_offset machine_;
  clock_offset used_;
  std::optional<clock_offset> previous_; // in use before the latest large step
  std::optional<host_time> jumped_at_;   // when the machine's clock was last seen to jump
  std::optional<host_time> refuted_at_;  // when a member's clock last showed that the machine's is the wrong one
  std::optional<pending_step> pending_;
  std::map<node_id, peer_state> peers_;
  clock_status status_;
};

} // namespace sluice::control
