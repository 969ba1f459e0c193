#include "services/backup/restore.hpp"

#include "base/logging/logging.hpp"
#include "platform/auth/tokens.hpp"
#include "platform/configuration/folder.hpp"
#include "services/backup/clocks.hpp"
#include "services/backup/discarded_changes.hpp"
#include "services/backup/engine/ownership.hpp"
#include "services/backup/engine/restore_error.hpp"
#include "services/control/backup.hpp"
#include "services/control/identity.hpp"

#include <thread>

namespace sluice::backup {

namespace {

/// Finds out whether a node of the old cluster still writes.
class liveness_check {
public:
  explicit liveness_check(opened_backup& backup) : backup_{backup}, files_{newest_files()} { is_silent(); }

  /// Returns the digest of its last heartbeats.
  std::uint64_t await_silence() {
    if (!is_silent())
      logging::info("restore.waiting: making sure that the old cluster has stopped");
    while (!is_silent())
      std::this_thread::sleep_for(std::chrono::seconds{1});
    if (newest_files() != files_)
      throw restore_error::of_request("the old cluster still ran when the restore began, and has added to the backup; "
                                      "restore again to get all of it");
    return digest_of(beats_);
  }

private:
  /// The number of log files in each node's last series.
  std::map<std::string, std::size_t> newest_files() {
    std::map<std::string, std::size_t> counts;
    for (auto listing = list_cluster(backup_.files, backup_.source.lineage.back());
         const auto& [node, all] : listing.nodes)
      counts.emplace(all.back().folder(), list_log_files(backup_.files, all.back()).size());
    return counts;
  }

  bool is_silent() {
    beats_ = read_heartbeats(backup_.files, {backup_.source.lineage.back()});
    auto seen = watch_.look(beats_, read_clocks());
    if (seen == liveness_watch::verdict::alive)
      throw restore_error::of_request(
          "the old cluster still runs: " + watch_.writer() +
          " has just changed. To rehearse a restore, use: sluicectl backup verify. To replace that cluster, stop all its nodes");
    return seen == liveness_watch::verdict::silent;
  }

  opened_backup& backup_;
  std::map<std::string, std::size_t> files_;
  heartbeats beats_;
  liveness_watch watch_;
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
  control::check_purpose(options.purpose, backup.source.lineage.back());
  bool is_clone = options.purpose == control::restore_purpose::clone;
  std::optional<liveness_check> old_cluster;
  if (!is_clone)
    old_cluster.emplace(backup);
  store.put_fact(control::restore_begun, "1");
  auto replayed = replay_backup(backup.files, backup.source, store);
  auto heartbeats_seen = old_cluster ? old_cluster->await_silence() : 0;
  discarded_changes later{backup, store, replayed, data};
  later.protect();
  std::string list;
  for (const auto& line : later.lines(false))
    list.append(++replayed.discarded > 1 ? "\n" : "").append(line);
  if (!list.empty())
    control::write_secret(data / discarded_changes_file, list);

  auto epoch = std::max(replayed.catalogue.epoch, backup.source.highest_epoch) + 1;
  control::inherited_founding founding{control::successor_id(backup.source.lineage.back(), is_clone),
                                       signing_keys_after(replayed),
                                       replayed.is_complete,
                                       backup.source.lineage.back(),
                                       replayed.catalogue_index,
                                       heartbeats_seen,
                                       replayed.reached};
  if (is_clone) {
    founding.wrapped_keys.clear();
    founding.predecessor.clear();
    control::write_seal_key(data, control::new_seal_key());
  } else {
    control::write_seal_key(data, replayed.cluster_key);
    if (auto shared = configuration::unseal_bundle(replayed.cluster_key, replayed.catalogue.sealed_settings)) {
      control::install_settings(data, *shared, name);
      if (replayed.catalogue.feature_level < domain::cluster_settings_level) // it goes back to before the activation
        configuration::write_file(configuration::folder{data}.proposal_file(), to_text(*shared));
    }
  }
  control::remember_inherited(store, epoch, founding);
  store.put_fact(control::clone_fact, is_clone ? options.from.location : "");
  store.put_fact(control::unlisted_fact, replayed.catalogue.feature_level >= domain::listed_payments_level ? "" : "1");
  control::found_restored(store, name, static_cast<std::uint32_t>(replayed.indexes.size()), epoch);
  return replayed;
}

} // namespace sluice::backup
