// Histories in which every step has to happen at its moment. Each ends before the storm does, so that what follows is judged
// like after any other: a leader, answers, equal replicas, the membership that was asked for.
#include "sim/raft/raft_sim_cluster.hpp"

#include <iterator>

namespace sluice::sim {

void cluster_sim::next_act(std::uint32_t act, std::int64_t in) {
  schedule(now_ + in, kind::scene, 0, 0, act);
}

void cluster_sim::scene(const event& e) {
  auto* l = leader();
  if (!l || now_ < l->paused_until || std::ssize(target_.voters) != weather_.voters)
    return next_act(e.slot, 20 * ms);
  play(e.slot, *l);
}

void cluster_sim::play(std::uint32_t act, replica& leader) {
  switch (weather_.plot) {
  case plot::promotion:
    return scene_of_promotion(act, leader);
  case plot::sleeper:
    return scene_of_sleeper(act, leader);
  case plot::flood:
    return scene_of_flood(act, leader);
  case plot::stranger:
    return scene_of_stranger(act, leader);
  case plot::overlap:
    return scene_of_overlap(act, leader);
  default:
    return;
  }
}

node_id cluster_sim::other_voter(const replica& than) {
  std::vector<node_id> others;
  for (auto v : target_.voters)
    if (v != than.id)
      others.push_back(v);
  return others[dice_.below(others.size())];
}

/// The leader appends the learner's promotion, which reaches nobody. False: it refused, and the scene starts again later.
bool cluster_sim::promote_unheard(replica& leader) {
  actor_ = *target_.learners.begin();
  promoted_ = target_;
  promoted_.learners.clear();
  promoted_.voters.insert(actor_);
  cut_[leader.id.value - 1].fill(true);
  give(leader, raft::reconfigure{0, promoted_});
  if (leader.core->members() != promoted_) { // the learner has not caught up
    give(leader, raft::reconfigure{0, target_});
    cut_ = {};
    next_act(0, 50 * ms);
    return false;
  }
  awaits_leader_ = true;
  return true;
}

/// Nobody hears the leader promote the learner before it dies. The first entry of the next leader reaches the learner alone, and
/// then that one's disk is lost, or the whole node. The learner's log is the newest; the first leader needs its vote.
void cluster_sim::scene_of_promotion(std::uint32_t act, replica& leader) {
  auto me = leader.id.value - 1;
  switch (act) {
  case 0:
    if (promote_unheard(leader))
      schedule(now_ + 2 * weather_.disk_max + 1 * ms, kind::harass, me, leader.life, 1);
    return;
  case 1:
    for (std::size_t i = 0; i < nodes_.size(); ++i)
      cut_[me][i] = i + 1 != actor_.value;
    return next_act(2, 3 * weather_.latency_max + 2 * weather_.disk_max + 10 * ms);
  default:
    ++counts_.scenes;
    target_ = promoted_;
    if (dice_.coin())
      return lose_disk(leader, -1);
    leader.away = true;
    crash(leader, -1);
    leader.gone = true;
  }
}

/// Nobody hears the leader of four voters add a fifth. Its successor reaches one follower only, and is asked to remove a voter. If it
/// did so before committing an entry, it would have two of three votes, and the first leader three of five.
void cluster_sim::scene_of_overlap(std::uint32_t act, replica& leader) {
  if (act == 0) {
    if (promote_unheard(leader))
      actor_ = leader.id;
    return;
  }
  ++counts_.scenes;
  target_.voters.erase(actor_);
  target_.learners.insert(actor_);
  auto follower = other_voter(leader);
  auto is_with_leader = [&](const replica& r) { return r.id == leader.id || r.id == follower; };
  for (const auto& from : nodes_)
    for (const auto& to : nodes_)
      cut_[from.id.value - 1][to.id.value - 1] = is_with_leader(from) != is_with_leader(to);
  schedule(now_ + 2 * second, kind::unsplit);
}

/// A paused leader finds in its inbox what a node said before it lost its disk, and is asked to go on with that node alone.
void cluster_sim::scene_of_sleeper(std::uint32_t act, replica& leader) {
  if (act == 0) {
    actor_ = other_voter(leader);
    auto sleeps = dice_.between(700 * ms, 2 * second);
    pause(leader, now_ + sleeps);
    schedule(now_ + dice_.between(1 * ms, 60 * ms), kind::scene_loss, actor_.value - 1, 0,
             static_cast<std::uint32_t>(sleeps + dice_.between(50 * ms, 500 * ms)));
    return next_act(1, sleeps + 1);
  }
  if (leader.id == actor_)
    return;
  ++counts_.scenes;
  target_.voters = {leader.id, actor_};
  administer();
}

/// Who refills its log is told how far it has to come while its leader has much in its log that no disk will keep.
void cluster_sim::scene_of_flood(std::uint32_t act, replica& leader) {
  if (act == 0) {
    actor_ = other_voter(leader);
    lose_disk(node(actor_), 20 * ms);
    for (auto& r : nodes_)
      if (r.id != actor_)
        r.disk.hangs_until = now_ + 2 * second;
    for (int i = 0; i < 900; ++i)
      client();
    return next_act(1, dice_.between(150 * ms, 600 * ms));
  }
  ++counts_.scenes;
  for (auto& r : nodes_) {
    r.disk.hangs_until = 0;
    if (r.id != actor_ && r.core)
      crash(r, dice_.between(10 * ms, 200 * ms), true);
  }
}

/// A new learner has a part of the log, not yet the entry that made it one, and hears nothing for a moment. Then comes the word of
/// before: the partition does without it.
void cluster_sim::scene_of_stranger(std::uint32_t act, replica& leader) {
  switch (act) {
  case 0: {
    auto known = leader.core->status();
    if (known.members_index > known.commit_index)
      return next_act(0, 20 * ms);
    outdated_ = {known.members_term, known.members_index};
    auto& stranger = new_node({});
    boot(stranger);
    actor_ = stranger.id;
    target_.learners.insert(actor_);
    administer();
    return next_act(1, spread(dice_, 1 * ms, 500 * ms));
  }
  case 1:
    for (auto& links : cut_)
      links[actor_.value - 1] = true;
    return next_act(2, dice_.between(310 * ms, 900 * ms));
  default: {
    ++counts_.scenes;
    auto& stranger = node(actor_);
    if (stranger.core)
      give(stranger, outdated_);
    cut_ = {};
  }
  }
}

/// A voter dies for good while replicas go by different configurations. The cluster is to go on without it.
void cluster_sim::lose_dancer() {
  auto& voters = safety_.members().voters;
  if (voters.size() < 3)
    return;
  auto& r = node(*std::next(voters.begin(), static_cast<std::ptrdiff_t>(dice_.below(voters.size()))));
  if (r.core)
    crash(r, -1);
  r.away = r.gone = true;
  target_.voters.erase(r.id);
  target_.learners.erase(r.id);
}

} // namespace sluice::sim
