// The records that one webhook's sender holds in memory, and which of them may be sent next.
#pragma once

#include "domain/model/catalogue/consumers_messages.hpp"
#include "services/delivery/feed_port.hpp"
#include "services/delivery/send_pace.hpp"

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace sluice::delivery {

enum class job_stage : std::uint8_t {
  queued,
  sending,
  settled,  // `outcome` is not reported yet
  reported, // a letter whose new state the sender has not read yet
};

struct delivery_job {
  std::shared_ptr<const feed_line> line; // null: a letter whose record is not fetched yet
  domain::fact_outcome outcome;
  job_stage stage = job_stage::queued;
  bool is_retry = false;
  wall_time due{}; // of a retry
  host_time settled_at{};
  std::uint64_t streak = 0;        // of the breaker, if the failure counted against the receiver
  feed_offset passes = {};         // the positions that the offset reaches with this record
  std::uint64_t purge_version = 0; // when the read of `line` began
  bool is_urgent = false;          // it has no lane
  throttle_history throttled = {};
  host_time not_before{}; // after it was throttled
};

/// Pure. Jobs are in the order of their rank: first the letters, which are behind the committed offset, then the window
/// of records after it. With lanes, a job is ready only when every earlier job of its buyer is finished.
class backlog {
public:
  using rank = std::uint64_t;
  using job_map = std::map<rank, delivery_job>;

  /// Drops all jobs. Ranks are not used again.
  void clear(bool has_lanes);

  /// Adds a record to the end of the window.
  rank append(std::shared_ptr<const feed_line> line, bool is_urgent = false);
  /// The offset reaches `positions` with the window's last record. False: the window is empty.
  bool extend(const feed_offset& positions);
  /// Moves the window's first job out of it. It stays as a letter, or is dropped.
  void pass_first(bool stays);

  /// Makes the letters equal to the stored ones, and keeps what is known of each. Invalidates their ranks.
  void set_letters(const std::vector<domain::letter>& stored);
  /// Gives a job its record, or a newer copy of it.
  void set_record(rank r, std::shared_ptr<const feed_line> line, bool is_urgent = false);

  void start(rank r);
  /// Undoes `start`.
  void requeue(rank r);
  /// Call once the job has its `outcome`. A failure that will be retried keeps blocking its lane.
  void settle(rank r, host_time now);

  std::optional<rank> rank_of(const std::string& id) const;

  delivery_job& at(rank r) { return jobs_.at(r); }

  job_map& jobs() { return jobs_; }

  job_map::iterator window() { return jobs_.lower_bound(window_begin_); }

  /// Queued jobs at the front of their lanes.
  const std::map<rank, delivery_job*>& ready() const { return ready_; }

  /// The urgent ones among them.
  const std::map<rank, delivery_job*>& urgent() const { return urgent_; }

  const std::map<rank, delivery_job*>& unfetched() const { return unfetched_; }

  /// Whether a letter of an unknown buyer may be ahead of the event's records.
  bool awaits_letter_of(const std::string& event) const { return has_lanes_ && unfetched_events_.contains(event); }

  rank window_begin() const { return window_begin_; }

  rank next_rank() const { return next_; }

  std::size_t size() const { return jobs_.size(); }

  std::size_t window_size() const { return next_ - window_begin_; }

  std::size_t window_bytes() const { return window_bytes_; }

private:
  static constexpr rank first_rank = rank{1} << 32; // stored letters have the ranks below it

  void index(rank r, delivery_job& job);
  void forget_unfetched(rank r);
  void leave_lane(rank r, const delivery_job& job);
  bool has_lane(const delivery_job& job) const;

  bool has_lanes_ = false;
  job_map jobs_;
  rank window_begin_ = first_rank;
  rank next_ = first_rank;
  std::size_t window_bytes_ = 0;
  std::map<std::string, rank> ranks_;                                   // by record id
  std::map<std::pair<std::string, std::string>, std::set<rank>> lanes_; // the unfinished jobs, by event and buyer
  std::map<rank, delivery_job*> ready_;
  std::map<rank, delivery_job*> urgent_;
  std::map<rank, delivery_job*> unfetched_;
  std::multiset<std::string> unfetched_events_;
};

/// The reasons of letters that have not failed.
constexpr std::string_view awaits_earlier_text = "waits for an earlier record of the same user";
constexpr std::string_view awaits_answer_text = "the receiver has not answered yet";

} // namespace sluice::delivery
