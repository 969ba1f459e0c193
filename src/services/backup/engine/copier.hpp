// One node's continuous backup: uploads the log, decides on base backups, prunes, and checks that the node may run.
#pragma once

#include "base/core/time/time.hpp"
#include "services/backup/engine/base_writer.hpp"
#include "services/backup/engine/entry_buffer.hpp"
#include "services/backup/engine/inventory.hpp"
#include "services/backup/engine/ownership.hpp"
#include "services/backup/engine/pruner.hpp"

#include <algorithm>

namespace sluice::backup {

struct copier_settings {
  node_id node;
  std::uint32_t partitions = 0;
  std::string cluster_key = {};
  std::string base_settings = {}; // a change causes a base backup
  milliseconds retention = std::chrono::days{7};
  std::string folder = {}; // the destination, unless that is a bucket
  std::vector<std::string> recipients = {};
  std::uint64_t place = 1; // see `ownership`
  std::optional<backup::takeover> takeover = {};
  milliseconds check_interval = std::chrono::minutes{2}; // of the comparison with what was written
  milliseconds upload_interval{1'000};
  milliseconds base_timeout{60'000}; // without progress; also the first delay before another attempt
  std::size_t buffer_bytes = 128 * 1024 * 1024;
  std::size_t file_bytes = 4 * 1024 * 1024;
  // These bound the time of a restore. The log may also grow to twice the size of its base backup.
  std::uint64_t log_bytes_max = 128 * 1024 * 1024;
  std::uint64_t log_files_max = 10'000;
};

struct copier_status {
  backup::fence fence{};
  bool is_watching = false; // another writer may be alive
  std::optional<wall_time> restorable_from = {};
  std::optional<wall_time> copied_until = {}; // a restore would reach this time; empty: unknown
  std::optional<wall_time> latest_base = {};
  std::string failure = {};             // of the last upload; empty: none
  std::string maintenance_failure = {}; // of any other work
  std::string loss = {};                // the last one that was found at the destination
  std::optional<proto::BackupVerification> verification = {};
  std::uint64_t uploaded_bytes = 0;
  wall_time listed_at = {};
  std::vector<node_id> writers = {}; // whose files were at the destination then
};

/// Reads no clock and starts no thread. For one thread at a time, except `buffer`.
class copier {
public:
  /// Construct it before the replicas start. `cluster` is empty if that is yet to be founded.
  copier(copier_settings settings, storage::log_store& store, local_node& node, destination& to,
         const std::string& cluster, wall_time now);

  entry_buffer& buffer() { return buffer_; }

  void set_cluster(const std::string& cluster) { progress_.set_cluster(cluster); }

  /// Finds out whether the node may start, if the destination answers. Repeat it while the status `is_watching`.
  void check_fence(const partition::reading& now);
  /// Makes a few requests, and returns the delay before the next step.
  milliseconds step(const partition::reading& now);
  /// Uploads the rest, after the replicas have stopped.
  void finish(const partition::reading& now);

  const copier_status& status() const { return status_; }

private:
  struct log_upload {
    std::string name;
    std::string bytes;
    wall_time first_entry;
    std::vector<log_index> reaches;
  };

  struct base_run {
    base_writer writer;
    host_time deadline;
    std::vector<log_index> awaited = {}; // the log up to here makes its checkpoints consistent with each other

    base_run(storage::log_store& store, local_node& node, const series& into, std::vector<log_index> wanted,
             host_time until)
        : writer{store, node, into, std::move(wanted)}, deadline{until} {}
  };

  /// A kind of work whose failure delays no other.
  struct task {
    std::string failure = {};
    host_time next{};
  };

  /// Runs `work` if it is due. That returns whether more is ready, and so does this.
  bool run(task& t, const partition::reading& now, milliseconds retry_delay,
           bool (copier::*work)(const partition::reading&));

  bool may_write() const { return series_ && !status_.is_watching && status_.fence == fence::none; }

  void update_status(wall_time now);

  void resume_replica(partition_id partition, wall_time now);
  bool inspect_destination(const partition::reading& now);
  bool read_verification(const partition::reading& now);
  void check_mounted() const;
  void note_loss(const std::string& what);
  bool is_ahead_of_disk(const std::vector<series>& own) const;
  bool keeps_fence(bool is_new, bool has_own_series) const;
  void set_fence(backup::fence why);
  void begin_series(wall_time now);
  bool upload_log(const partition::reading& now);
  void note_gaps(const entry_buffer::summary& buffered);
  void note_suspensions();
  /// The log counts as copied again only after a new base backup.
  void require_base();

  /// Empty while a replica may lack entries that the cluster has acknowledged.
  std::optional<wall_time> uploaded_until(wall_time now) { return std::ranges::min(replicas_uploaded_until(now)); }

  /// The same for each partition.
  std::vector<std::optional<wall_time>> replicas_uploaded_until(wall_time now);
  void send_heartbeat(const partition::reading& now, bool has_stopped);
  bool beat(const partition::reading& now);

  // copier_maintenance.cpp
  bool check_files(const partition::reading& now);
  bool prune(const partition::reading& now);
  void plan_pruning(const partition::reading& now);
  bool has_reported_damage() const;
  bool is_base_due(const partition::reading& now) const;
  void begin_base(const partition::reading& now);
  bool make_base(const partition::reading& now);
  bool continue_base(const partition::reading& now);
  void commit_base();
  void save_progress();

  const copier_settings settings_;
  storage::log_store& store_;
  local_node& node_;
  destination& to_;
  entry_buffer buffer_;
  proto::BackupProgress progress_;
  std::string saved_progress_;
  ownership ownership_{settings_.node, settings_.place, settings_.takeover};
  inventory inventory_{progress_, settings_.node};
  bool has_checked_files_ = false;
  bool is_verified_ = false; // the destination has a result
  std::uint64_t last_listed_series_ = 0;
  bool is_sole_voter_ = false;
  std::uint64_t gaps_ = 0;                          // that `progress_` accounts for
  std::optional<series> series_;                    // empty until the destination has answered
  std::map<partition_id, wall_time> current_since_; // the replicas that are following their logs
  std::map<partition_id, log_index> last_suspension_;
  std::optional<log_upload> upload_;
  std::optional<base_run> base_;
  std::uint32_t base_failures_ = 0;
  pruner pruner_;
  std::optional<partition::reading> pruned_;
  task inspection_, uploading_, heartbeat_, verification_, checking_, basing_, pruning_;
  host_time next_base_{};
  host_time next_pruning_{};
  copier_status status_;
};

} // namespace sluice::backup
