#include "services/backup/engine/copier.hpp"

#include "base/core/wire/packed_bytes.hpp"
#include "cluster/partition/wire.hpp"

#include <algorithm>
#include <ranges>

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
  // Version 0.4 keeps no inventory.
  if (progress_.base_series() == 0 || progress_.written().empty() ||
      progress_.written().rbegin()->number() != progress_.series())
    require_base();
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
  inspection_.next = now.host;
  run(inspection_, now, {}, &copier::inspect_destination);
  status_.failure = inspection_.failure;
}

bool copier::run(task& t, const partition::reading& now, milliseconds retry_delay,
                 bool (copier::*work)(const partition::reading&)) {
  if (now.host < t.next)
    return false;
  try {
    bool has_more = (this->*work)(now);
    if (!has_more)
      t.failure.clear();
    return has_more;
  } catch (const destination_error& e) {
    t = {e.what(), now.host + retry_delay};
    return false;
  }
}

milliseconds copier::step(const partition::reading& now) {
  constexpr milliseconds checkpoint_poll{25};
  auto soon = settings_.upload_interval;
  if (base_ && now.host > base_->deadline) { // its pinned checkpoint would keep erased data on the disk
    base_.reset();
    basing_.next = now.host + settings_.base_timeout * (1 << std::min(base_failures_++, 6U));
    if (basing_.failure.empty())
      basing_.failure = "the base backup made no progress";
  }
  // A heartbeat would hide that of another writer, and a check needs the list of series.
  if (now.host >= heartbeat_.next || (now.host >= checking_.next && !inventory_.is_checking()) ||
      !status_.failure.empty())
    inspection_.next = now.host;
  run(inspection_, now, 5 * soon, &copier::inspect_destination);
  if (!may_write()) {
    status_.failure =
        inspection_.failure.empty() ? "making sure that no other node writes this backup" : inspection_.failure;
    return soon;
  }
  bool has_work = run(uploading_, now, soon, &copier::upload_log);
  run(heartbeat_, now, soon, &copier::beat);
  run(verification_, now, 5 * soon, &copier::read_verification);
  has_work = run(checking_, now, 5 * soon, &copier::check_files) || has_work;
  if (uploading_.failure.empty()) // a series is finished before the next one begins
    has_work = run(basing_, now, soon, &copier::make_base) || has_work;
  has_work = run(pruning_, now, 10 * soon, &copier::prune) || has_work;
  update_status(now.wall);
  auto delay = std::max(std::chrono::ceil<milliseconds>(uploading_.next - now.host), milliseconds{0});
  return has_work ? milliseconds{0} : base_ && uploading_.failure.empty() ? std::min(delay, checkpoint_poll) : delay;
}

void copier::update_status(wall_time now) {
  auto until = uploaded_until(now);
  note_gaps(buffer_.summarise());
  note_suspensions();
  status_.failure =
      uploading_.failure.empty() && !inspection_.failure.empty() ? heartbeat_.failure : uploading_.failure;
  status_.maintenance_failure.clear();
  for (const auto* t : {&verification_, &pruning_, &checking_, &heartbeat_, &inspection_, &basing_})
    if (!t->failure.empty() && status_.failure.empty())
      status_.maintenance_failure = t->failure;
  if (until && progress_.base_series() != 0 && has_checked_files_ && status_.failure.empty()) {
    status_.restorable_from = inventory_.restorable_from();
    status_.copied_until = until;
  }
}

void copier::finish(const partition::reading& now) {
  base_.reset();
  if (!may_write())
    return;
  try {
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

bool copier::inspect_destination(const partition::reading& now) {
  if (!inspection_.failure.empty())
    ownership_.interrupt();
  check_mounted();
  const auto& cluster = progress_.cluster();
  auto listing = cluster.empty() ? cluster_listing{} : list_cluster(to_, cluster);
  bool is_new = listing.nodes.empty();
  status_.listed_at = now.wall;
  status_.writers = std::views::keys(listing.nodes) | std::ranges::to<std::vector>();
  const auto& own = listing.nodes[settings_.node];
  if (keeps_fence(is_new, !own.empty()))
    return false;
  auto why = listing.is_superseded ? fence::superseded : ownership_.check(to_, cluster, is_new, now);
  bool is_ahead = why == fence::none && !series_ && is_ahead_of_disk(own);
  status_.is_watching = !why;
  if (why)
    set_fence(is_ahead && is_sole_voter_ ? fence::rolled_back : *why);
  if (!why || status_.fence != fence::none || cluster.empty())
    return false;
  if (is_ahead)
    require_base();
  note_loss(inventory_.compare(own));
  for (const auto& s : own) {
    last_listed_series_ = s.number;
    if (s.number == progress_.base_series())
      status_.latest_base = s.base;
  }
  if (!series_)
    begin_series(now.wall);
  is_verified_ = listing.is_verified;
  inspection_.next = now.host + heartbeat_interval;
  verification_.next = now.host;
  return false;
}

/// A service manager retries a refused start for ever, and must not succeed while the owner restarts.
bool copier::keeps_fence(bool is_new, bool has_own_series) const {
  if (status_.fence == fence::occupied)
    return is_new && !list_clusters(to_).empty();
  // An empty folder may be a disk that is not mounted.
  return status_.fence == (has_own_series ? fence::cloned : fence::superseded);
}

bool copier::read_verification(const partition::reading&) {
  status_.verification = is_verified_
                             ? read_status_file<proto::BackupVerification>(to_, verification_file(progress_.cluster()))
                             : std::nullopt;
  verification_.next = host_time::max(); // until the next inspection
  return false;
}

/// A backup into the bare mount point would be on the disk that it is meant to protect.
void copier::check_mounted() const {
  if (!settings_.folder.empty() && settings_.folder == progress_.folder() && list_clusters(to_).empty())
    throw destination_error{settings_.folder + " no longer has this cluster's backup; mount its disk. To begin a new " +
                            "backup there, create the folder " + progress_.cluster() + " in it"};
}

void copier::note_loss(const std::string& what) {
  if (what.empty())
    return;
  status_.loss = what;
  status_.restorable_from = inventory_.restorable_from();
  if (status_.restorable_from)
    return;
  status_.copied_until.reset();
  require_base();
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

bool copier::beat(const partition::reading& now) {
  send_heartbeat(now, false);
  return false;
}

void copier::send_heartbeat(const partition::reading& now, bool has_stopped) {
  check_mounted();
  proto::BackupHeartbeat heartbeat;
  ownership_.sign(heartbeat);
  heartbeat.mutable_recipients()->Assign(settings_.recipients.begin(), settings_.recipients.end());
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
  heartbeat_.next = now.host + (until && !upload_ ? heartbeat_interval : settings_.upload_interval);
}

// ---- the log ---------------------------------------------------------------------------------------------------------

void copier::begin_series(wall_time now) {
  progress_.set_series(std::max(progress_.series(), last_listed_series_) + 1);
  progress_.set_file(0);
  series_ = series{progress_.cluster(), settings_.node, progress_.series(), now};
  inventory_.add(*series_);
  if (!inventory_.restorable_from())
    progress_.set_base_series(0);
  save_progress();
}

bool copier::upload_log(const partition::reading& now) {
  check_mounted();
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
  uploading_.next = buffered.bytes >= settings_.file_bytes ? now.host : now.host + settings_.upload_interval;
  if (!upload_)
    return false;
  to_.put(upload_->name, upload_->bytes);
  status_.uploaded_bytes += upload_->bytes.size();
  progress_.mutable_copied()->Assign(upload_->reaches.begin(), upload_->reaches.end());
  inventory_.note_log_file(progress_.file(), upload_->bytes.size());
  upload_.reset();
  return false;
}

void copier::note_gaps(const entry_buffer::summary& buffered) {
  if (std::exchange(gaps_, buffered.gaps) != buffered.gaps)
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
  inventory_.clear();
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

} // namespace sluice::backup
