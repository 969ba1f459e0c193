// A disk that was rolled back to a snapshot is intact, so only other replicas can tell that it has lost something. Each
// replica therefore keeps a sighting of every other one, and shows it to that replica. A replica that is behind its own
// sighting has lost the end of its log, and rejoins (rejoin.cpp). A sighting proves that in one of two ways:
//
// - It names a process that this disk has not started: an incarnation that is neither this one's nor below all that
//   this start could have chosen.
// - It names an entry of term T that the replica held durably in term T, and the replica is in no later term and its log
//   ends before that entry. Within a term, no replica removes an entry of that term.
//
// Neither can be true after a crash, since an incarnation and an entry are durable before they are reported.
//
// A replica that holds such proof is a witness. A replica that was rolled back never counts at a witness, nor does it
// count a witness's vote: every vote request and vote response carries the receiver's sighting, and a leader counts a new
// process only once that has answered a request with sightings. This adds no round trip to an election.
#include "cluster/raft/impl.hpp"

#include <algorithm>
#include <utility>

namespace sluice::raft {

// ---- the witness ----------------------------------------------------------------------------------------------------

/// Also for a late message: what it says was true, and may be the only proof.
void core::impl::exchange_sightings(const received& in) {
  if (!settings_.process)
    return;
  sighting sender{.node = in.from, .incarnation = in.incarnation};
  if (auto* reply = std::get_if<append_reply>(&in.body);
      reply && reply->success && role_ == role::leader && reply->term == term_ && log_.holds(reply->match, term_)) {
    sender.term = term_;
    sender.index = reply->match;
    sender.reached_by = in.incarnation;
  }
  sightings_.merge(sender, members());
  for (const auto& s : sightings_in(in.body)) {
    if (s.node == settings_.self)
      check_own_sighting(in.from, s);
    else
      sightings_.merge(s, members());
  }
  // Not during an election, whose writes would wait behind this one.
  if (std::holds_alternative<append_request>(in.body) && sightings_.take_new_incarnation())
    save_sightings();
}

/// With a heartbeat. Followers do not hear each other, so the leader passes on what it sees, and its own position.
void core::impl::share_sightings() {
  if (!settings_.process)
    return;
  auto own = settings_.process->incarnation;
  if (auto durable = writes_.durable_index(); log_.holds(durable, term_))
    sightings_.merge({.node = settings_.self, .term = term_, .index = durable, .reached_by = own}, members());
  if (sightings_.take_changed())
    for (auto& p : as_leader_.peers)
      p.sightings_due = true;
  if (sightings_.take_new_incarnation())
    save_sightings();
}

/// No message waits for this write: a sighting that is lost costs evidence, and breaks no promise.
void core::impl::save_sightings() {
  if (settings_.process)
    staged().sightings = sightings_.all();
}

void core::impl::attach_sightings(node_id to, message& m) {
  if (!settings_.process)
    return;
  auto of_receiver = [&](std::vector<sighting>& list) {
    if (const auto* known = sightings_.find(to))
      list = {*known};
  };
  if (auto* request = std::get_if<append_request>(&m)) {
    auto* p = find_peer(to);
    if (!p || (!std::exchange(p->sightings_due, false) && p->standing != standing::unknown))
      return;
    for (const auto& s : sightings_.all())
      if (members().contains(s.node))
        request->sightings.push_back(s);
  } else if (auto* question = std::get_if<vote_request>(&m)) {
    of_receiver(question->sightings);
  } else if (auto* vote = std::get_if<vote_reply>(&m)) {
    of_receiver(vote->sightings);
  }
}

// ---- the replica that was rolled back -------------------------------------------------------------------------------

core::impl::own_position core::impl::position() const {
  return {term_, log_.last_term(), log_.last_index()};
}

bool core::impl::is_behind(const sighting& own) const {
  const auto& process = *settings_.process;
  auto lacks_entry = [&own](const own_position& at) {
    return at.term <= own.term && std::pair{at.last_term, at.last_index} < std::pair{own.term, own.index};
  };
  auto is_forgotten = [&process](std::uint64_t incarnation) {
    return incarnation != 0 && incarnation >= process.earlier_below && incarnation != process.incarnation;
  };
  if (own.reached_by == process.incarnation && lacks_entry(position()))
    return true; // the process was rolled back together with its disk
  if (rejoin_.readmitted)
    return false; // that made up for all that earlier processes knew
  return is_forgotten(own.incarnation) || is_forgotten(own.previous) ||
         (own.reached_by != process.incarnation && lacks_entry(rollback_.at_start));
}

void core::impl::check_own_sighting(node_id witness, const sighting& own) {
  rollback_.highest_incarnation = std::max(rollback_.highest_incarnation, own.incarnation);
  if (rejoin_.due || !is_behind(own))
    return;
  rollback_.witness = witness;
  become_follower(term_, {});
  begin_rejoin();
}

} // namespace sluice::raft
