// The receiving side of AppendEntries (thesis 3.5, Figure 3.1).
#include "cluster/raft/impl.hpp"

namespace sluice::raft {

/// Every message only a leader sends goes through here, after its term was found not to be stale.
bool core::impl::accept_leader(node_id from, log_term term) {
  if (term == term_ && (role_ == role::leader || (leader_ && leader_ != from))) {
    fail("two leaders in term " + std::to_string(term)); // election safety (thesis 3.4) is gone
    return false;
  }
  if (term > term_ || role_ != role::follower || leader_ != from)
    become_follower(term, from);
  as_follower_.heard_leader = now_;
  as_follower_.stands_in_the_way = false;
  as_follower_.quick_retries = 0;
  as_follower_.campaign_when_durable = false;
  reset_election_timer();
  return true;
}

void core::impl::on(node_id from, append_request& m) {
  if (m.term < term_) // nothing in this reply may be read as a match: the receiver may lead that term by then
    return post(from, append_reply{.term = term_});
  if (!accept_leader(from, m.term))
    return;
  leader_commit_ = std::max(leader_commit_.value_or(0), m.commit);
  auto asked_prev = m.prev_index;
  if (!trim_below_base(m))
    return acknowledge(from, m, asked_prev);
  if (!log_.holds(m.prev_index, m.prev_term))
    return reject(from, m);
  take(m);
  if (dead_)
    return;
  auto verified = m.prev_index + m.entries.size();
  commit_to(std::min(m.commit, verified));
  acknowledge(from, m, asked_prev);
}

/// What lies at or below our compaction point is committed, hence equal to the leader's, and is not looked at again.
/// False when nothing of the request is left.
bool core::impl::trim_below_base(append_request& m) {
  auto base = log_.base_index();
  if (m.prev_index >= base)
    return true;
  auto n = std::min<std::size_t>(m.entries.size(), base - m.prev_index);
  if (n > 0) {
    m.prev_term = m.entries[n - 1].term;
    m.prev_index = m.entries[n - 1].index;
    m.entries.erase(m.entries.begin(), m.entries.begin() + static_cast<std::ptrdiff_t>(n));
  }
  return m.prev_index == base;
}

void core::impl::take(append_request& m) {
  auto e = m.entries.begin();
  // What we hold already stays: a late or repeated request must not cut what came after it.
  while (e != m.entries.end() && log_.holds(e->index, e->term))
    ++e;
  if (e == m.entries.end())
    return;
  if (e->index <= log_.last_index()) {
    if (e->index <= commit_)
      return fail("the leader of term " + std::to_string(m.term) + " contradicts committed index " +
                  std::to_string(e->index));
    truncate_from(e->index);
  }
  for (; e != m.entries.end(); ++e)
    append(std::move(*e));
}

/// Names the whole run of the conflicting term, so that the leader skips it in one step (thesis 3.5, the optimisation).
void core::impl::reject(node_id from, const append_request& m) {
  append_reply reply{.term = term_,
                     .rejected_prev = m.prev_index,
                     .round = m.round,
                     .standing = own_standing(),
                     .emptied = rejoin_.emptied};
  if (m.prev_index > log_.last_index()) {
    reply.conflict_first = log_.last_index() + 1;
  } else {
    if (m.prev_index <= commit_)
      return fail("the leader of term " + std::to_string(m.term) + " contradicts committed index " +
                  std::to_string(m.prev_index));
    reply.conflict_term = log_.term_at(m.prev_index);
    reply.conflict_first = std::max(log_.run_start(m.prev_index), commit_ + 1);
  }
  post(from, reply);
}

/// Acknowledges what is durable and was verified by this request, never more: a longer suffix may be of an old term.
/// A heartbeat is answered at once with what is durable by now, so that a slow disk does not look like a dead node.
void core::impl::acknowledge(node_id from, const append_request& m, log_index asked_prev) {
  auto match = m.prev_index + m.entries.size();
  if (m.entries.empty())
    match = std::min(match, writes_.durable_index());
  append_reply reply{.term = term_, .success = true, .match = match, .accepted_prev = asked_prev, .round = m.round};
  reply.standing = own_standing();
  reply.emptied = rejoin_.emptied;
  post(from, reply, writes_.covering(match));
}

void core::impl::append(entry e) {
  if (e.index != log_.last_index() + 1)
    return fail("entry " + std::to_string(e.index) + " does not follow the log");
  // In force from here on, committed or not (thesis 4.1).
  if (e.kind == entry_kind::members)
    configs_.append(e.index, e.members);
  staged().append.push_back(e);
  log_.append(std::move(e));
}

void core::impl::truncate_from(log_index index) {
  if (index > log_.last_index())
    return;
  if (index <= commit_)
    return fail("committed entry " + std::to_string(index) + " would be removed");
  staged().truncate_from = index;
  log_.truncate_from(index);
  configs_.truncate_from(index);
  writes_.cut(index - 1);
}

} // namespace sluice::raft
