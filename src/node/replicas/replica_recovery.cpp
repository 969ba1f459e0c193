#include "node/replicas/replica_recovery.hpp"

#include "actors/partition.hpp"
#include "base/logging/logging.hpp"
#include "base/storage/rejoin.hpp"
#include "services/control/folder_lock.hpp"
#include "services/control/recovery/salvage.hpp"
#include "services/control/recovery/store_repair.hpp"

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
    throw control::start_failure{"storage: " + *found.damage + " in " + data.string() +
                                 "; no other node has a copy: " + control::advice_without_copy(data, who.cluster)};
  logging::warn(
      "partition.damaged partition={} term={} index={} why={}: it is copied from the other nodes again; check "
      "the disk",
      partition.value, found.vote ? found.vote->term : 0, found.log.empty() ? 0 : found.log.back().index,
      *found.damage);
  control::remember_lost_log(store, partition, found.vote, found.durable);
  storage::cut_damage(store, partition, found);
  return start;
}

} // namespace sluice::node
