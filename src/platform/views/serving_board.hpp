// A snapshot of an event's waiting room, which the leader publishes to every bridge: phase, counts, now-serving and the
// tickets that are gone. Bridges compute queue positions from it without asking an actor.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"
#include "domain/model/publications.hpp"
#include "platform/views/estimates/wait_estimator.hpp"

#include <array>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace sluice::views {

/// Counts its tickets in any range in logarithmic time.
/// A bitmap, one bit per ticket, with a Fenwick tree over runs of 256 tickets (Fenwick, "A new data structure for
/// cumulative frequency tables", 1994).
class ticket_set {
public:
  void clear();
  void add(ticket_number t);
  /// Faster for millions.
  void add(const std::vector<ticket_number>& tickets);
  void remove(ticket_number t);
  bool contains(ticket_number t) const;
  /// The lowest one; none: no ticket.
  ticket_number first() const;
  /// The highest `count_max`, ascending.
  std::vector<ticket_number> latest(std::size_t count_max) const;
  /// The number of its tickets in (after, until].
  std::uint32_t between(ticket_number after, ticket_number until) const;

private:
  static constexpr std::uint32_t run = 256;

  std::uint32_t up_to(std::uint32_t ticket) const;
  void count(ticket_number t, std::uint32_t change);
  void grow_to(ticket_number t);
  void recount();

  std::vector<std::uint64_t> bits_;
  std::vector<std::uint32_t> tree_;
};

/// What somebody who waits is told.
struct queue_standing {
  std::uint32_t users_ahead = 0; // in their lane; in a draw, the other entrants
  bool is_away = false;
  bool is_standby = false;     // the stock can serve only those who are admitted earlier
  std::optional<bool> in_draw; // empty: the event has no raffle
  wait_estimate wait;
  bool is_slowed = false; // in an overflow lane
  bool is_due = false;    // it is away, and would otherwise be admitted next
};

/// Not thread-safe: event_view guards it with its lock.
class serving_board {
public:
  /// Drops an update with a lower log index than the last one applied: a former leader sent it, and it was delayed.
  void apply(log_index version, const domain::board_update& u, wall_time as_of,
             std::chrono::steady_clock::time_point now);

  /// An event that is suspended after a fault publishes nothing, so the board itself shows it as paused.
  void set_suspended(bool is_suspended, steady_time now);

  bool is_suspended() const { return is_suspended_; }

  /// The phase that the event itself is in, also while it is suspended.
  domain::event_phase published_phase() const { return published_phase_; }

  bool known() const { return known_; }

  const domain::board_update& figures() const { return figures_; }

  log_index version() const { return version_; }

  wall_time as_of() const { return as_of_; }

  /// Counts the tickets in front that may still be served, also those away. Empty when the board cannot tell: the ticket was
  /// admitted, is gone, or is newer than the board.
  std::optional<std::uint32_t> users_ahead(ticket_number t) const;

  /// Counts those who wait in this lane with a number below `t`, which is at least 1.
  queue_place place_in(std::uint32_t lane, ticket_number t) const;

  /// Empty as for `users_ahead`.
  std::optional<queue_standing> standing_of(ticket_number t, steady_time now, wall_time wall) const;

  /// The same for any number, as if it waited in this lane.
  queue_standing standing_in(std::uint32_t lane, ticket_number t, steady_time now, wall_time wall) const;

  /// The same for somebody who is back for a missed turn.
  queue_standing standing_of_next(steady_time now, wall_time wall) const { return standing_at({}, now, wall); }

  /// The same for somebody who joins now without an access code. No wait: they pass at once.
  queue_standing standing_of_newcomer(steady_time now, wall_time wall, std::uint32_t overflow_lane = 0) const;

  /// While a draw renumbers the queue, people are found under their former numbers or their new ones, and no position is final.
  bool is_renumbering() const {
    return figures_.raffle.at == domain::raffle_state::stage::closed && !figures_.lots.empty();
  }

  /// Its owner has been silent, and the line goes past.
  bool is_away(ticket_number t) const;

  std::uint32_t away() const;

  /// Those who wait, and are neither away nor in an overflow lane.
  std::uint32_t present() const;

  /// Those in overflow lanes who are not away.
  std::uint32_t slowed() const { return slowed_; }

  /// The queue as most buyers are told of it: overflow lanes delay nobody else.
  std::uint32_t waiting_ahead() const { return figures_.waiting - std::min(figures_.waiting, slowed_); }

  /// The lane in which it waits; 0: that of everybody without an access code.
  std::uint32_t lane_of(ticket_number t) const;

  void set_outline(sale_outline outline) { estimator_.set_outline(std::move(outline)); }

  void set_usual_visit(double seconds) { estimator_.set_usual_visit(seconds); }

  bool needs_history() const { return estimator_.needs_history(); }

  void restore(const queue_history& history, steady_time now) { estimator_.restore(history, away(), now); }

  bool has_measured_visits() const { return estimator_.has_measured_visits(); }

  /// The current phase has a raffle that is not drawn yet.
  bool awaits_draw() const { return estimator_.awaits_draw(); }

  /// When the sale opens, while it has not.
  std::optional<wall_time> opens_at() const { return estimator_.opens_at(); }

  /// Its owner's visit has begun and lasts.
  bool is_inside(ticket_number t) const { return inside_.contains(t); }

  /// The latest `count_max` of those tickets, ascending.
  std::vector<ticket_number> latest_inside(std::size_t count_max) const { return inside_.latest(count_max); }

  /// How many visits have begun and last.
  std::uint32_t inside() const { return inside_.between({}, figures_.last_ticket); }

  const sale_outline& outline() const { return estimator_.outline(); }

  /// Who has waited longest in any priority lane; nobody: no ticket.
  ticket_number first_in_lanes() const;

  /// Includes lane 0, and removed lanes in which people still wait.
  std::uint32_t lane_count() const { return static_cast<std::uint32_t>(lanes_.size() + 1); }

  /// How many wait in a lane.
  std::uint32_t waiting_in(std::uint32_t lane) const;

  /// Users admitted within the last minute.
  std::uint64_t admitted_last_minute() const { return admitted_last_minute_; }

  /// Upper bounds, in ms, of the buckets in `waits`, a histogram of admitted users' waits. The last bucket has none.
  static constexpr std::array<std::uint32_t, 12> wait_bounds{
      100, 1'000, 5'000, 15'000, 30'000, 60'000, 120'000, 300'000, 600'000, 1'800'000, 3'600'000, 10'800'000};

  const std::array<std::uint64_t, 13>& waits() const { return waits_; }

  std::uint64_t wait_ms_total() const { return wait_ms_total_; }

private:
  struct lane_sets {
    ticket_set waiting;
    ticket_set away; // of them
  };

  void sample(std::chrono::steady_clock::time_point now);
  void set_lane(ticket_number t, std::uint32_t lane);
  bool is_waiting(ticket_number t) const;

  const ticket_set& away_in(std::uint32_t lane) const { return lane == 0 ? away_ : lanes_[lane - 1].away; }

  queue_standing standing_at(queue_place place, steady_time now, wall_time wall) const;
  queue_standing slowed_standing_at(const queue_place& place, steady_time now, wall_time wall) const;
  void add_wait_for_spare(wait_estimate& wait, const queue_place& place, steady_time now) const;
  /// How many people of all lanes are admitted before this place, if nobody joins or leaves. Follows domain::lanes.
  std::uint64_t admitted_before(const queue_place& place) const;
  /// Whether this number's place is yet to be drawn, once entry has closed.
  bool is_entrant(ticket_number t) const;
  /// How many wait in a lane with a number above `t`, which is above now-serving.
  std::uint32_t waiting_behind(std::uint32_t lane, ticket_number t) const;
  /// Who waits, and joined after entry to the raffle had closed.
  std::uint32_t latecomers() const;

  bool known_ = false;
  bool is_suspended_ = false;
  domain::event_phase published_phase_{};
  log_index version_ = 0;
  wall_time as_of_{};
  steady_time applied_at_{};
  domain::board_update figures_;       // without its lists
  ticket_set gone_;                    // will not be served
  ticket_set away_;                    // in lane 0
  std::vector<lane_sets> lanes_;       // 1, 2, …; for everybody else these tickets are gone
  std::vector<std::uint32_t> present_; // by lane, without the overflow lanes: who waits and is not away
  std::uint32_t slowed_ = 0;
  ticket_set inside_;
  wait_estimator estimator_;
  std::array<std::pair<std::int64_t, std::uint64_t>, 60> samples_{}; // {second, admitted_total}, a ring
  std::uint64_t admitted_last_minute_ = 0;
  std::array<std::uint64_t, 13> waits_{};
  std::uint64_t wait_ms_total_ = 0;
};

} // namespace sluice::views
