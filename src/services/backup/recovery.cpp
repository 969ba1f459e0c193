#include "services/backup/recovery.hpp"

#include "base/core/text/comma_list.hpp"
#include "base/core/time/wall_clock.hpp"
#include "base/json/times.hpp"
#include "base/logging/logging.hpp"
#include "base/storage/rocks_store.hpp"
#include "services/backup/engine/offline_replica.hpp"
#include "services/backup/scratch_folder.hpp"
#include "services/control/backup.hpp"
#include "services/control/private_files.hpp"
#include "services/control/recovery/recover.hpp"
#include "services/control/recovery/salvage.hpp"

#include <algorithm>
#include <deque>

namespace sluice::backup {

namespace {

using control::replica_kind;
using control::start_failure;

struct scratch_store {
  explicit scratch_store(const std::filesystem::path& parent) : folder{parent} {}

  scratch_folder folder;
  storage::rocks_store store{{folder.path()}};
};

/// Another node's store, or one that a repair has replaced. Of a damaged one, the intact part is copied below `scratch_parent`.
class survivor_store {
public:
  survivor_store(const std::filesystem::path& folder, const std::filesystem::path& scratch_parent)
      : lock_{folder}, checked_{folder} {
    if (checked_.is_whole())
      return;
    logging::warn("recover.damaged data={}: only its intact part is used", folder.string());
    checked_.copy_to(intact_.emplace(scratch_parent).store, control::checked_store::purpose::recovery);
  }

  control::survivor as_survivor(std::string title) {
    return {std::move(title), intact_ ? &intact_->store : checked_.store()};
  }

private:
  control::folder_lock lock_;
  control::checked_store checked_;
  std::optional<scratch_store> intact_;
};

/// Executes the copy's log in `scratch`, and returns the state that a node would reach.
partition::state state_after_log(const control::survivor& from, storage::log_store& scratch, partition_id partition,
                                 const partition_map& assigned) {
  control::copy_replica(*from.store, scratch, partition, false);
  auto found = scratch.recover(partition);
  offline_replica replica{scratch, partition, assigned};
  for (const auto& entry : found.log)
    replica.execute(entry.term,
                    entry.kind == static_cast<std::uint8_t>(raft::entry_kind::commands) ? entry.payload : nullptr);
  replica.take_checkpoint();
  partition::state state{partition, [&assigned](event_number event) { return assigned.of_event(event); }};
  state.decode(scratch.recover(partition).checkpoint.value().record);
  return state;
}

/// Keeps the latest result, since partition 0 is needed for the catalogue and for its own events.
class log_replayer {
public:
  log_replayer(storage::log_store& scratch, std::size_t partitions)
      : scratch_{scratch}, assigned_{static_cast<std::uint32_t>(partitions)} {}

  const partition::state& state_of(const control::survivor& from, partition_id partition) {
    if (std::pair copy{&from, partition}; std::exchange(copy_, copy) != copy)
      state_.emplace(state_after_log(from, scratch_, partition, assigned_));
    return state_.value();
  }

private:
  storage::log_store& scratch_;
  partition_map assigned_;
  std::pair<const control::survivor*, partition_id> copy_{};
  std::optional<partition::state> state_;
};

/// A node that the cluster has given up still takes itself for a voter.
bool is_given_up(storage::log_store& store, const domain::catalogue_update& catalogue) {
  return std::ranges::any_of(catalogue.nodes, [&](const domain::node_entry& n) {
    return store.get_fact("node") == std::to_string(n.id.value) &&
           (!n.has_data() || n.liveness != domain::liveness::alive || store.get_fact("disk") != std::to_string(n.disk));
  });
}

/// A lone survivor cannot know whether the cluster ran on without it, but the backup's heartbeats tell, and need no key.
void mark_behind_backup(std::vector<control::recovery_choice>& copies, const recovery_request& request) {
  try {
    if (request.own_backup.is_bucket() && request.own_backup.login.empty())
      throw std::runtime_error{"the bucket's login is not among the cluster's shared settings"};
    encrypted_destination files{request.own_backup, {}};
    auto beats = read_heartbeats(files, {request.cluster});
    for (partition_id partition{0}; partition.value < copies.size(); ++partition.value) {
      auto& copy = copies[partition.value];
      if (copy.kind != replica_kind::member)
        continue;
      auto last = copy.from->store->recover(partition).last_index();
      for (const auto& [file, beat] : beats)
        if (auto p = static_cast<int>(partition.value);
            p < beat.copied().indexes_size() && beat.copied().indexes(p) > last)
          copy.kind = replica_kind::behind;
    }
  } catch (const std::runtime_error& e) {
    logging::warn(
        "recover.backup-unread: {}. The backup may have changes that the survivors lack; to use it, run this again with --from",
        e.what());
  }
}

/// The events without a current copy, in sentences. Empty: there are none.
std::string describe_losses(const std::vector<control::recovery_choice>& copies,
                            const domain::catalogue_update& catalogue, log_replayer& logs, wall_time backup_end) {
  if (std::ranges::all_of(copies, [](const auto& c) { return c.kind == replica_kind::member; }))
    return {};
  std::map<std::string, replica_kind> kept; // by slug
  for (partition_id partition{0}; partition.value < copies.size(); ++partition.value) {
    const auto& copy = copies[partition.value];
    if (copy.from == nullptr)
      continue;
    const auto& state = logs.state_of(*copy.from, partition);
    for (const auto& e : catalogue.events)
      if (e.defined)
        kept[e.slug] = std::max(kept[e.slug], state.knows(e.number) ? copy.kind : replica_kind::none);
  }
  std::string text;
  auto add = [&](replica_kind kind, const std::string& what) {
    std::string names;
    for (const auto& [slug, has] : kept)
      if (has == kind)
        append_to_list(names, slug);
    if (!names.empty())
      text.append("These events lose ").append(what).append(": ").append(names).append(". ");
  };
  add(replica_kind::none, "everything, since there is no copy of them");
  add(replica_kind::former, "all changes since they moved to other nodes");
  add(replica_kind::behind, "their latest changes, since their copy was not up to date");
  add(replica_kind::damaged, "changes or history that only damaged files had");
  add(replica_kind::backup, "any change after " + json::to_text(backup_end) + ", where the backup ends");
  if (copies.front().kind != replica_kind::member)
    text += "The latest events and keys may be missing, since no node has a current copy of partition 0. ";
  return text;
}

control::survivor replay_into(storage::log_store& store, const restore_options& options, const std::string& cluster,
                              wall_time& end) {
  try {
    opened_backup backup{options};
    if (backup.source.cluster != cluster)
      throw std::runtime_error{"it is of cluster " + backup.source.cluster + ", not " + cluster};
    auto replayed = replay_backup(backup.files, backup.source, store);
    end = replayed.reached;
    return {"the backup", &store, replayed.indexes};
  } catch (const std::runtime_error& e) {
    throw start_failure{"cannot use the backup: " + std::string{e.what()} + "; nothing was changed"};
  }
}

/// Returns what to tell the operator.
std::string recover_into(const control::survivor& own, recovery_request request, const std::filesystem::path& data) {
  auto& store = *own.store;
  control::check_survivor(store, own.title, request.cluster);
  if (request.own_backup.location.empty())
    request.own_backup.location = store.get_fact(backup_destination_fact).value_or("");
  std::vector<control::survivor> survivors{own};
  std::deque<survivor_store> others;
  auto add_replaced_stores = [&](const std::filesystem::path& folder) {
    for (const auto& replaced : control::damage_files{folder}.replaced_stores()) {
      auto other = others.emplace_back(replaced, data).as_survivor(replaced.string());
      other.is_behind = true;
      if (other.store->get_fact("cluster") == request.cluster)
        survivors.push_back(std::move(other));
    }
  };
  add_replaced_stores(data);
  for (const auto& folder : request.survivors) {
    if (auto wrong = control::not_for_us(folder); !wrong.empty())
      throw start_failure{"cannot use " + wrong + "; give that copy to the owner of this node's data folder"};
    if (!std::filesystem::exists(folder / "rocks"))
      throw start_failure{folder.string() + " is not a node's data folder"};
    if (std::filesystem::equivalent(folder, data))
      continue;
    survivors.push_back(others.emplace_back(folder, data).as_survivor(folder.string()));
    control::check_survivor(*survivors.back().store, folder.string(), request.cluster);
    add_replaced_stores(folder);
  }
  std::optional<scratch_store> restored;
  wall_time backup_end{};
  if (request.backup)
    survivors.push_back(replay_into(restored.emplace(data).store, *request.backup, request.cluster, backup_end));
  auto copies = control::choose_copies(survivors);
  std::string losses;
  try {
    scratch_store scratch{data};
    log_replayer logs{scratch.store, copies.size()};
    auto catalogue = stored_catalogue(scratch.store, logs.state_of(*copies.front().from, {0}).last);
    for (auto& s : survivors)
      s.is_behind = s.is_behind || is_given_up(*s.store, catalogue);
    copies = control::choose_copies(survivors);
    if (!request.backup && !request.own_backup.location.empty())
      mark_behind_backup(copies, request);
    losses = describe_losses(copies, catalogue, logs, backup_end);
  } catch (const std::runtime_error& e) {
    losses = "The events that would lose something cannot be listed: " + std::string{e.what()} + ". ";
  }
  if (!losses.empty() && !request.accepts_loss)
    throw start_failure{losses +
                        "Nothing was changed. Add the data folder of any other surviving node with --survivor" +
                        (request.backup ? "" : ", or the continuous backup with --from") +
                        ". If there is none, confirm with --accept-loss"};
  if (!losses.empty())
    logging::warn("recover.loss: {}", losses);
  return control::recover_unsafe(store, copies);
}

} // namespace

void recover_cluster(const recovery_request& request, const std::filesystem::path& data) {
  constexpr const char* title = "this data folder";
  control::damage_files files{data};
  files.settle_replacement();
  std::optional<control::checked_store> checked{std::in_place, data};
  std::string outcome;
  if (checked->is_whole() && !files.damage()) {
    checked.reset();
    storage::rocks_store store{{data}};
    outcome = recover_into({title, &store}, request, data);
  } else {
    try {
      storage::rocks_store intact{{files.begin_replacement()}};
      checked->copy_to(intact, control::checked_store::purpose::recovery);
      outcome = recover_into({title, &intact}, request, data);
    } catch (const start_failure&) {
      files.settle_replacement();
      throw;
    }
    checked.reset();
    files.commit_replacement({wall_now(), files.damage().value_or("found by the recovery of the cluster")});
  }
  files.keep_replaced_stores();
  throw control::finished{outcome};
}

} // namespace sluice::backup
