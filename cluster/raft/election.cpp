// Who leads: terms, votes, pre-votes and the timers behind them (thesis 3.4, 4.2.3, 9.6).
#include "cluster/raft/impl.hpp"

namespace sluice::raft {

// ---- who may --------------------------------------------------------------------------------------------------------

/// A voter of the configuration in force; or one whose removal is in its log and not known to be committed: its log may
/// be the only complete one left among those the old configuration still needs (thesis 4.2.2). Or whoever had to refuse its vote
/// because its own log is newer: a learner, say, whose promotion only the candidate has in its log. If it may not campaign and
/// those who may need its vote, there is never a leader again.
///
/// It wins with a majority of the voters of its own configuration, as any candidate does, and counts itself only where it is one
/// of them. That majority, and the comparison of logs each of its members makes, are all that safety rests on: whose log it is
/// they meet in plays no part (thesis 3.6.3, 4.2.2). It hands over once an entry of its term is committed (change_members).
///
/// It is enough: of those that are up and did not lose their log, take the one with the newest among the voters, whoever they ask,
/// whoever those ask, and so on. It may campaign, and whoever it asks has no newer log. It wins if a majority of its voters is up.
bool core::impl::may_campaign() const {
  if (rejoin_.due)
    return false;
  if (is_voter(settings_.self) || as_follower_.stands_in_the_way)
    return true;
  auto* before = configs_.previous();
  return before && before->voters.contains(settings_.self) && configs_.latest_index() > commit_;
}

/// Who heard a leader within the minimum timeout lets nobody disturb it (thesis 4.2.3).
bool core::impl::hears_leader() const {
  if (role_ == role::leader)
    return true;
  return as_follower_.heard_leader && now_ - *as_follower_.heard_leader < timeout_min_;
}

/// The election restriction (thesis 3.6.1). Compared with all of our log, also what is still being written: those
/// entries may be acknowledged as soon as the write is done, and an acknowledgement counts as of now.
bool core::impl::as_complete_as_ours(const vote_request& m) const {
  auto last = log_.last_index();
  auto last_term = log_.term_at(last);
  return m.last_term > last_term || (m.last_term == last_term && m.last_index >= last);
}

/// Votes do not depend on any configuration, neither ours nor the candidate's: either may be the outdated one, and a
/// vote refused for it could cost the majority (thesis 4.2.2). Who knows of no cluster at all has nothing to vote
/// about.
bool core::impl::would_vote_for(const vote_request& m) const {
  if (rejoin_.due || members().voters.empty())
    return false;
  return as_complete_as_ours(m);
}

/// Remembered until a leader is heard; a candidate that is still there asks again.
void core::impl::note_refusal(const vote_request& m) {
  if (!rejoin_.due && !hears_leader() && !members().voters.empty() && !as_complete_as_ours(m))
    as_follower_.stands_in_the_way = true;
}

// ---- the voter ------------------------------------------------------------------------------------------------------

void core::impl::on(node_id from, vote_request& m) {
  if (m.pre_vote)
    return answer_pre_vote(from, m);
  if (m.term > term_) {
    if (hears_leader() && !m.transfer)
      return; // thesis 4.2.3: neither term nor vote change
    become_follower(m.term, {});
  }
  auto free = !vote_ || vote_ == from;
  auto granted = m.term == term_ && free && role_ == role::follower && !leader_ && would_vote_for(m);
  if (granted && vote_ != from) {
    vote_ = from;
    persist_state();
  }
  if (granted)
    reset_election_timer();
  else
    note_refusal(m);
  post(from, vote_reply{term_, granted, false});
}

/// Changes nothing here (thesis 9.6). A denial carries our own term, so that a candidate of a low term, who may have
/// the best log of all, learns where to begin.
void core::impl::answer_pre_vote(node_id from, const vote_request& m) {
  auto granted = m.term > term_ && !hears_leader() && would_vote_for(m);
  if (!granted)
    note_refusal(m);
  auto told = granted ? m.term : term_;
  if (told > 0)
    post(from, vote_reply{told, granted, true});
}

// ---- the candidate --------------------------------------------------------------------------------------------------

void core::impl::election_timeout() {
  as_follower_.heard_leader.reset();
  leader_ = {};
  reset_election_timer();
  if (may_campaign())
    pre_vote();
}

/// Asks whether a campaign could succeed before it disturbs anybody with a new term (thesis 9.6).
void core::impl::pre_vote() {
  // The requests name our last entry as one we have: it must survive a crash first.
  if (writes_.durable_index() < log_.last_index()) {
    as_follower_.campaign_when_durable = true;
    as_follower_.campaign_asked = false;
    return;
  }
  role_ = role::pre_candidate;
  as_follower_.votes = {settings_.self};
  if (majority([this](node_id v) { return as_follower_.votes.contains(v); }))
    return campaign(false);
  ask_for_votes();
}

void core::impl::campaign(bool asked_by_leader) {
  if (writes_.durable_index() < log_.last_index()) {
    as_follower_.campaign_when_durable = true;
    as_follower_.campaign_asked = asked_by_leader;
    return;
  }
  role_ = role::candidate;
  leader_ = {};
  as_follower_.heard_leader.reset();
  ++term_;
  vote_ = settings_.self;
  as_follower_.votes = {settings_.self};
  as_follower_.refusals.clear();
  as_follower_.campaign_asked = asked_by_leader;
  persist_state();
  reset_election_timer();
  if (majority([this](node_id v) { return as_follower_.votes.contains(v); }))
    return become_leader();
  ask_for_votes();
}

/// Repeated while the campaign lasts: a lost request must not cost a whole timeout.
void core::impl::ask_for_votes() {
  as_follower_.ask_again_at = now_ + 2 * heartbeat_every_;
  auto pre = role_ == role::pre_candidate;
  vote_request m{pre ? term_ + 1 : term_, log_.last_index(), log_.last_term(), pre,
                 !pre && as_follower_.campaign_asked};
  for (auto v : members().voters)
    if (v != settings_.self && !as_follower_.votes.contains(v))
      post(v, m);
}

void core::impl::on(node_id from, vote_reply& m) {
  if (m.pre_vote && m.granted) {
    if (role_ != role::pre_candidate || m.term != term_ + 1)
      return;
    as_follower_.votes.insert(from);
    if (majority([this](node_id v) { return as_follower_.votes.contains(v); }))
      campaign(false);
    return;
  }
  if (heed_term(m.term) || role_ != role::candidate || m.pre_vote || m.term != term_)
    return;
  if (!m.granted)
    return note_lost_vote(from);
  as_follower_.votes.insert(from);
  if (majority([this](node_id v) { return as_follower_.votes.contains(v); }))
    become_leader();
}

/// After a leader's death its followers campaign at nearly the same time, and often split the vote. One that cannot win any
/// more tries again soon. It does so only a few times: on a slow network, only the long timeouts keep candidates apart.
void core::impl::note_lost_vote(node_id voter) {
  auto& own = as_follower_;
  auto may_win = [&] { return majority([&](node_id v) { return v != own.dead_leader && !own.refusals.contains(v); }); };
  if (own.quick_retries == 0 || !may_win())
    return;
  own.refusals.insert(voter);
  if (may_win())
    return;
  --own.quick_retries;
  campaign_soon();
}

// ---- changing roles -------------------------------------------------------------------------------------------------

void core::impl::become_leader() {
  refuse_reads(); // the old leader's answers would come to nobody
  role_ = role::leader;
  leader_ = settings_.self;
  as_follower_.votes.clear();
  as_follower_.quick_retries = 0;
  as_follower_.campaign_when_durable = false;
  as_follower_.fetching.reset(); // all a checkpoint could bring is in this log
  as_leader_.round = 0;
  as_leader_.rounds.clear();
  begin_round();
  as_leader_.peers.clear();
  sync_peers(true);
  // Nothing of older terms may be committed by counting, so the term gets an entry of its own at once
  // (thesis 6.4, 3.6.2).
  as_leader_.term_start = log_.last_index() + 1;
  as_leader_.members_due = true;
  // The very first leader writes down the bootstrap membership instead: whoever joins later knows it from the log
  // alone.
  if (configs_.latest_index() == 0)
    append({as_leader_.term_start, term_, entry_kind::members, nullptr, std::make_shared<const membership>(members())});
  else
    append({as_leader_.term_start, term_, entry_kind::noop, nullptr, nullptr});
  as_leader_.heartbeat_at = next_beat();
}

void core::impl::become_follower(log_term term, node_id new_leader) {
  if (role_ == role::leader) {
    refuse_reads();
    as_leader_.peers.clear();
    as_leader_.transfer.reset();
    as_leader_.target.reset();
    reset_election_timer();
  } else if (term != term_ || new_leader != leader_)
    refuse_reads();
  if (term != term_) {
    term_ = term;
    vote_ = {};
    as_follower_.heard_leader.reset();
    rejoin_.floor.reset();
    persist_state();
  }
  role_ = role::follower;
  leader_ = new_leader;
  as_follower_.votes.clear();
  as_follower_.campaign_when_durable = false;
}

/// A higher term anywhere makes a follower (thesis 3.3).
bool core::impl::heed_term(log_term term) {
  if (term <= term_)
    return false;
  become_follower(term, {});
  return true;
}

void core::impl::campaign_soon() {
  as_follower_.election_at =
      std::min(as_follower_.election_at, now_ + dice_.between(milliseconds{10}, milliseconds{50}));
}

void core::impl::reset_election_timer() {
  as_follower_.election_at = now_ + dice_.between(timeout_min_, timeout_max_);
}

} // namespace sluice::raft
