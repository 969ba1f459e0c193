#include "services/backup/engine/replay.hpp"

#include "base/storage/rejoin.hpp"
#include "base/storage/snapshot_sink.hpp"
#include "cluster/partition/wire.hpp"
#include "formats/codec/message.hpp"
#include "services/backup/engine/backup_end.hpp"
#include "services/backup/engine/merged_log.hpp"
#include "services/backup/engine/offline_replica.hpp"
#include "services/backup/engine/restore_error.hpp"

#include <algorithm>

namespace sluice::backup {

namespace {

/// Another base backup may work.
struct unusable_base : restore_error {
  unusable_base(const series& in, const std::string& why, std::optional<wall_time> until = {})
      : restore_error{why, until}, folder{in.folder()} {}

  std::string folder;
};

void load_chunks(destination& from, const chosen_base& base, storage::log_store& into, std::uint64_t own_number) {
  constexpr std::uint64_t batch = 16;
  storage::chunk_place place{{base.checkpoint.partition()}, base.checkpoint.number(), {}};
  for (auto number = base.checkpoint.first_file(); number <= base.checkpoint.last_file();) {
    std::vector<std::string> names;
    while (names.size() < batch && number <= base.checkpoint.last_file())
      names.push_back(base.in.base_file(number++));
    from.prefetch(names);
    for (const auto& name : names) {
      proto::BackupBaseFile file;
      if (auto bytes = from.get(name); !bytes || !file.ParseFromString(*bytes) || file.chunks().empty())
        throw unreadable_file{name, bytes ? "is damaged" : "is missing"};
      for (const auto& chunk : file.chunks()) {
        if (!storage::apply_chunk(into, place, own_number, {chunk.next(), chunk.bytes(), chunk.checksum()}))
          throw unreadable_file{name, "is damaged"};
        place.position = chunk.next();
      }
    }
  }
}

void load_base(destination& from, const chosen_base& base, storage::log_store& into) {
  storage::log_batch batch;
  batch.partition = {base.checkpoint.partition()};
  auto emptied = storage::forget_everything(batch.partition, into.recover(batch.partition)); // of an earlier attempt
  into.write({emptied});
  auto number = *emptied.checkpoint_attempt + 1;
  batch.checkpoint_attempt = number;
  into.write({batch});
  try {
    load_chunks(from, base, into, number);
  } catch (const unreadable_file& e) {
    throw unusable_base{base.in, std::string{e.what()}};
  }
  into.flush();
  batch.checkpoint_attempt.reset();
  batch.vote = storage::vote_record{base.record.term(), {}, false};
  batch.install = {{number, base.record.index(), base.record.term(), base.checkpoint.record(),
                    partition::encode(raft::membership{{node_id{1}}, {}})}};
  into.write({batch});
}

/// One attempt, with one choice of base backups.
class replay_run {
public:
  replay_run(destination& from, const restore_source& source, storage::log_store& into, base_choice bases)
      : from_{from}, source_{source}, into_{into}, bases_{std::move(bases)}, assigned_{static_cast<std::uint32_t>(
                                                                                 bases_.partitions.size())} {}

  replay_outcome run(const heartbeats& beats) {
    auto log = read_log(beats);
    for (const auto& base : bases_.partitions) {
      load_base(from_, base, into_);
      replicas_.emplace_back(into_, partition_id{base.checkpoint.partition()}, assigned_);
    }
    for (auto before = ~std::uint64_t{0}; std::exchange(before, outcome_.entries) != outcome_.entries;)
      for (partition_id partition{0}; partition.value < replicas_.size(); ++partition.value)
        execute(partition, log.entries_of(partition));
    for (auto& replica : replicas_) {
      outcome_.indexes.push_back(replica.core().applied());
      replica.take_checkpoint();
    }
    judge_end(log, beats);
    check_moves();
    repeat(log.lasting_after(outcome_.indexes.front()));
    outcome_.cluster_key = bases_.cluster_key;
    return std::move(outcome_);
  }

private:
  bool is_to_end() const { return source_.until == wall_time::max(); }

  merged_log read_log(const heartbeats& beats) {
    std::vector<log_index> indexes;
    for (const auto& base : bases_.partitions) {
      indexes.push_back(base.record.index());
      reached_.push_back(*base.in.base);
    }
    merged_log log{std::move(indexes), std::ranges::max(reached_), source_.until};
    for (const auto& all : bases_.logs)
      log.read(from_, all);
    for (const auto& [name, beat] : beats) {
      auto copied = beat.copied();
      copied.set_time_ms(beat.time_ms());
      log.expect(copied);
    }
    log.check_complete();
    auto restores = read_successions(from_);
    for (auto id = source_.cluster; auto next = restores.extract(id);) {
      id = next.mapped().successor();
      merged_log later{std::vector<log_index>(bases_.partitions.size(), next.mapped().catalogue_index()), {}, {}};
      for (auto listing = list_cluster(from_, id); const auto& [node, all] : listing.nodes)
        later.read(from_, all);
      log.add_successor(later);
    }
    outcome_.warnings = log.warnings();
    outcome_.damage = bases_.damage;
    outcome_.damage.insert(outcome_.damage.end(), log.damage().begin(), log.damage().end());
    return log;
  }

  /// The logs end at different moments. A partition that gave up an event which the other never got would lose it.
  bool awaits_sender(partition_id partition, const merged_entry& e) const {
    return std::ranges::any_of(e.steps, [&](const auto& step) {
      return !replicas_.at(step.partition.value).core().has_sent(partition, step.sequence);
    });
  }

  void execute(partition_id partition, std::map<log_index, merged_entry>& entries) {
    auto& replica = replicas_[partition.value];
    for (; !entries.empty() && !awaits_sender(partition, entries.begin()->second); entries.erase(entries.begin())) {
      const auto& e = entries.begin()->second;
      replica.execute(e.entry.term, e.entry.payload);
      if (auto hash = replica.core().state_hash();
          e.entry.state_hash != 0 && hash != e.entry.state_hash && hash != e.other_hash)
        throw unusable_base{
            bases_.partitions[partition.value].in,
            "entry " + std::to_string(e.entry.index) + " of partition " + std::to_string(partition.value) +
                " gives another state than it did in the cluster; try the version of sluiced that wrote it",
            e.at - milliseconds{1}};
      reached_[partition.value] = std::max(reached_[partition.value], e.at);
      ++outcome_.entries;
    }
  }

  void judge_end(merged_log& log, const heartbeats& beats) {
    auto last_entry = std::ranges::max(reached_);
    auto end = is_to_end() ? judge_backup_end(reached_, beats) : backup_end{last_entry, last_entry};
    for (partition_id partition{0}; partition.value < replicas_.size(); ++partition.value)
      if (const auto& rest = log.entries_of(partition); !rest.empty())
        end.reached = std::min(end.reached, rest.begin()->second.at);
    outcome_.reached = end.reached;
    outcome_.is_behind = end.is_behind();
    if (end.is_behind())
      outcome_.warnings.emplace_back("the backup was behind, and the cluster ran on after the time reached");
    if (is_to_end() && source_.cluster != source_.lineage.back())
      outcome_.warnings.push_back(
          "the backup was restored before, as cluster " + source_.lineage.back() +
          ", whose backup is not used or has no base backup; anything that it has sold is missing");
    outcome_.is_complete = is_to_end() && outcome_.warnings.empty();
  }

  /// Base backups of different nodes can be from either side of a move.
  void check_moves() const {
    using stage = partition::slot_state::stage;
    for (std::size_t p = 0; p < replicas_.size(); ++p)
      for (const auto& [slot, left] : replicas_[p].core().slots().all()) {
        if (left.where != stage::left || left.moves == 0)
          continue;
        const auto& receiver = replicas_.at(left.peer.value).core();
        partition::state base{{}, {}};
        base.decode(bases_.partitions[p].checkpoint.record());
        const auto* got = receiver.slots().find(slot);
        bool has_arrived = got != nullptr && got->moves >= left.moves + (got->where == stage::arriving ? 1 : 0);
        if (!has_arrived && !receiver.has_sent({static_cast<std::uint32_t>(p)}, base.received.received_from(left.peer)))
          throw unusable_base{bases_.partitions[p].in, "an event was moving to partition " +
                                                           std::to_string(left.peer.value) +
                                                           ", whose log ends before it arrived"};
      }
  }

  domain::catalogue_update read_catalogue() const {
    return stored_catalogue(into_, replicas_.front().core().status().time);
  }

  void repeat(std::vector<lasting_command> commands) {
    outcome_.repeated_erasures =
        static_cast<std::size_t>(std::ranges::count_if(commands, &lasting_command::is_erasure));
    // The replay has written erased names into the feed again, although the catalogue counts them as purged.
    if (read_catalogue().erasures.round > 0)
      commands.push_back({codec::encode(domain::begin_purge{}), domain::erasure_level});
    for (auto& command : commands)
      replicas_.front().append(entity_ref::of_catalogue(), std::move(command.body), command.level, command.at);
    if (!commands.empty())
      replicas_.front().take_checkpoint();
    outcome_.catalogue = read_catalogue();
    outcome_.catalogue_index = replicas_.front().core().applied();
    if (outcome_.repeated_erasures > 0 &&
        outcome_.catalogue.erasures.all.size() >= domain::erasure_ledger::unfinished_max)
      outcome_.warnings.emplace_back(
          "there are too many later erasures to repeat at once; request the newest ones again");
  }

  destination& from_;
  const restore_source& source_;
  storage::log_store& into_;
  base_choice bases_;
  partition_map assigned_;
  std::deque<offline_replica> replicas_;
  std::vector<wall_time> reached_; // by partition
  replay_outcome outcome_;
};

} // namespace

domain::catalogue_update stored_catalogue(storage::log_store& store, const entry_time& now) {
  auto ref = entity_ref::of_catalogue();
  for (const auto& published : actors::make_entity(ref, store.load({0}, ref))->publish_all(now))
    if (const auto* update = std::get_if<domain::catalogue_update>(&actors::unbox(published)))
      return *update;
  return {};
}

replay_outcome replay_backup(destination& from, const restore_source& source, storage::log_store& into) {
  constexpr std::size_t attempts_max = 5;
  // They describe the end of the log. Read first, so that the listings have every file that they count.
  auto beats = source.until == wall_time::max() ? read_heartbeats(from, {source.cluster}) : heartbeats{};
  std::set<std::string> excluded;
  std::vector<restore_error> failures;
  while (failures.size() < attempts_max) {
    try {
      auto outcome = replay_run{from, source, into, choose_bases(from, source, excluded)}.run(beats);
      for (const auto& failure : failures)
        outcome.damage.emplace_back(failure.what());
      return outcome;
    } catch (const unusable_base& e) {
      excluded.insert(e.folder);
      failures.emplace_back(e.what(), e.possible_until);
    } catch (const restore_error& e) {
      if (failures.empty())
        throw;
      if (!failures.front().possible_until)
        failures.front().possible_until = e.possible_until;
      break;
    }
  }
  throw restore_error{std::string{failures.front().what()} + ". No other base backup leads to the target",
                      failures.front().possible_until};
}

} // namespace sluice::backup
