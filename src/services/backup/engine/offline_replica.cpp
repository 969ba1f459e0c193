#include "services/backup/engine/offline_replica.hpp"

#include "actors/partition_codec.hpp"
#include "cluster/partition/activation.hpp"
#include "services/backup/engine/restore_error.hpp"

namespace sluice::backup {

namespace {

constexpr node_id absent_leader{1};

partition::config offline_config(partition_id partition, const partition_map& assigned) {
  partition::config c;
  c.partition = partition;
  c.consensus.self = {2};
  c.assigned = [&assigned](event_number event) { return assigned.of_event(event); };
  actors::set_codec(c);
  c.kept_entries = 0;
  return c;
}

} // namespace

offline_replica::offline_replica(storage::log_store& store, partition_id partition, const partition_map& assigned)
    : store_{store}, partition_{partition}, core_{offline_config(partition, assigned)} {
  auto found = store_.recover(partition);
  auto base = found.checkpoint.value_or(storage::checkpoint_record{});
  term_ = base.term;
  members_ = base.members;
  partition::start start{{}, base.number, found.attempts, base.record};
  start.consensus.durable.term = term_;
  start.consensus.bootstrap.voters = {absent_leader};
  if (found.checkpoint)
    start.consensus.snapshot = {base.index, term_, {{absent_leader}, {}}, partition::manifest_of(base.number)};
  run(std::move(start));
}

void offline_replica::execute(log_term term, std::shared_ptr<const std::string> payload) {
  auto index = core_.applied() + 1;
  auto kind = payload ? raft::entry_kind::commands : raft::entry_kind::noop;
  raft::append_request request{term, index - 1, term_, index, 0, {{index, term, kind, std::move(payload), nullptr}}};
  term_ = term;
  run(partition::received{{absent_leader, 1, std::move(request)}});
  if (core_.applied() != index)
    throw restore_error{"entry " + std::to_string(index) + " of partition " + std::to_string(partition_.value) +
                        " does not continue the log"};
}

void offline_replica::append(const entity_ref& to, std::string command, std::uint32_t level, wall_time at) {
  std::vector<partition::proposal> commands(1);
  commands.front().to = to;
  commands.front().body = std::move(command);
  auto now = core_.status().time;
  now.wall = std::max(now.wall, at);
  now.level = std::max(now.level, level);
  execute(term_, std::make_shared<const std::string>(partition::encode_entry(now, commands)));
}

void offline_replica::take_checkpoint() {
  run(partition::checkpoint_now{});
}

/// The clock stands still, so nothing times out.
void offline_replica::run(partition::input first) {
  inputs_.push_back(std::move(first));
  while (!inputs_.empty() || checkpoint_ != 0) {
    if (inputs_.empty())
      inputs_.emplace_back(partition::tick{}); // asks more entities for their pieces
    partition::outputs out;
    core_.handle({.is_wall_confirmed = false}, std::move(inputs_.front()), out);
    inputs_.pop_front();
    if (out.fatal)
      throw restore_error{*out.fatal};
    write(out);
    call_entities(out);
  }
}

void offline_replica::call_entities(partition::outputs& out) {
  for (const auto& s : out.saves) {
    inputs_.emplace_back(partition::saved{s.of, s.checkpoint, s.passivate, entities_.at(s.of)->save()});
    if (s.passivate)
      entities_.erase(s.of);
  }
  for (const auto& d : out.deliveries) {
    auto& entity = entities_[d.to];
    if (d.activate != partition::activation::none)
      entity = actors::make_entity(
          d.to, partition::pieces_of(d.activate, d.record, [&] { return store_.load(partition_, d.to); }),
          d.activate == partition::activation::adopted);
    inputs_.emplace_back(entity->deliver(d));
  }
  for (auto event : out.forgotten)
    std::erase_if(entities_, [event](const auto& entity) { return entity.first.event == event; });
}

/// The log itself is not stored: the last checkpoint replaces it.
void offline_replica::write(partition::outputs& out) {
  constexpr std::size_t buffered_max = 512;
  for (const auto& begun : out.begins) {
    storage::log_batch attempt;
    attempt.partition = partition_;
    attempt.checkpoint_attempt = checkpoint_ = begun.checkpoint;
    store_.write({attempt});
  }
  for (auto& f : out.feed)
    feed_.push_back({f.index, std::move(f.record)});
  for (const auto& share : out.pieces)
    for (const auto& piece : share.pieces) {
      pieces_.push_back({share.of, piece.number, piece.bytes ? std::optional{piece.bytes()} : std::nullopt});
      replaced_.emplace_back(share.of, piece.number);
    }
  if (!out.ends.empty() || feed_.size() + pieces_.size() >= buffered_max)
    write_buffered();
  for (const auto& ended : out.ends) {
    store_.flush();
    inputs_.emplace_back(partition::checkpoint_flushed{ended.checkpoint});
  }
  for (const auto& w : out.writes) {
    if (const auto& c = w.commit) {
      storage::log_batch batch;
      batch.partition = partition_;
      batch.vote = storage::vote_record{c->term, {}, false};
      batch.checkpoint = {c->checkpoint, c->index, c->term, c->record, members_};
      batch.forgotten = c->forgotten;
      store_.write({batch});
      store_.clean(partition_, std::exchange(replaced_, {}));
      inputs_.emplace_back(partition::checkpoint_committed{std::exchange(checkpoint_, 0)});
    }
    if (w.what.id != 0)
      inputs_.emplace_back(partition::written{w.what.id});
  }
}

void offline_replica::write_buffered() {
  if (!feed_.empty())
    store_.put_feed(partition_, std::exchange(feed_, {}));
  if (!pieces_.empty())
    store_.put_pieces(partition_, checkpoint_, std::exchange(pieces_, {}));
}

} // namespace sluice::backup
