// What a replica stores of an event's timeline. Keys are relative to the projection's section.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::analytics {

using std::chrono::seconds;

/// How many there are at one moment.
struct levels {
  std::int64_t waiting = 0;
  std::int64_t active = 0;
  std::int64_t held = 0;

  void raise_to(const levels& other) {
    waiting = std::max(waiting, other.waiting);
    active = std::max(active, other.active);
    held = std::max(held, other.held);
  }

  static void fields(auto& m, auto& f) { f(1, m.waiting)(2, m.active)(3, m.held); }

  friend bool operator==(const levels&, const levels&) = default;
};

/// Sums since the event was created.
struct totals {
  std::int64_t joined = 0;
  std::int64_t gave_up = 0; // queue entries that ended before their turn
  std::int64_t admitted = 0;
  std::int64_t entered = 0; // claimed their turn
  std::int64_t vacated = 0; // freed their slot, claimed or not
  std::int64_t holds = 0;
  std::int64_t purchases = 0;
  std::int64_t payment_failures = 0;
  std::int64_t taken = 0;            // seats that are held or sold
  std::int64_t sold = 0;             // these two after refunds
  std::int64_t revenue = 0;          // minor units
  std::int64_t waiting_ms = 0;       // of all queue entries together
  std::int64_t box_office_seats = 0; // booked without a visit, and so neither holds nor purchases
  std::int64_t readmitted = 0;       // got a slot again after a missed turn

  levels now() const { return {joined - gave_up - admitted, admitted + readmitted - vacated, taken - sold}; }

  static void fields(auto& m, auto& f) {
    f(1, m.joined)(2, m.gave_up)(3, m.admitted)(4, m.entered)(5, m.vacated)(6, m.holds)(7, m.purchases);
    f(8, m.payment_failures)(9, m.taken)(10, m.sold)(11, m.revenue)(12, m.waiting_ms)(13, m.box_office_seats);
    f(14, m.readmitted);
  }

  friend bool operator==(const totals&, const totals&) = default;
};

/// One period of the timeline.
struct bucket {
  totals sums; // at its end
  levels peak;

  static void fields(auto& m, auto& f) { f(1, m.sums)(2, m.peak); }

  friend bool operator==(const bucket&, const bucket&) = default;
};

/// The lengths of the periods; each divides the next.
inline constexpr std::array<seconds, 4> resolutions{seconds{10}, seconds{60}, seconds{600}, seconds{3'600}};

/// The start of the period of this length that contains `at`, which is not before 1970.
constexpr wall_time period_start(wall_time at, seconds length) {
  return at - at.time_since_epoch() % length;
}

/// Visits of about one length: a row of a life table.
struct visit_bin {
  std::int64_t ended = 0;
  std::int64_t ended_ms = 0; // their lengths together
  std::int64_t open = 0;     // visits that have this age now; not stored
  std::int64_t open_ms = 0;

  static void fields(auto& m, auto& f) { f(1, m.ended)(2, m.ended_ms)(3, m.open)(4, m.open_ms); }

  friend bool operator==(const visit_bin&, const visit_bin&) = default;
};

/// The row for a visit of this length; the table grows as needed, to fewer than 100 rows.
visit_bin& bin_for(std::vector<visit_bin>& table, milliseconds length);

/// The latest state of an event's timeline, including the periods that are not over.
struct timeline_head {
  log_index version = 0; // of the last record, in the event's own count
  log_index stay = 0;    // `event_feed::since` when the event was recounted after a move
  wall_time clock{};     // of the last record
  wall_time first{};     // the first and the latest join, admission, hold or purchase; zero: there was none
  wall_time latest{};
  wall_time opened{}; // the first admission
  totals sums;
  std::vector<levels> peaks; // by resolution
  std::vector<visit_bin> visits;
  std::int64_t finished = 0; // visits that did not expire, and their lengths together
  std::int64_t finished_ms = 0;

  static void fields(auto& m, auto& f) {
    f(1, m.version)(2, m.stay)(3, m.clock)(4, m.first)(5, m.latest)(6, m.opened)(7, m.sums)(8, m.peaks)(9, m.visits);
    f(10, m.finished)(11, m.finished_ms);
  }

  friend bool operator==(const timeline_head&, const timeline_head&) = default;
};

/// In place of a `visit_stamp`: the turn is kept without a slot.
constexpr std::uint32_t missed_turn_stamp = 1;

/// When the open visits of consecutive queue entries began, as `visit_stamp`s; 0: that entry has no open visit.
struct visit_chunk {
  static constexpr std::uint32_t size = 256;

  std::array<std::uint32_t, size> began{};

  /// Five bytes for each open visit.
  std::string encode() const;
  static visit_chunk decode(std::string_view bytes);
};

/// Tenths of a second, modulo 2^32; never 0.
std::uint32_t visit_stamp(wall_time at);
/// Zero if the clock was set back meanwhile.
milliseconds visit_age(std::uint32_t stamp, wall_time now);

std::string event_prefix(event_number event);
std::string head_key(event_number event);
std::string visits_prefix(event_number event);
std::string visits_key(event_number event, std::uint32_t chunk);
std::string buckets_prefix(event_number event, std::size_t resolution);
/// What follows that prefix. Later periods sort first, so that a scan finds the last bucket before a moment.
std::string bucket_suffix(wall_time start);
wall_time bucket_start(std::string_view suffix);

} // namespace sluice::analytics
