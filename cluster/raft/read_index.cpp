// Reads that leave no trace in the log (thesis 6.4): the commit index, once a majority has confirmed, after the read
// arrived, that nobody else leads. No clock decides anything.
#include "cluster/raft/impl.hpp"

namespace sluice::raft {

void core::impl::on(read& in) {
  if (role_ == role::leader)
    return queue_read(in.id, {});
  if (!leader_ || reads_.asked.size() >= settings_.reads_max)
    return out_->reads.push_back({in.id, 0});
  ask_leader_to_read(in.id, false);
}

// ---- the leader -----------------------------------------------------------------------------------------------------

void core::impl::queue_read(std::uint64_t id, node_id from) {
  auto waiting = reads_.next.size() + (reads_.in_round ? reads_.in_round->reads.size() : 0);
  if (waiting >= settings_.reads_max)
    return answer_read({id, from}, 0, 0);
  reads_.next.push_back({id, from});
}

/// One round at a time; reads that arrive during it wait for the next, since its answers may be older than they are.
void core::impl::serve_reads() {
  while (role_ == role::leader) {
    if (reads_.in_round) {
      if (!round_confirmed(reads_.in_round->round))
        return;
      for (auto& r : reads_.in_round->reads)
        answer_read(r, reads_.in_round->index, reads_.in_round->last);
      reads_.in_round.reset();
    }
    // Before an entry of our own term is committed, older ones may be committed without our knowing (thesis 6.4).
    if (reads_.next.empty() || !own_term_committed())
      return;
    reads_.in_round = read_round{++as_leader_.round, commit_, log_.last_index(), std::move(reads_.next)};
    reads_.next.clear();
    for (auto& p : as_leader_.peers)
      heartbeat(p);
  }
}

bool core::impl::round_confirmed(std::uint64_t round) const {
  return majority([this, round](node_id v) {
    if (v == settings_.self)
      return true;
    auto* p = find_peer(v);
    return p && p->counts() && p->round >= round;
  });
}

void core::impl::answer_read(const waiting_read& r, log_index index, log_index last) {
  if (r.from)
    post(r.from, read_reply{term_, r.id, index, last});
  else
    out_->reads.push_back({r.id, index});
}

void core::impl::on(node_id from, read_request& m) {
  if (heed_term(m.term) || role_ != role::leader || m.term != term_)
    return post(from, read_reply{.term = term_, .id = m.id});
  queue_read(m.id, from);
}

// ---- the follower ---------------------------------------------------------------------------------------------------

/// The id on the wire is drawn at random once per process: an answer to a question of our former life, still on its
/// way, must not be taken for the answer to a question of this one.
void core::impl::ask_leader_to_read(std::uint64_t id, bool for_rejoin) {
  if (reads_.last_id == 0)
    reads_.last_id = (dice_.next() ^ static_cast<std::uint64_t>(now_.time_since_epoch().count())) >> 1;
  ++reads_.last_id;
  reads_.asked.emplace(reads_.last_id, asked_read{id, now_ + timeout_max_, for_rejoin});
  post(leader_, read_request{term_, reads_.last_id});
}

void core::impl::on(node_id, read_reply& m) {
  heed_term(m.term);
  auto found = reads_.asked.find(m.id);
  if (found == reads_.asked.end())
    return;
  auto asked = found->second;
  reads_.asked.erase(found);
  if (!asked.for_rejoin)
    out_->reads.push_back({asked.id, m.index});
  else if (m.index > 0 && m.term == term_)
    rejoin_.floor = m.last;
}

/// Whoever waits is told to ask again: the leader changed.
void core::impl::refuse_reads() {
  if (reads_.in_round)
    for (auto& r : reads_.in_round->reads)
      answer_read(r, 0, 0);
  reads_.in_round.reset();
  for (auto& r : reads_.next)
    answer_read(r, 0, 0);
  reads_.next.clear();
  for (auto& asked : reads_.asked)
    if (!asked.second.for_rejoin)
      out_->reads.push_back({asked.second.id, 0});
  reads_.asked.clear();
}

} // namespace sluice::raft
