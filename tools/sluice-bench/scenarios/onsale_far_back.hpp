// Decides when a page that is far back reads its queue entry, as src/api/web/connection/far_back.js does. The benchmark's event has one
// lane and no latecomers, and the nodes' clock is the crowd's.
#pragma once

#include "sluice-bench/load/answer.hpp"
#include "sluice-bench/load/schedule.hpp"

#include <algorithm>
#include <deque>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace sluice::bench::onsale {

/// A time in a node's JSON, on the steady clock. Throws std::runtime_error if the member is missing.
time_point time_field(std::string_view json, std::string_view name);

struct queue_place {
  std::uint64_t queue_number = 0;
  std::uint64_t position = 0;
  std::uint64_t version = 0; // of `position`
  bool is_in_draw = false;
};

/// The answer to GET …/progress.
struct queue_progress {
  struct marker {
    std::uint64_t queue_number = 0;
    std::uint64_t users_ahead = 0;
  };

  struct lot_bound {
    std::uint64_t lot = 0;
    std::uint64_t queue_number = 0;
  };

  std::vector<marker> markers;
  std::uint64_t version = 0;
  std::uint64_t waiting = 0;
  time_point as_of;
  bool has_message = false;
  std::string seed = {};
  std::uint64_t last_entrant = 0;
  std::vector<lot_bound> lots = {};
};

/// Decompresses and parses each document once, however many people receive it.
class progress_reader {
public:
  /// Valid until the next call. Throws std::runtime_error if the body is no such document.
  const queue_progress& read(const answer& a);

private:
  std::deque<std::pair<std::string, queue_progress>> recent_; // by body, the newest first
};

/// Lasts from one read of the entry to the next.
class far_back {
public:
  /// Empty if the JSON of the queue entry has no `farBack`.
  static std::optional<far_back> of(std::string_view entry, time_point now);

  time_point read_at() const { return std::min(refresh_at_, ends_at_); }

  /// As if the polls until now had been made.
  void assume_current(time_point now) { known_at_ = now; }

  /// Whether the next request reads the entry rather than the progress.
  bool begins_read(time_point now, bool is_hidden);
  /// After a poll, even a failed one: without current progress, the entry itself is read.
  void check_age(const queue_place& place, time_point now);
  /// Lowers the position to the bound that the two nearest markers give.
  void advance(queue_place& place, const queue_progress& news, time_point now);

private:
  /// The lowest and highest number that the entry can have.
  std::pair<std::uint64_t, std::uint64_t> numbers(const queue_place& place, const queue_progress& news) const;
  nanoseconds delay(std::uint64_t position) const;

  std::uint64_t waiting_ = 0;
  std::uint64_t delay_max_ms_ = 0;
  std::chrono::milliseconds refresh_after_{};
  bool is_refresh_optional_ = false;
  bool has_lot_ = false;
  std::optional<std::uint32_t> lot_; // once the seed is known
  time_point known_at_;              // when the place was last current, or a read was last tried
  time_point refresh_at_;
  time_point ends_at_ = time_point::max(); // from then on, only the entry is read
};

} // namespace sluice::bench::onsale
