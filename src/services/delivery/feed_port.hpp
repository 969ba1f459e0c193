// How bridges and webhooks read the feed. The node has the body, see feed_reader.
#pragma once

#include "base/core/result.hpp"
#include "platform/feed/merge.hpp"
#include "services/delivery/notices/notice.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace sluice::delivery {

struct feed_request {
  feed_offset after;
  std::vector<std::string> events; // empty: all; likewise the types
  std::vector<std::string> types;
  std::size_t limit = 1'000;
  milliseconds wait{}; // for the first fact
  std::function<bool(partition_id)> mine = [](partition_id) { return true; };
  bool is_kept = false;     // by a consumer or webhook, for which facts never expire
  bool with_offsets = true; // in each line
  /// Also returns the lines that are `is_turn_end` or `has_lost_notice`, without `json` if the filters reject them.
  bool is_for_notices = false;
};

struct turn_id {
  event_number event;
  ticket_number ticket;

  friend auto operator<=>(const turn_id&, const turn_id&) = default;
};

struct feed_line {
  feed::fact_id id;
  std::string event;
  std::string type;
  std::string json;
  std::string offset;
  std::optional<notice> for_customer;
  std::string user = {};            // whom the record is about; empty: nobody in particular
  std::optional<turn_id> turn = {}; // that the record announces or ends
  wall_time claim_before{};         // of an announced turn
  bool is_turn_end = false;
  bool has_lost_notice = false;                            // this kind of record has a notice, but its event is deleted
  event_number number = {};                                // of `event`
  std::optional<wall_time> offer_ends = {};                // of an offer from a waiting list
  std::shared_ptr<const domain::placed_event> placed = {}; // from which `for_customer` was made
  /// Makes `for_customer` again in a booking's language. Set if its event lists languages.
  std::function<std::optional<notice>(std::string_view language)> notice_in = {};
  wall_time at{};
};

struct feed_batch {
  std::vector<feed_line> lines;
  feed_offset offset; // behind them, and behind what the filters left out
  bool has_more = false;
  std::vector<partition_id> missing; // their leaders did not answer: their facts come later
};

/// Thread-safe. Each `done` is called once, on any thread, unless the node stops.
class feed_port {
public:
  virtual ~feed_port() = default;

  virtual void read(feed_request request, std::function<void(result<feed_batch>)> done) = 0;
  virtual void find(const feed::fact_id& id, std::function<void(result<feed_line>)> done) = 0;
  /// The offset behind all facts up to that time, and behind those that have expired.
  virtual void locate(wall_time until, std::function<void(result<feed_offset>)> done) = 0;
  /// The age of the oldest fact behind each offset, 0 if there is none.
  virtual void lags(std::vector<feed_offset> offsets, std::function<void(std::vector<milliseconds>)> done) = 0;
};

} // namespace sluice::delivery
