// A replica whose log was lost or shortened has forgotten what it acknowledged, perhaps also whom it voted for. It
// neither votes nor counts in any quorum until the others have gone on without it: it has to hold, durable and
// committed, a configuration without its vote, at or beyond the last index the leader had after its restart (its
// refilled log has old configurations too, and they prove nothing). The leader is the one of the present term: of what an
// earlier one had, a part may be nowhere any more. From then on its word is as good as that of any learner:
//
// - What it acknowledged: that configuration C was committed by majorities in which it did not count. Each of them
//   meets, in somebody else, every majority that did lean on it (two majorities of neighbouring configurations have
//   more members together than there are others). So whatever was committed with its forgotten word is in C's log.
// - Whom it voted for: a candidate with its forgotten vote either has C, in which the vote is worth nothing, or needs
//   somebody who acknowledged C, and whoever did so denies the shorter log.
//
// It must not have to wait for its promotion as well: with one more voter dead, nobody could commit that.
#include "cluster/raft/impl.hpp"

#include <algorithm>
#include <utility>

namespace sluice::raft {

void core::impl::begin_rejoin() {
  rejoin_.due = true;
  rejoin_.floor.reset();
  ++rejoin_.emptied; // a leader may have counted this process already
  persist_state();
}

void core::impl::rejoin() {
  if (!rejoin_.due || role_ != role::follower)
    return;
  if (!rejoin_.floor) {
    if (leader_ && now_ >= rejoin_.ask_at) {
      rejoin_.ask_at = now_ + timeout_max_;
      ask_leader_to_read(0, true);
    }
    return;
  }
  // Judged by what is committed: what is not may be cut off again.
  auto known = std::min(commit_, writes_.durable_index());
  if (as_follower_.installing || known < *rejoin_.floor)
    return;
  if (configs_.at(known).voters.contains(settings_.self))
    return;
  rejoin_.due = false;
  rejoin_.readmitted = true;
  persist_state();
}

raft::standing core::impl::own_standing() const {
  return rejoin_.due ? standing::rejoining : standing::full;
}

/// As after a lost disk, but nobody misses it: the committed configuration's voters have among them all that was ever
/// committed, and no vote of those that are left behind counts here. Term and vote stay.
void core::impl::on(vacate& in) {
  auto index = configs_.latest_index();
  auto term = log_.term_at(index); // 0: it is committed, and its place compacted
  bool knows_later = term == 0 ? index > in.index : std::pair{term, index} > std::pair{in.term, in.index};
  if (role_ == role::leader || hears_leader() || as_follower_.installing || !writes_.is_idle() ||
      log_.last_index() == 0 || knows_later) {
    ++dropped_;
    return;
  }
  rejoin_.given_up = std::max(rejoin_.given_up, log_.applied_index());
  become_follower(term_, {});
  refuse_reads(); // a late answer to the question of before would be of an index that is too low
  as_follower_.fetching.reset();
  snapshot_.reset();
  log_.reset(0, 0);
  configs_.reset(0, {});
  writes_.cut(0);
  commit_ = 0;
  staged().install = snapshot_ref{};
  begin_rejoin();
}

} // namespace sluice::raft
