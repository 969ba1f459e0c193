#include "services/backup/restore.hpp"

#include "base/core/time/wall_clock.hpp"
#include "base/logging/logging.hpp"
#include "platform/auth/tokens.hpp"
#include "services/backup/engine/restore_error.hpp"
#include "services/control/backup.hpp"
#include "services/control/identity.hpp"

#include <thread>

namespace sluice::backup {

namespace {

/// Finds out whether a node of the old cluster still writes. It compares heartbeats, since this machine's clock may be wrong.
class liveness_check {
public:
  explicit liveness_check(opened_backup& backup) : backup_{backup}, first_{read()}, files_{newest_files()} {}

  void await_silence() {
    constexpr std::chrono::hours clock_error_max{1};
    bool may_run = std::ranges::any_of(first_, [&](const auto& beat) {
      return !beat.second.has_stopped() && wall_now() < wall_time_from_ms(beat.second.time_ms()) + clock_error_max;
    });
    auto until = began_ + (may_run ? heartbeat_interval * 3 / 2 : std::chrono::seconds{0});
    if (std::chrono::steady_clock::now() < until)
      logging::info("restore.waiting: making sure that the old cluster has stopped");
    for (check(); std::chrono::steady_clock::now() < until; check())
      std::this_thread::sleep_for(std::chrono::seconds{1});
    if (newest_files() != files_)
      throw restore_error::of_request("the old cluster still ran when the restore began, and has added to the backup; "
                                      "restore again to get all of it");
  }

private:
  heartbeats read() { return read_heartbeats(backup_.files, backup_.source.lineage); }

  /// The number of log files in each node's last series.
  std::map<std::string, std::size_t> newest_files() {
    std::map<std::string, std::size_t> counts;
    for (auto listing = list_cluster(backup_.files, backup_.source.lineage.back());
         const auto& [node, all] : listing.nodes)
      counts.emplace(all.back().folder(), list_log_files(backup_.files, all.back()).size());
    return counts;
  }

  void check() {
    for (const auto& [name, beat] : read())
      if (!first_.contains(name) || first_.at(name).time_ms() != beat.time_ms())
        throw restore_error::of_request(
            "the old cluster still runs: " + name +
            " has just changed. Stop all its nodes. To rehearse a restore, use: sluicectl backup verify");
  }

  opened_backup& backup_;
  heartbeats first_;
  std::map<std::string, std::size_t> files_;
  std::chrono::steady_clock::time_point began_ = std::chrono::steady_clock::now();
};

/// Receipts and raffles depend on the key ring, so it is kept.
std::string signing_keys_after(const replay_outcome& replayed) {
  auto ring = crypto::unseal(replayed.cluster_key, replayed.catalogue.wrapped_keys);
  if (!ring)
    throw restore_error{"the backup's cluster.key does not open its signing keys"};
  // The missing log may have replaced keys that had leaked: the previous, the current and the announced one.
  for (int renewals = replayed.is_complete ? 0 : 3; renewals > 0; --renewals)
    ring = auth::key_ring::renewed(*ring);
  return crypto::seal(replayed.cluster_key, *ring);
}

} // namespace

replay_outcome restore_cluster(const restore_options& options, storage::log_store& store,
                               const std::filesystem::path& data, const std::string& name) {
  control::check_restorable(store);
  opened_backup backup{options};
  liveness_check old_cluster{backup};
  store.put_fact(control::restore_begun, "1");
  auto replayed = replay_backup(backup.files, backup.source, store);
  old_cluster.await_silence();

  auto epoch = std::max(replayed.catalogue.epoch, backup.source.highest_epoch) + 1;
  control::inherited_founding founding{control::new_cluster_id(), signing_keys_after(replayed), replayed.is_complete};
  control::remember_inherited(store, epoch, founding);
  control::write_seal_key(data, replayed.cluster_key);
  store.put_fact(control::unlisted_fact, replayed.catalogue.feature_level >= domain::listed_payments_level ? "" : "1");

  proto::BackupSuccession succession;
  succession.set_successor(founding.cluster);
  succession.set_epoch(epoch);
  succession.set_time_ms(to_ms(wall_now()));
  succession.set_reached_ms(to_ms(replayed.reached));
  succession.set_catalogue_index(replayed.catalogue_index);
  try {
    backup.files.put(succession_file(backup.source.lineage.back()), succession.SerializeAsString());
  } catch (const destination_error& e) {
    throw destination_error{
        "a restore needs to write one file, which stops the old cluster; if the backup is read-only, restore from a copy. " +
        std::string{e.what()}};
  }
  control::found_restored(store, name, static_cast<std::uint32_t>(replayed.indexes.size()), epoch);
  return replayed;
}

} // namespace sluice::backup
