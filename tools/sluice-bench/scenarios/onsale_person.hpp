// The state of one person's page. A client process holds up to some hundred thousand, so it stays small.
#pragma once

#include "sluice-bench/scenarios/onsale_far_back.hpp"
#include "sluice-bench/scenarios/onsale_ledger.hpp"
#include "sluice-bench/scenarios/onsale_plan.hpp"

#include <optional>

namespace sluice::bench::onsale {

constexpr auto never = time_point::max();

struct person {
  person_index index = 0;
  std::uint32_t number = 0;     // in the ledger
  measure step = measure::page; // under way, or the next
  bool has_arrived = false;
  bool is_calling = false;
  bool is_resting = false;         // waits in the queue, and has no step
  bool is_polling = false;         // a timer repeats the step
  bool is_following = false;       // the queue stream has delivered an event, and is open
  bool has_heard_position = false; // on that stream, which may begin with a notice
  bool is_fallback = false;        // the entry is read because a poll of the progress has just failed
  bool has_seen_progress = false;
  bool is_settled = false;
  bool is_informed = false; // has the operator's message, or waits no longer
  bool is_placed = false;   // knows of the draw's result, or waits no longer
  bool is_watching = false;
  bool is_admitted = false;
  bool has_joined_far_back = false;
  bool has_bundle = false;
  bool has_bought = false;
  std::uint8_t purchase_steps_begun = 0;
  unsigned failures = 0;       // of this step
  std::uint32_t leaves_at = 0; // once so many seats are sold; 0: stays
  queue_place place;
  std::optional<far_back> far;
  nanoseconds may_wait{}; // before a broken stream is replaced; `mayWaitMs` of the pages
  time_point arrived;
  time_point step_began;
  time_point attempt_began;
  time_point news_due; // the next request of a page that is far back, or the time at which a stream counts as silent
  time_point blocked_until; // the page takes the progress for blocked, and uses a stream
  time_point stream_lost = never;
  time_point availability_due = never;
  request_counts requests{};
  std::string token;
  std::string subject; // of the next request: the hold or the reservation
};

} // namespace sluice::bench::onsale
