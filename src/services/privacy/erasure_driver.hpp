// Applies the erasures that the catalogue lists, and requests those that retention periods call for.
#pragma once

#include "domain/model/publications.hpp"
#include "platform/rpc/erasure_calls.hpp"

#include <chrono>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>

namespace sluice::privacy {

/// What the driver needs of the cluster. Every function blocks until it has an answer, or an error.
class cluster_access {
public:
  virtual ~cluster_access() = default;

  virtual std::shared_ptr<const domain::catalogue_update> catalogue() const = 0;
  virtual std::uint32_t partitions() const = 0;
  virtual bool exists(event_number event) const = 0;
  virtual bool is_in_rush() const = 0;
  /// Whether the last `erase` calls for a pause before the next batch.
  virtual bool needs_pause() const = 0;

  virtual domain::reply tell_catalogue(const domain::catalogue_message& command) = 0;
  virtual domain::reply erase(event_number event, const domain::erase_users& command) = 0;
  virtual domain::reply ask_retention(event_number event) = 0;
  virtual domain::reply note_retention(event_number event, ticket_number last_entry) = 0;
  virtual domain::reply redact_letters() = 0;
  virtual result<rpc::calls::mentions::page> find(const rpc::calls::mentions::search& search) = 0;
  virtual bool log_step(const rpc::calls::erasure_step::request& step) = 0;
};

/// Runs on the catalogue's leader. It keeps nothing that matters: every step can be repeated, by any node, after any failure.
/// Unsynchronised.
class erasure_driver {
public:
  using time_point = std::chrono::steady_clock::time_point;

  /// `random`: returns 32 random hexadecimal digits.
  erasure_driver(cluster_access& cluster, std::function<std::string()> random)
      : cluster_{cluster}, random_{std::move(random)} {}

  /// Does what is due, up to a pause. Returns what failed, for the log; empty: nothing, or it has paused.
  std::string step(time_point now);

  /// Whether the last step ended for a pause. The next step continues where it left off.
  bool is_paused() const { return pass_.has_value(); }

  /// Requests the erasure of everybody in the event, if its retention period has passed.
  void apply_retention(event_number event, const std::string& id, wall_time now);
  /// The same for all deleted events.
  void apply_retention_of_deleted(wall_time now);

private:
  struct retry {
    time_point at;
    std::chrono::seconds wait{0};    // zero: this driver has made no attempt
    bool has_failed = false;         // the last attempt
    std::vector<std::size_t> erased; // by the last complete attempt: sorted hashes of aliases
  };

  /// Users of one event, found in one partition's feed.
  struct batch {
    partition_id partition;
    event_number event;
    std::vector<std::string> users = {};
  };

  /// One attempt to apply an erasure.
  struct attempt {
    const domain::request_erasure& request;
    const retry& earlier;
    std::uint32_t round = 0;
    std::optional<ticket_number> last_entry = {}; // of the event, if its retention period is to be marked as applied
    partition_id partition = {};                  // where the search continues
    log_index after = 0;
    std::deque<batch> batches = {}; // found, and not erased yet
    std::vector<std::size_t> erased = {};
    std::set<std::string> blocked = {}; // aliases
    bool is_called_off = false;         // the retention period was extended
  };

  /// One pass over the catalogue's erasures.
  struct pass {
    std::shared_ptr<const domain::catalogue_update> catalogue;
    time_point began;
    std::size_t next = 0; // in the ledger
    std::vector<std::string> applied = {};
    std::string failure = {};
  };

  enum class progress : std::uint8_t { paused, blocked, complete };

  void begin_pass(time_point now);
  std::string end_pass();
  bool overlaps_failed(const domain::erasure& e, const domain::erasure_ledger& ledger) const;
  bool waits_for_rush(time_point now);
  /// Begins an attempt, or continues the paused one.
  result<progress> apply(const domain::erasure& e, std::uint32_t round, retry& earlier);
  std::optional<error> find_batches(attempt& a);
  std::optional<error> erase_batch(const batch& b, attempt& a);
  std::optional<error> begin_purge(std::vector<std::string> applied);
  void request_retention(event_number event, const std::string& id, domain::erasure_kind kind);

  cluster_access& cluster_;
  std::function<std::string()> random_;
  std::map<std::string, retry> retries_; // by erasure
  std::optional<pass> pass_;
  std::optional<attempt> attempt_;      // refers to `pass_` and `retries_`
  bool owes_purge_ = false;             // somebody was erased since the last purge began
  std::optional<time_point> purge_due_; // since when a purge should begin
};

} // namespace sluice::privacy
