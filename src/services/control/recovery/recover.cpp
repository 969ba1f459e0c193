#include "services/control/recovery/recover.hpp"

#include "actors/partition.hpp"
#include "base/logging/logging.hpp"
#include "cluster/partition/entry.hpp"
#include "cluster/partition/wire.hpp"
#include "domain/model/feature_level.hpp"
#include "services/control/backup.hpp"
#include "services/control/folder_lock.hpp"
#include "services/control/identity.hpp"
#include "services/control/twin.hpp"

#include <algorithm>

namespace sluice::control {

namespace {

constexpr partition_id catalogue_partition{0};

/// Appends a membership with this node as the only voter to the end of its log. At the next start the node elects
/// itself and commits the whole log, since no other voter is left.
void take_alone(storage::log_store& store, partition_id partition, node_id self) {
  auto found = store.recover(partition);
  auto last = found.last_index();
  auto last_term = found.log.empty() ? found.checkpoint->term : found.log.back().term;
  auto term = std::max(found.vote ? found.vote->term : 0, last_term) + 1;
  raft::membership alone;
  alone.voters = {self};
  storage::log_batch batch;
  batch.partition = partition;
  batch.vote = storage::vote_record{term, {}, false};
  batch.append.push_back({last + 1, term, static_cast<std::uint8_t>(raft::entry_kind::members),
                          std::make_shared<const std::string>(partition::encode(alone))});
  store.write({batch});
  logging::warn("recover.partition partition={} term={} index={} applied-from={}", partition.value, term, last + 1,
                found.checkpoint ? found.checkpoint->index : 0);
}

/// For a partition that has no replica left: lets this node vote, so that the partition starts empty.
void begin_empty(storage::log_store& store, partition_id partition) {
  auto found = store.recover(partition);
  storage::log_batch free;
  free.partition = partition;
  free.vote = storage::vote_record{found.vote ? found.vote->term : 0, {}, false};
  store.write({free});
}

node_id node_of(storage::log_store& store) {
  return {static_cast<std::uint32_t>(std::stoul(store.get_fact("node").value_or("0")))};
}

std::uint32_t next_epoch(storage::log_store& store) {
  return static_cast<std::uint32_t>(std::stoul(store.get_fact("epoch").value_or("1")) + 1);
}

struct surviving_copy {
  recovery_choice choice;
  std::pair<log_term, log_index> end; // of its log
  bool has_diverged = false;          // from the other voters' state
  node_id node = {};                  // 0: it is the backup's
  std::set<node_id> voters = {};
  log_index settled = 0; // every running voter has the log up to here
};

replica_kind kind_of(const survivor& s, partition_id partition, const storage::recovered& found,
                     const raft::membership& members) {
  if (s.store->get_fact(left_fact(partition)) == "1")
    return replica_kind::former;
  // A rejoining replica is behind whatever its members say: while it is refilled, it may have a very old membership.
  if (members.learners.contains(node_of(*s.store)) || (found.vote && found.vote->rejoining))
    return replica_kind::behind;
  if (!members.voters.contains(node_of(*s.store)))
    return replica_kind::former;
  return s.is_behind || s.store->get_fact(outdated_fact) == "1" ? replica_kind::behind : replica_kind::member;
}

/// Ignores the entries of an earlier `take_alone`: only they start a term with a membership.
std::pair<log_term, log_index> end_of(const storage::recovered& found) {
  auto end =
      found.checkpoint ? std::pair{found.checkpoint->term, found.checkpoint->index} : std::pair<log_term, log_index>{};
  for (const auto& entry : found.log)
    if (entry.term == end.first || entry.kind != static_cast<std::uint8_t>(raft::entry_kind::members))
      end = {entry.term, entry.index};
  return end;
}

/// A leader without a majority goes on appending for a moment, so the last entries prove nothing.
log_index settled_index(const storage::recovered& found) {
  constexpr std::chrono::seconds moment{2};
  std::optional<log_time> last;
  for (auto entry = found.log.rbegin(); entry != found.log.rend(); ++entry) {
    if (entry->kind != static_cast<std::uint8_t>(raft::entry_kind::commands))
      continue;
    auto decoded = partition::decode_entry(entry->payload);
    if (decoded && last && *last - decoded->now.log >= moment)
      return entry->index;
    if (decoded && !last)
      last = decoded->now.log;
  }
  return found.checkpoint ? found.checkpoint->index : 0;
}

/// Whether an earlier recovery, which no founding has followed, gave the partition up. It may have started empty since.
bool was_given_up(storage::log_store& store, partition_id partition) {
  return store.get_fact("founding-epoch") == std::to_string(next_epoch(store)) &&
         (' ' + store.get_fact("lost").value_or("") + ',').find(' ' + std::to_string(partition.value) + ',') !=
             std::string::npos;
}

std::vector<surviving_copy> copies_of(const std::vector<survivor>& survivors, partition_id partition) {
  std::vector<surviving_copy> copies;
  for (const auto& s : survivors) {
    auto found = s.store->recover(partition);
    auto members = actors::members_of(actors::start_from(found, {}, true).consensus);
    if (members.voters.empty() || was_given_up(*s.store, partition))
      continue;
    if (s.backup_indexes.empty())
      copies.push_back({.choice = {&s, kind_of(s, partition, found, members)},
                        .end = end_of(found),
                        .has_diverged = s.store->get_fact(actors::untrue_fact(partition)) == "1",
                        .node = node_of(*s.store),
                        .voters = members.voters,
                        .settled = settled_index(found)});
    else
      copies.push_back(
          {.choice = {&s, replica_kind::backup}, .end = {end_of(found).first, s.backup_indexes.at(partition.value)}});
  }
  return copies;
}

/// A voter that has missed settled entries or its own replacement was down while the cluster ran on.
bool was_down(const surviving_copy& copy, const surviving_copy& other) {
  return copy.choice.kind == replica_kind::member && other.node && copy.end < other.end &&
         (copy.end.second < other.settled || !other.voters.contains(copy.node));
}

/// The newest log has every committed entry that any survivor has, so it is as complete as the most complete of them.
recovery_choice best_of(const std::vector<survivor>& survivors, partition_id partition,
                        const std::vector<surviving_copy>& copies, const std::set<const survivor*>& down) {
  if (copies.empty())
    return {};
  const auto& best = *std::ranges::max_element(copies, {}, [&](const auto& c) {
    return std::tuple{!c.has_diverged, c.end, !stored_loss(*c.choice.from->store, partition).is_doubtful};
  });
  auto kind = replica_kind::none;
  for (const auto& c : copies)
    if (&c == &best || best.node)
      kind =
          std::max(kind, down.contains(c.choice.from) ? std::min(c.choice.kind, replica_kind::behind) : c.choice.kind);
  if (std::ranges::any_of(copies, [&](const auto& c) { return c.end > best.end; }))
    kind = std::min(kind, replica_kind::behind);
  auto loss = stored_loss(*best.choice.from->store, partition);
  for (const auto& s : survivors) {
    auto other = stored_loss(*s.store, partition);
    loss = {std::max(loss.term, other.term), std::max(loss.index, other.index), loss.is_doubtful};
  }
  if (kind >= replica_kind::behind && (loss.is_doubtful || loss.term > best.end.first || loss.index > best.end.second))
    kind = replica_kind::damaged;
  return {best.choice.from, kind, loss};
}

/// The partitions with that kind of replica, as in "3, 5".
std::string list_of(const std::vector<recovery_choice>& all, replica_kind wanted) {
  std::string text;
  for (std::size_t p = 0; p < all.size(); ++p)
    if (all[p].kind == wanted)
      text += (text.empty() ? "" : ", ") + std::to_string(p);
  return text;
}

/// Keeps a replica whose state differed from that of most voters: it would be replaced by theirs, but they are lost.
void believe(storage::log_store& store, partition_id partition) {
  if (store.get_fact(actors::untrue_fact(partition)) != "1")
    return;
  store.put_fact(actors::untrue_fact(partition), "");
  logging::warn(
      "recover.untrue partition={}: its data differed from most other copies, but is the only one left; check each of "
      "its events with: sluicectl verify",
      partition.value);
}

} // namespace

void check_survivor(storage::log_store& store, const std::string& title, const std::string& cluster) {
  auto known = store.get_fact("cluster");
  if (!known || !store.get_fact("node"))
    throw start_failure{title + " does not belong to a cluster, so there is nothing to recover; check its path"};
  if (*known != cluster)
    throw start_failure{title + " belongs to cluster " + *known + ", not " + cluster + "; nothing was changed"};
}

std::vector<recovery_choice> choose_copies(const std::vector<survivor>& survivors) {
  std::vector<std::vector<surviving_copy>> partitions(
      std::stoul(survivors.front().store->get_fact("partitions").value()));
  std::set<const survivor*> down;
  for (std::uint32_t p = 0; p < partitions.size(); ++p) {
    partitions[p] = copies_of(survivors, {p});
    for (const auto& copy : partitions[p])
      if (std::ranges::any_of(partitions[p], [&](const auto& other) { return was_down(copy, other); }))
        down.insert(copy.choice.from);
  }
  std::vector<recovery_choice> all(partitions.size());
  for (std::uint32_t p = 0; p < all.size(); ++p)
    all[p] = best_of(survivors, {p}, partitions[p], down);
  if (all[catalogue_partition.value].kind < replica_kind::behind)
    throw start_failure{"there is no current copy of partition 0, which lists all events, nodes and keys; nothing was "
                        "changed. Add a surviving node that has one, or the continuous backup"};
  return all;
}

std::string recover_unsafe(storage::log_store& store, const std::vector<recovery_choice>& copies) {
  auto cluster = store.get_fact("cluster").value();
  auto self = node_of(store);
  auto partitions = copies.size();
  for (partition_id partition{0}; partition.value < partitions; ++partition.value) {
    const auto* from = copies[partition.value].from;
    if (from != nullptr && from->store != &store) {
      logging::info("recover.copying partition={} from={}", partition.value, from->title);
      copy_replica(*from->store, store, partition, true);
      store.put_fact(left_fact(partition), copies[partition.value].kind == replica_kind::former ? "1" : "");
      store.put_fact(actors::untrue_fact(partition),
                     from->store->get_fact(actors::untrue_fact(partition)).value_or(""));
    }
    believe(store, partition);
    store_loss(store, partition, copies[partition.value].loss); // for another run; the next start forgets it
    if (from == nullptr)
      begin_empty(store, partition);
    else
      take_alone(store, partition, self);
  }
  auto lost = list_of(copies, replica_kind::none);
  auto old = list_of(copies, replica_kind::former);
  auto behind = list_of(copies, replica_kind::behind);
  auto epoch = next_epoch(store);
  store.put_fact(outdated_fact, ""); // even an outdated copy is all there is
  store.put_fact("founder", "1");    // lets partitions without a replica here start empty
  if (std::stoul(store.get_fact("feature-level").value_or("1")) < domain::listed_payments_level)
    store.put_fact(unlisted_fact, "1");
  remember_inherited(store, epoch,
                     {.cluster = successor_id(cluster, !store.get_fact(clone_fact).value_or("").empty()),
                      .predecessor = cluster,
                      .catalogue_index = store.recover(catalogue_partition).last_index()});
  store.put_fact("founding-epoch", std::to_string(epoch));
  store.put_fact("lost", lost);
  store.put_fact("peers", "");
  store.put_fact(removed_fact, "");
  std::string gone = lost.empty() ? "" : "LOST, because the recovered node had no copy: partitions " + lost + ". ";
  if (!old.empty())
    gone += "OLD, as they were before they moved to other nodes: partitions " + old + ". ";
  if (!behind.empty())
    gone += "BEHIND, because their copy was not up to date: partitions " + behind + ". ";
  auto damaged = list_of(copies, replica_kind::damaged);
  if (!damaged.empty())
    gone += "DAMAGED, so only their intact part was kept: partitions " + damaged + ". ";
  if (auto copied = list_of(copies, replica_kind::backup); !copied.empty())
    gone += "FROM THE BACKUP: partitions " + copied + ". ";
  store.put_fact("recovered", gone.empty() ? "the recovered node had a copy of every partition" : gone);
  logging::warn("recover.done cluster={} node={} epoch={} partitions={} lost={} old={} behind={} damaged={}", cluster,
                self.value, epoch, partitions, lost.empty() ? "none" : lost, old.empty() ? "none" : old,
                behind.empty() ? "none" : behind, damaged.empty() ? "none" : damaged);
  return "recovered: this node is now the whole cluster, in epoch " + std::to_string(epoch) + ". " +
         (gone.empty() ? "It had a copy of every partition. " : gone) +
         (lost.empty() ? "" : "Lost events are removed from the list: apply their definitions again. ") +
         "If you have left out a survivor or the continuous backup, run this again with it. Otherwise start the "
         "node, which gives the cluster a new id, and add others as new nodes with empty folders";
}

} // namespace sluice::control
