// A disk is rolled back to a snapshot, and nobody tells its replica.
//
// Nothing can protect a cluster in which such a replica votes with others that know as little as it does. So that the
// usual invariants can be checked, the network loses exactly those messages, until the replica rejoins or has everything
// again. All messages of witnesses arrive. Three more things are checked: a witness shows its proof, a replica that is
// shown proof rejoins, and no other replica believes that it was rolled back.
#include "sim/raft/raft_sim_cluster.hpp"

#include <algorithm>

namespace sluice::sim {

namespace {

enum rollback_act : std::uint32_t { take_snapshot = 0, restart_victim, isolate_others, restore };

bool is_vote(const raft::message& m) {
  return std::holds_alternative<raft::vote_request>(m) || std::holds_alternative<raft::vote_reply>(m);
}

} // namespace

// ---- the fault ------------------------------------------------------------------------------------------------------

void cluster_sim::rollback_fault(const event& e) {
  if (e.slot == take_snapshot) {
    snapshot_disk();
    return again(kind::roll_back, weather_.rollback_every);
  }
  auto& r = nodes_[e.node];
  if (r.gone || !r.image)
    return;
  if (e.slot == restore)
    return roll_back(r);
  if (e.slot == restart_victim)
    return r.core ? crash(r, dice_.between(5 * ms, 50 * ms)) : void();
  // What is committed from now on is only on the victim and on the leader, which then dies.
  auto* l = leader();
  if (!l || l == &r)
    return;
  auto from = l->id.value - 1;
  for (std::size_t i = 0; i < nodes_.size(); ++i)
    cut_[from][i] = i != e.node;
  client();
  schedule(now_ + 200 * ms, kind::harass, from, l->life);
  schedule(now_ + 201 * ms, kind::unsplit);
}

/// Of a running node it has what is synced. The node then runs for a while, and perhaps restarts a few times.
void cluster_sim::snapshot_disk() {
  auto* r = random_up();
  if (!r || r->lost || is_rolled_back(*r))
    return;
  auto& configs = r->shadow.configs;
  if (std::any_of(configs.begin(), configs.end(), [](auto& c) { return c.members->voters.size() == 1; }))
    return; // it would need nobody's vote
  if (dice_.coin())
    crash(*r, dice_.between(5 * ms, 50 * ms));
  r->image = disk_image{r->disk, r->bootstrap, r->starts};
  r->image->disk.queue.clear();
  auto me = r->id.value - 1;
  auto until = now_ + dice_.between(250 * ms, 3 * second);
  for (auto restarts = dice_.coin() ? dice_.below(4) : 0; restarts > 0; --restarts)
    schedule(dice_.between(now_, until), kind::roll_back, me, 0, restart_victim);
  if (dice_.coin())
    schedule(until - 200 * ms, kind::roll_back, me, 0, isolate_others);
  schedule(until, kind::roll_back, me, 0, restore);
}

/// Only while no other disk is lost: the replica may find out late, when the membership has changed.
void cluster_sim::roll_back(replica& r) {
  if (!may_lose_disk() || std::any_of(nodes_.begin(), nodes_.end(), [](const replica& n) { return n.lost; }))
    return;
  if (r.core)
    crash(r, spread(dice_, 5 * ms, 1 * second));
  if (r.disk.state.rejoining)
    return; // its disk no longer tells how much it has forgotten
  ++counts_.rollbacks;
  remember_log(r);
  rollback_.emplace();
  rollback_->node = r.id;
  rollback_->forgotten = r.disk.end();
  rollback_->forgotten_term = r.disk.state.term;
  r.disk = r.image->disk;
  r.bootstrap = r.image->bootstrap;
  r.starts = r.image->starts;
  rollback_->is_unaware = !r.disk.state.rejoining;
  r.lost = r.disk.state.rejoining;
  if (telling())
    say(std::to_string(r.id.value) + " is rolled back from index " + std::to_string(rollback_->forgotten.second) +
        " to " + std::to_string(r.disk.end().second));
}

bool cluster_sim::is_rolled_back(const replica& r) const {
  return rollback_ && rollback_->node == r.id;
}

// ---- the replica ----------------------------------------------------------------------------------------------------

/// As a node does it: a count of starts that is on the disk, and bits that differ if the count repeats.
void cluster_sim::number_process(replica& r) {
  r.starts_max = std::max(r.starts_max, ++r.starts);
  auto lowest = r.starts << starts_shift;
  r.process = {lowest | (mix(options_.seed ^ r.life) & 0xFFFF'0000) | r.life, lowest};
  if (weather_.lives_from_zero && r.life == 1)
    r.process = {};
  r.heard.clear();
  r.has_detected = false;
  r.may_detect = is_rolled_back(r);
  if (!r.may_detect)
    return;
  rollback_->found = r.disk.end();
  rollback_->found_term = r.disk.state.term;
  rollback_->first_witnesses.clear();
  for (auto& other : nodes_)
    if (other.core && is_witness(other))
      rollback_->first_witnesses.emplace(other.id, other.process.incarnation);
}

/// With every new term, vote or standing of a replica.
void cluster_sim::check_detection(replica& r) {
  auto status = r.core->status();
  r.starts = std::max(r.starts, status.highest_incarnation >> starts_shift);
  if (!status.rollback_witness || r.has_detected)
    return;
  if (!r.may_detect)
    violated("false alarm: node " + std::to_string(r.id.value) + " believes that its disk was rolled back");
  r.has_detected = true;
  ++counts_.rollbacks_detected;
}

/// Before this state reaches the disk of the replica that was rolled back.
void cluster_sim::follow_rollback(replica& r, const raft::hard_state& state) {
  if (state.rejoining) {
    rollback_->is_unaware = false;
    r.lost = true;
  } else if (r.disk.state.rejoining && r.starts >= r.starts_max) {
    rollback_.reset(); // readmitted, and nobody knows a process above its next one
  }
}

// ---- the witnesses --------------------------------------------------------------------------------------------------

/// What a replica learns from a message, kept apart from the core's own record.
void cluster_sim::hears(replica& r, const raft::received& in) {
  auto& heard = r.heard[in.from];
  heard.incarnations.insert(in.incarnation);
  auto* reply = std::get_if<raft::append_reply>(&in.body);
  if (!reply || !reply->success || !r.core->is_leader() || reply->term != r.core->term() ||
      r.shadow.term_at(reply->match) != reply->term)
    return;
  heard.acknowledged = std::max(heard.acknowledged, log_position{reply->term, reply->match});
}

bool cluster_sim::is_forgotten_process(std::uint64_t incarnation) {
  const auto& own = node(rollback_->node).process;
  return incarnation >= own.earlier_below && incarnation != own.incarnation;
}

bool cluster_sim::is_forgotten_entry(log_position entry) const {
  return rollback_->found_term <= entry.first && rollback_->found < entry;
}

bool cluster_sim::is_proof(const raft::sighting& s) {
  return s.node == rollback_->node &&
         (is_forgotten_process(s.incarnation) || is_forgotten_process(s.previous) ||
          (s.reached_by != node(s.node).process.incarnation && is_forgotten_entry({s.term, s.index})));
}

bool cluster_sim::has_proof(const raft::message& m) {
  auto all = raft::sightings_in(m);
  return std::any_of(all.begin(), all.end(), [this](auto& s) { return is_proof(s); });
}

/// By what it heard itself or has on its disk. It may know more from a leader.
bool cluster_sim::is_witness(replica& r) {
  auto& victim = node(rollback_->node);
  if (&r == &victim || victim.disk.end() != rollback_->found)
    return false; // once the victim has new entries, their positions replace the forgotten ones
  auto& heard = r.heard[victim.id];
  return is_forgotten_entry(heard.acknowledged) ||
         std::any_of(heard.incarnations.begin(), heard.incarnations.end(),
                     [this](std::uint64_t i) { return is_forgotten_process(i); }) ||
         std::any_of(r.disk.sightings.begin(), r.disk.sightings.end(), [this](auto& s) { return is_proof(s); });
}

void cluster_sim::check_witness(replica& r, const raft::send& s) {
  if (rollback_ && rollback_->is_unaware && s.to == rollback_->node && node(s.to).core && is_vote(s.body) &&
      is_witness(r) && !has_proof(s.body))
    violated("node " + std::to_string(r.id.value) + " holds an election with node " + std::to_string(s.to.value) +
             " without showing it that it was rolled back");
}

// ---- the limit ------------------------------------------------------------------------------------------------------

/// No forgotten vote has elected a leader of a later term, or can still do so.
bool cluster_sim::is_newest_term(log_term term) const {
  return term >= highest_led_term_ && std::none_of(nodes_.begin(), nodes_.end(), [term](const replica& r) {
           return r.core && r.core->term() > term && r.core->status().role == raft::role::candidate;
         });
}

bool cluster_sim::is_within_limits(const raft::received& in) {
  auto term = std::visit([](auto& body) { return body.term; }, in.body);
  if (auto* request = std::get_if<raft::vote_request>(&in.body);
      request && !request->pre_vote && term <= std::min(rollback_->forgotten_term, highest_led_term_))
    return false; // it may have voted in that term
  if (!rollback_->is_unaware || std::holds_alternative<raft::read_reply>(in.body))
    return true;
  auto is_of_leader =
      std::holds_alternative<raft::append_request>(in.body) || std::holds_alternative<raft::snapshot_offer>(in.body);
  return is_of_leader && (is_newest_term(term) || rollback_->first_witnesses.contains({in.from, in.incarnation}));
}

void cluster_sim::deliver_after_rollback(replica& r, raft::received in) {
  if (r.disk.end() >= rollback_->forgotten && is_newest_term(r.disk.state.term))
    rollback_->is_unaware = false; // it has everything again
  auto must_rejoin = rollback_->is_unaware && has_proof(in.body);
  if (!must_rejoin && !is_within_limits(in)) {
    ++counts_.lost;
    return;
  }
  hears(r, in);
  give(r, std::move(in));
  if (must_rejoin && !r.core->status().rejoining)
    violated("node " + std::to_string(r.id.value) + " ignores the proof that it was rolled back");
}

} // namespace sluice::sim
