// Installs checkpoints fetched from other replicas, and compares this replica's state with theirs.
#include "cluster/partition/core.hpp"

#include "cluster/partition/wire.hpp"

#include <utility>

namespace sluice::partition {

// ---- another's checkpoint ----------------------------------------------------------------------------------------------

void core::on(const reading& now, fetched in, outputs& out) {
  if (!checkpoints_.is_fetching(in.checkpoint))
    return; // this fetch was given up
  if (in.ok)
    return checkpoints_.arrived(std::move(in));
  checkpoints_.end_fetch();
  consult(now, raft::snapshot_fetched{std::move(in.ref), false}, out);
}

/// Replaces this replica's state by the fetched checkpoint, if consensus still wants it.
void core::install(const reading& now, outputs& out) {
  auto in = checkpoints_.take_arrived();
  auto before = out.writes.size();
  consult(now, raft::snapshot_fetched{in.ref, true}, out);
  if (failed_)
    return;
  for (auto i = before; i < out.writes.size(); ++i) {
    auto& w = out.writes[i];
    if (!w.what.install)
      continue;
    start_over();
    // Questions from a time when this replica led would wake entities before the new state can be read.
    refuse_reads(out);
    if (!state_.decode(in.record))
      return fail("the partition record of a fetched checkpoint cannot be read", out);
    if (state_.applied != in.ref.index)
      return fail("a fetched checkpoint has index " + std::to_string(state_.applied) + ", not " +
                      std::to_string(in.ref.index),
                  out);
    checkpoints_.installed(in.checkpoint, in.ref.term);
    leader_.start_at(state_.applied);
    w.installed = {in.checkpoint, state_.applied, in.ref.term, std::move(in.record), in.ref.members, {}};
    out.reset = true;
    out.homes = state_.slots.homes();
    return;
  }
}

/// Deletes this replica's state. Only between two entries, and while no checkpoint is being written or fetched.
void core::on(const reading& now, vacate in, outputs& out) {
  if (leader_.leads() || step_.running() || checkpoints_.is_busy())
    return;
  auto before = out.writes.size();
  consult(now, in.what, out);
  if (failed_ || out.writes.size() == before)
    return;
  start_over();
  refuse_reads(out);
  out.writes.back().installed = {checkpoints_.begin_empty(out), 0, 0, {}, {}, {}};
  out.reset = true;
}

/// Resets the state as in a new process. The host's and consensus's knowledge of this replica stays.
void core::start_over() {
  state_ = state{config_.partition, config_.assigned};
  entities_ = entity_table{config_.entities};
  checkpoints_.start_over();
  leader_.start_at(0);
  publisher_.start_over();
  moves_.start_over();
  committed_.clear();
  last_committed_ = {};
  decisions_.clear();
  stall_.reset();
  step_ = superstep{};
  parked_.clear();
  notes_seen_.clear();
  hashes_.forget(config_.consensus.self);
}

// ---- equal state at equal index ----------------------------------------------------------------------------------------

void core::note_hash(outputs& out) {
  if (state_.applied % config_.compare_entries != 0)
    return;
  hashes_.note(config_.consensus.self, state_.applied, state_.state_hash);
  if (raft_.members().voters.contains(config_.consensus.self) && !raft_.status().rejoining)
    out.hashes.push_back({state_.applied, state_.state_hash});
  compare_hashes(out);
}

void core::on(const reading&, compare_state in, outputs& out) {
  hashes_.note(in.from, in.index, in.hash);
  compare_hashes(out);
}

void core::compare_hashes(outputs& out) {
  auto found = hashes_.judge(config_.consensus.self, raft_.members().voters, state_.applied, !raft_.is_caught_up());
  if (found.what == state_hashes::verdict::agreed)
    return;
  auto differs = "the state after entry " + std::to_string(found.index) + " is " + std::to_string(found.ours) +
                 " here and " + std::to_string(found.theirs);
  if (found.what == state_hashes::verdict::we_differ) {
    out.untrue = true;
    return fail(differs +
                    " at most voters, so this replica's data is wrong. Restart this node to copy the data from the "
                    "others, and check this machine's memory and disk",
                out);
  }
  halt(out);
  out.halted = where() + differs +
               " at another voter, and no majority agrees: the partition has stopped, so that no seat is sold twice. "
               "Restart its nodes; if it stops again, restore a backup";
}

/// Stops this partition and refuses all open requests at once, so that no client waits for its timeout.
void core::halt(outputs& out) {
  failed_ = true;
  out.leading_ended = leader_.end(out) || out.leading_ended;
  refuse_reads(out);
}

void core::refuse_reads(outputs& out) {
  auto refuse_all = [&out](const std::vector<query>& questions) {
    for (const auto& q : questions)
      out.refusals.push_back({q.from, errc::not_leader});
  };
  for (const auto& [id, questions] : std::exchange(reads_, {}))
    refuse_all(questions);
  for (const auto& [index, questions] : std::exchange(ready_reads_, {}))
    refuse_all(questions);
}

} // namespace sluice::partition
