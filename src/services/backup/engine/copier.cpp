#include "services/backup/engine/copier.hpp"

#include "base/core/planted.hpp"
#include "base/core/wire/packed_bytes.hpp"
#include "cluster/partition/wire.hpp"

#include <algorithm>

namespace sluice::backup {

namespace {

constexpr const char* progress_fact = "backup-progress";

std::set<node_id> voters_of(const storage::recovered& found, node_id founder) {
  auto members = found.checkpoint ? partition::decode_membership(found.checkpoint->members) : std::nullopt;
  for (const auto& e : found.log)
    if (e.kind == static_cast<std::uint8_t>(raft::entry_kind::members))
      members = partition::decode_membership(*e.payload);
  return members ? members->voters : std::set{founder};
}

/// Otherwise it is replaying its log, stalled or cut off.
bool is_current(const partition::status& s, node_id self) {
  bool follows = s.consensus.leader && s.consensus.leader != self && !s.stalled;
  return s.leading || follows || !s.consensus.members.voters.contains(self);
}

} // namespace

// ---- start -----------------------------------------------------------------------------------------------------------

copier::copier(copier_settings settings, storage::log_store& store, local_node& node, destination& to,
               const std::string& cluster, wall_time now)
    : settings_{std::move(settings)}, store_{store}, node_{node}, to_{to}, buffer_{settings_.partitions,
                                                                                   settings_.buffer_bytes} {
  if (!progress_.ParseFromString(store_.get_fact(progress_fact).value_or("")) || progress_.cluster() != cluster)
    progress_.Clear();
  progress_.set_cluster(cluster);
  progress_.mutable_copied()->Resize(static_cast<int>(settings_.partitions), 0);
  status_.fence = static_cast<fence>(progress_.fence());
  for (partition_id partition{0}; partition.value < settings_.partitions; ++partition.value)
    resume_replica(partition, now);
}

/// The replica executes the entries after its checkpoint again. Earlier ones that were not uploaded may still be in its log.
void copier::resume_replica(partition_id partition, wall_time now) {
  auto found = store_.recover(partition);
  if (found.last_index() == 0)
    return;
  is_sole_voter_ = is_sole_voter_ || voters_of(found, settings_.node) == std::set{settings_.node};
  auto& copied = progress_.mutable_copied()->at(static_cast<int>(partition.value));
  auto checkpoint = found.checkpoint ? found.checkpoint->index : 0;
  std::vector<partition::executed_entry> missed;
  if (copied > 0 && copied < checkpoint)
    for (auto& e : store_.read_log(partition, copied + 1, checkpoint, settings_.buffer_bytes))
      missed.push_back(
          {e.index, e.term, e.kind == static_cast<std::uint8_t>(raft::entry_kind::commands) ? e.payload : nullptr});
  if (copied + missed.size() < checkpoint) {
    copied = checkpoint;
    progress_.set_base_series(0);
  }
  buffer_.continue_after(partition, copied);
  buffer_.add(partition, std::move(missed), now);
}

// ---- steps -----------------------------------------------------------------------------------------------------------

void copier::check_fence(const partition::reading& now) {
  try {
    check_mounted();
    inspect_destination(now);
  } catch (const destination_error& e) {
    status_.failure = e.what();
  }
}

milliseconds copier::step(const partition::reading& now) {
  constexpr milliseconds checkpoint_poll{25};
  if (base_ && now.host > base_->deadline) { // its pinned checkpoint would keep erased data on the disk
    base_.reset();
    next_base_ = now.host + settings_.base_timeout * (1 << std::min(base_failures_++, 6U));
    if (status_.maintenance_failure.empty())
      status_.maintenance_failure = "the base backup made no progress";
  }
  try {
    check_mounted();
    bool is_heartbeat_due = now.host >= next_heartbeat_ || !status_.failure.empty() || status_.fence != fence::none;
    if (is_heartbeat_due)
      inspect_destination(now);
    if (status_.fence != fence::none)
      return settings_.upload_interval;
    if (now.host >= next_upload_ || upload_)
      upload_log(now);
    if (is_heartbeat_due)
      send_heartbeat(now, false);
    status_.failure.clear();
  } catch (const destination_error& e) {
    status_.failure = e.what();
    return settings_.upload_interval;
  }
  bool has_work = maintain(now);
  auto until = uploaded_until(now.wall);
  note_gaps(buffer_.summarise());
  note_suspensions();
  if (until && progress_.base_series() != 0)
    status_.copied_until = until;
  auto delay = std::max(std::chrono::ceil<milliseconds>(next_upload_ - now.host), milliseconds{0});
  return has_work ? milliseconds{0} : base_ ? std::min(delay, checkpoint_poll) : delay;
}

void copier::finish(const partition::reading& now) {
  base_.reset();
  if (!series_ || status_.fence != fence::none)
    return;
  try {
    check_mounted();
    while (upload_ || buffer_.summarise().oldest)
      upload_log(now);
    save_progress();
    send_heartbeat(now, true);
    status_.failure.clear();
  } catch (const destination_error& e) {
    status_.failure = e.what();
  }
}

void copier::save_progress() {
  if (auto bytes = progress_.SerializeAsString(); bytes != saved_progress_) {
    store_.put_fact(progress_fact, bytes);
    saved_progress_ = std::move(bytes);
  }
}

// ---- the destination's state -----------------------------------------------------------------------------------------

void copier::inspect_destination(const partition::reading& now) {
  auto listing = list_cluster(to_, progress_.cluster());
  const auto& own = listing.nodes[settings_.node];
  bool is_ahead = !series_ && is_ahead_of_disk(own);
  if (status_.fence == fence::superseded && own.empty())
    return; // an empty folder may be a disk that is not mounted
  set_fence(listing.is_superseded ? fence::superseded : is_ahead && is_sole_voter_ ? fence::rolled_back : fence::none);
  if (status_.fence != fence::none)
    return;
  auto base =
      std::ranges::find_if(own, [this](const series& s) { return s.base && s.number == progress_.base_series(); });
  // The destination may be new, or have lost files.
  if (base == own.end() || is_ahead || has_lost_series(*base))
    progress_.set_base_series(0);
  else
    status_.latest_base = base->base;
  if (!series_) {
    progress_.set_series(std::max(progress_.series(), own.empty() ? 0 : own.back().number));
    begin_series(now.wall);
  }
  try {
    status_.verification_error.clear();
    status_.verification =
        listing.is_verified ? read_status_file<proto::BackupVerification>(to_, verification_file(progress_.cluster()))
                            : std::nullopt;
  } catch (const destination_error& e) { // another user has written it, and the log must go on
    status_.verification_error = e.what();
  }
}

/// A backup into the bare mount point would be on the disk that it is meant to protect.
void copier::check_mounted() const {
  if (!settings_.folder.empty() && settings_.folder == progress_.folder() &&
      !std::ranges::binary_search(list_clusters(to_), progress_.cluster()))
    throw destination_error{settings_.folder + " no longer has this cluster's backup; mount its disk. To begin a new " +
                            "backup there, create the folder " + progress_.cluster() + " in it"};
}

bool copier::has_lost_series(const series& base) const {
  bool has_later_files = series_ && series_->number != base.number && progress_.file() > 0 && !upload_;
  return !to_.has_first_file(base.folder()) || (has_later_files && !to_.has_first_file(series_->folder()));
}

/// Whether this node has uploaded a file that its disk does not know of. The disk has each name before the upload begins.
bool copier::is_ahead_of_disk(const std::vector<series>& own) const {
  if (own.empty() || own.back().number != progress_.series())
    return !own.empty() && own.back().number > progress_.series();
  auto files = list_log_files(to_, own.back());
  return !files.empty() && files.back().number > progress_.file();
}

void copier::set_fence(backup::fence why) {
  if (std::exchange(status_.fence, why) == why)
    return;
  progress_.set_fence(static_cast<std::uint32_t>(why));
  save_progress();
}

void copier::send_heartbeat(const partition::reading& now, bool has_stopped) {
  proto::BackupHeartbeat heartbeat;
  for (partition_id partition{0}; auto copied : progress_.copied()) {
    bool is_voter = node_.replica_of(partition).consensus.members.voters.contains(settings_.node);
    heartbeat.mutable_copied()->add_indexes(is_voter ? copied : 0);
    ++partition.value;
  }
  auto by_partition = replicas_uploaded_until(now.wall);
  for (auto time : by_partition)
    heartbeat.add_copied_until_ms(to_ms(time.value_or(wall_time{})));
  auto until = std::ranges::min(by_partition);
  heartbeat.mutable_copied()->set_time_ms(to_ms(until.value_or(status_.copied_until.value_or(wall_time{}))));
  heartbeat.set_time_ms(to_ms(now.wall));
  heartbeat.set_has_stopped(has_stopped);
  to_.put(heartbeat_file(progress_.cluster(), settings_.node), heartbeat.SerializeAsString());
  next_heartbeat_ = now.host + (until ? heartbeat_interval : settings_.upload_interval);
}

// ---- the log ---------------------------------------------------------------------------------------------------------

void copier::begin_series(wall_time now) {
  progress_.set_series(progress_.series() + 1);
  progress_.set_file(0);
  save_progress();
  series_ = series{progress_.cluster(), settings_.node, progress_.series(), now};
}

void copier::upload_log(const partition::reading& now) {
  if (auto file = upload_ ? std::nullopt : buffer_.take(settings_.file_bytes)) {
    std::vector<log_index> reaches{file->before().indexes().begin(), file->before().indexes().end()};
    for (const auto& e : file->entries())
      reaches[e.partition()] = e.index();
    auto bytes = file->SerializeAsString();
    auto first = wall_time_from_ms(file->before().time_ms());
    progress_.set_file(progress_.file() + 1);
    progress_.set_log_files(progress_.log_files() + 1);
    progress_.set_log_bytes(progress_.log_bytes() + bytes.size());
    upload_ = {series_->log_file(progress_.file(), first), pack(bytes), first, std::move(reaches)};
  }
  auto buffered = buffer_.summarise();
  note_gaps(buffered);
  save_progress();
  next_upload_ = buffered.bytes >= settings_.file_bytes ? now.host : now.host + settings_.upload_interval;
  if (!upload_)
    return;
  if (!is_planted(planted::drops_failed_upload) || status_.failure.empty())
    to_.put(upload_->name, upload_->bytes);
  status_.uploaded_bytes += upload_->bytes.size();
  progress_.mutable_copied()->Assign(upload_->reaches.begin(), upload_->reaches.end());
  upload_.reset();
}

void copier::note_gaps(const entry_buffer::summary& buffered) {
  if (std::exchange(gaps_, buffered.gaps) != buffered.gaps && !is_planted(planted::ignores_backup_gap))
    require_base();
}

/// After `--suspend-unsafe`, a lost member may have uploaded the entry without the decision, and no restore could pass it.
void copier::note_suspensions() {
  for (partition_id partition{0}; partition.value < settings_.partitions; ++partition.value)
    for (auto status = node_.replica_of(partition); const auto& fault : status.suspensions)
      if (auto& last = last_suspension_[partition]; fault.index > last) {
        last = fault.index;
        require_base();
      }
}

void copier::require_base() {
  progress_.set_base_series(0);
  base_.reset();
}

std::vector<std::optional<wall_time>> copier::replicas_uploaded_until(wall_time now) {
  std::vector<std::optional<wall_time>> until(settings_.partitions);
  for (partition_id partition{0}; partition.value < settings_.partitions; ++partition.value)
    if (is_current(node_.replica_of(partition), settings_.node))
      current_since_.try_emplace(partition, now);
    else
      current_since_.erase(partition);
  auto oldest = upload_ ? upload_->first_entry : buffer_.summarise().oldest;
  for (auto& [partition, since] : current_since_) {
    since = std::min(since, now);
    if (!oldest || oldest > since) // a replayed entry is older than its time in the buffer
      until[partition.value] = oldest.value_or(now);
  }
  return until;
}

// ---- base backups and pruning ----------------------------------------------------------------------------------------

/// A failure here does not delay the log.
bool copier::maintain(const partition::reading& now) {
  if (now.host < next_maintenance_)
    return false;
  try {
    if (!base_ && is_base_due(now))
      begin_base(now);
    if (base_)
      return continue_base(now);
    if (progress_.base_series() == 0)
      return false;
    if (now.host >= next_pruning_)
      plan_pruning(now);
    bool has_more = pruner_.step(to_);
    if (base_failures_ == 0)
      status_.maintenance_failure.clear();
    return has_more;
  } catch (const destination_error& e) {
    status_.maintenance_failure = e.what();
    next_maintenance_ = now.host + settings_.upload_interval;
    return false;
  }
}

/// A wrong clock must not expire the whole retention period at once. After a start, it has one interval to be corrected.
void copier::plan_pruning(const partition::reading& now) {
  if (next_pruning_ != host_time{}) {
    auto limit = pruned_ ? pruned_->wall + 2 * std::chrono::floor<milliseconds>(now.host - pruned_->host) : now.wall;
    pruned_ = {now.host, std::min(now.wall, limit)};
    pruner_.plan(to_, *series_, pruned_->wall - settings_.retention, [this](node_id n) { return node_.is_removed(n); });
  }
  next_pruning_ = now.host + std::min<milliseconds>(settings_.retention / 4, std::chrono::minutes{15});
}

bool copier::is_base_due(const partition::reading& now) const {
  if (now.host < next_base_)
    return false;
  for (partition_id partition{0}; partition.value < settings_.partitions; ++partition.value)
    if (auto replica = node_.replica_of(partition);
        (replica.applied == 0 || !replica.leading) && replica.consensus.leader == settings_.node)
      return false; // it is new or replays its log, so the base backup would lack entries that earlier series have
  if (progress_.base_series() == 0 || !status_.latest_base || progress_.base_settings() != settings_.base_settings)
    return true;
  if (const auto& v = status_.verification;
      v && !v->failure().empty() && v->time_ms() != progress_.repaired_verification())
    return true;
  return std::chrono::abs(now.wall - *status_.latest_base) >=
             std::min<milliseconds>(settings_.retention, std::chrono::days{1}) ||
         progress_.log_files() >= settings_.log_files_max ||
         progress_.log_bytes() >= std::max(settings_.log_bytes_max, 2 * progress_.base_bytes());
}

void copier::begin_base(const partition::reading& now) {
  for (partition_id partition{0}; partition.value < settings_.partitions; ++partition.value)
    if (node_.replica_of(partition).consensus.last_index == 0)
      buffer_.continue_after(partition, 0);
  auto buffered = buffer_.summarise();
  note_gaps(buffered);
  begin_series(now.wall);
  base_.emplace(store_, node_, *series_, std::move(buffered.added), now.host + settings_.base_timeout);
  next_base_ = now.host + settings_.upload_interval; // a node that joins gets one replica after the other
}

bool copier::continue_base(const partition::reading& now) {
  auto progress = base_->writer.step(to_);
  if (progress == base_writer::progress::copied)
    base_->deadline = now.host + settings_.base_timeout;
  if (progress != base_writer::progress::complete)
    return progress == base_writer::progress::copied;
  if (!series_->base) {
    series_->base = now.wall;
    base_->awaited = buffer_.summarise().added;
    next_upload_ = now.host;
  }
  if (std::ranges::equal(base_->awaited, progress_.copied(), std::less_equal{}))
    commit_base();
  return false;
}

void copier::commit_base() {
  auto manifest = base_->writer.manifest();
  manifest.set_format(format_version);
  manifest.set_partitions(settings_.partitions);
  manifest.set_cluster_key(settings_.cluster_key);
  to_.put(series_->manifest_file(), manifest.SerializeAsString());
  to_.put(series_->base_marker(), {});
  progress_.set_base_series(series_->number);
  progress_.set_folder(settings_.folder);
  progress_.set_base_settings(settings_.base_settings);
  progress_.set_base_bytes(base_->writer.bytes());
  progress_.set_repaired_verification(status_.verification ? status_.verification->time_ms() : 0);
  progress_.set_log_bytes(0);
  progress_.set_log_files(0);
  status_.uploaded_bytes += base_->writer.bytes();
  status_.latest_base = series_->base;
  status_.maintenance_failure.clear();
  base_failures_ = 0;
  base_.reset();
  save_progress();
}

} // namespace sluice::backup
