#include "node/replicas/replica_recovery.hpp"

#include "actors/partition.hpp"
#include "base/logging/logging.hpp"
#include "base/storage/rejoin.hpp"
#include "services/control/folder_lock.hpp"

#include <set>
#include <utility>
#include <vector>

namespace sluice::node {

namespace {

/// Deletes a replica whose state differed from that of most voters. It then rejoins like one whose log was lost.
void discard_diverged(storage::rocks_store& store, partition_id partition) {
  auto found = store.recover(partition);
  store.write({storage::forget_everything(partition, found)});
  clear_derived_data(store);
  store.put_fact(actors::untrue_fact(partition), "");
  logging::warn(
      "partition.forgotten partition={} term={} index={}: its data differed from the other voters' and was deleted; it "
      "is copied from them again",
      partition.value, found.vote ? found.vote->term : 0, found.log.empty() ? 0 : found.log.back().index);
}

} // namespace

void clear_derived_data(storage::rocks_store& store) {
  store.erase({});
  store.flush();
}

void discard_damaged_replicas(storage::rocks_store& store, const control::identity& who,
                              const std::filesystem::path& data) {
  std::vector<std::pair<partition_id, storage::recovered>> shared;
  std::vector<storage::log_batch> stays;
  std::set<std::uint32_t> lost;
  for (std::uint32_t p = 0; p < who.partitions; ++p) {
    auto found = store.recover({p});
    if (!found.checkpoint && found.log.empty())
      continue;
    auto members = actors::members_of(actors::start_from(found, {}, false).consensus);
    bool is_alone = members.voters.size() <= 1 && !(found.vote && found.vote->rejoining);
    if (!is_alone && !who.peers.empty())
      shared.emplace_back(partition_id{p}, std::move(found));
    else if (found.damage)
      lost.insert(p);
    else {
      auto& stay = stays.emplace_back();
      stay.partition = {p};
      stay.checkpoint_attempt = found.attempts;
    }
  }
  if (!lost.empty())
    throw control::start_failure{
        "storage: records of the log in " + data.string() + " are damaged, and no other node has a copy of " +
        std::to_string(lost.size()) +
        " partitions; restore a backup into a new folder (`sluicectl backup restore`). This one stays as it is"};
  if (!shared.empty()) {
    logging::warn(
        "storage.damaged data={} partitions={}: records of its log are damaged; everything is copied from the other nodes "
        "again, and what there was is kept in {} until you delete it. Check the disk",
        data.string(), shared.size(), store.keep_copy().string());
    for (const auto& [partition, found] : shared)
      store.write({storage::forget_everything(partition, found)});
  }
  if (!stays.empty())
    store.write(stays);
  store.forgive_lost_records();
}

partition::start recover_replica(storage::rocks_store& store, const control::identity& who,
                                 const std::filesystem::path& data, partition_id partition) {
  if (store.get_fact(actors::untrue_fact(partition)) == "1")
    discard_diverged(store, partition);
  auto found = store.recover(partition);
  raft::membership bootstrap;
  if (who.founder && !storage::has_forgotten(found))
    bootstrap.voters = {who.self};
  auto is_new = !found.vote && !found.checkpoint && found.log.empty();
  bool may_vote = !found.damage && !(is_new && who.generation > 1);
  auto start = actors::start_from(found, bootstrap, may_vote);
  if (!found.damage)
    return start;
  auto members = actors::members_of(start.consensus);
  bool was_one_of_many = found.vote && found.vote->rejoining;
  if (members.voters.size() <= 1 && !was_one_of_many)
    throw control::start_failure{
        "storage: " + *found.damage + " in " + data.string() +
        "; no other node has a copy: restore a backup into a new folder (`sluicectl backup restore`)"};
  logging::warn(
      "partition.damaged partition={} term={} index={} why={}: it is copied from the other nodes again; check "
      "the disk",
      partition.value, found.vote ? found.vote->term : 0, found.log.empty() ? 0 : found.log.back().index,
      *found.damage);
  storage::cut_damage(store, partition, found);
  return start;
}

} // namespace sluice::node
