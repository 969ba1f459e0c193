// Dispatch of inputs, and consensus. Execution is in execute.cpp.
#include "cluster/partition/core.hpp"

#include "base/core/time/earliest.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace sluice::partition {

core::core(config settings)
    : config_{std::move(settings)}, raft_{config_.consensus}, state_{config_.partition, config_.assigned},
      entities_{config_.entities}, checkpoints_{config_, state_, entities_}, leader_{config_, state_},
      publisher_{state_, entities_}, moves_{config_, state_, entities_, checkpoints_, leader_, publisher_},
      courier_{config_.notes_under_way_max}, hashes_{config_.compare_entries} {}

void core::handle(const reading& now, input in, outputs& out) {
  if (failed_) {
    if (auto* asked = std::get_if<propose>(&in))
      on(now, std::move(*asked), out); // refuses, since it no longer leads
    else if (auto* questions = std::get_if<ask_all>(&in))
      on(now, std::move(*questions), out);
    return;
  }
  bool was_behind = !raft_.is_caught_up();
  std::visit([&](auto& body) { on(now, std::move(body), out); }, in);
  if (!failed_ && was_behind && hashes_.disputed()) // the verdict may have waited for this input
    compare_hashes(out);
  if (failed_)
    return;
  // Some entities have not answered yet, so there is nothing new to do.
  if (std::holds_alternative<delivered>(in) && !step_.step_complete())
    return;
  if (leader_.leads())
    leader_.line_up_pulses(now);
  propose_waiting(now, out);
  run(now, out);
  act_on_stall(now, out);
  checkpoints_.collect(out);
  moves_.pull(now, out);
  send_notes(out);
  set_timer(now, out);
}

partition::status core::status() const {
  partition::status s;
  s.consensus = raft_.status();
  if (failed_)
    s.consensus.leader = {}; // this replica no longer follows anyone
  s.applied = state_.applied;
  s.checkpoint_index = checkpoints_.in_force().index;
  s.checkpoint_term = checkpoints_.in_force().term;
  s.checkpoint = checkpoints_.in_force().number;
  s.leading = leader_.leads();
  s.waiting_commands = leader_.waiting();
  s.active_entities = entities_.active();
  s.active_sessions = entities_.active_sessions();
  s.open_effects = state_.open_effects.size();
  s.outbox = state_.sent.size();
  s.state_hash = state_.state_hash;
  s.time = state_.last;
  s.entries_total = entries_total_;
  s.commands_total = commands_total_;
  s.refused_total = leader_.refused_total();
  s.checkpointing = checkpoints_.is_taking() && !failed_;
  s.fetching = checkpoints_.is_fetching();
  s.owes_trim = checkpoints_.owes_trim();
  s.erasure_token = erasure_token_;
  s.halted = failed_;
  s.founding = state_.founding;
  s.last_event = state_.last_event();
  for (const auto& [slot, moved] : state_.slots.all())
    s.moving_slots += is_under_way(moved.where) ? 1 : 0;
  if (stall_) {
    s.stalled = stall_->own();
    // A Raft leader that is stalled too serves nothing.
    const auto& last = committed_.back();
    bool is_served = stall_->has_given_up() || (committed_.size() > 1 && last.payload && last.term == raft_.term());
    if (raft_.is_leader() || !is_served)
      s.consensus.leader = {};
  }
  for (const auto& [unit, suspended] : state_.suspensions)
    s.suspensions.push_back(suspended.fault);
  return s;
}

bool core::has_sent(partition_id to, std::uint64_t sequence) const {
  auto lane = state_.sent.lanes().find(to);
  return sequence <= (lane != state_.sent.lanes().end() ? lane->second.last : numbers_of(state_.founding));
}

// ---- inputs ----------------------------------------------------------------------------------------------------------

void core::on(const reading& now, start in, outputs& out) {
  if (!in.record.empty() && !state_.decode(in.record))
    return fail(
        "the partition record of the checkpoint cannot be read. Move this node's data folder aside and replace the "
        "node: sluicectl cluster replace NAME. If it is the only node, restore a backup",
        out);
  faults_ = std::move(in.faults);
  checkpointed_ = now.host;
  checkpoints_.start(in.checkpoint, in.attempts, in.consensus.log);
  leader_.start_at(state_.applied);
  out.homes = state_.slots.homes();
  consult(now, std::move(in.consensus), out);
}

void core::on(const reading& now, tick, outputs& out) {
  if (raft_timer_ && *raft_timer_ <= now.host)
    raft_timer_.reset(); // it has fired; consensus sets another if it needs one
  consult(now, raft::tick{}, out);
  if (leader_.leads() && courier_.began() + config_.resend <= now.host)
    courier_.start_over(now.host);
}

void core::on(const reading& now, received in, outputs& out) {
  auto& process = incarnations_[in.what.from];
  if (in.what.incarnation > process) {
    process = in.what.incarnation;
    hashes_.forget(in.what.from);
    if (stall_)
      stall_->forget(in.what.from);
    compare_hashes(out); // forgetting the old process's hashes may end a dispute
    if (failed_)
      return;
  }
  consult(now, std::move(in.what), out);
}

void core::on(const reading& now, propose in, outputs& out) {
  for (auto& p : in.proposals) {
    bool is_for_entity = !p.note && !p.ack && !p.is_step;
    if (!leader_.leads())
      leader_.refuse(p, errc::not_leader, out);
    else if (is_for_entity && !state_.slots.is_here(p.to.event)) // clients repeat it until the slot has arrived
      leader_.refuse(p, errc::not_leader, out, state_.slots.home_of(p.to.event));
    else if (p.fence && !leader_.is_first_attempt(*p.fence))
      leader_.refuse(p, errc::not_leader, out);
    else if (is_for_entity && state_.is_suspended(p.to, state_.applied + 1))
      leader_.refuse(p, errc::event_suspended, out);
    else if (p.bytes() > config_.command_bytes_max)
      leader_.refuse(p, errc::body_too_large, out);
    else if (leader_.is_full())
      leader_.refuse(p, errc::overloaded, out); // early and cheap, rather than late and queued
    else
      leader_.line_up(std::move(p));
  }
  leader_.note_arrival(now.host);
}

void core::on(const reading& now, ask_all in, outputs& out) {
  if (!leader_.leads()) {
    for (const auto& q : in.queries)
      out.refusals.push_back({q.from, errc::not_leader});
    return;
  }
  auto id = next_read_id_++;
  reads_.emplace(id, std::move(in.queries));
  consult(now, raft::read{id}, out);
}

void core::on(const reading& now, written in, outputs& out) {
  leader_.wrote(in.took);
  consult(now, raft::written{in.write_id}, out);
}

void core::on(const reading&, delivered in, outputs& out) {
  if (!step_.accept(std::move(in)))
    fail("an entity answered a delivery that was not open", out);
}

void core::on(const reading& now, saved in, outputs& out) {
  bool passivated = in.passivated;
  entities_.accept(std::move(in), out);
  if (passivated)
    deliver(now, std::exchange(parked_, {}), out);
}

void core::on(const reading& now, checkpoint_flushed in, outputs& out) {
  auto taken = checkpoints_.flushed(in.checkpoint);
  if (!taken)
    return;
  auto before = out.writes.size();
  consult(now, *taken, out);
  if (failed_)
    return;
  if (out.writes.size() == before)
    out.writes.emplace_back();
  out.writes[before].commit = checkpoints_.commit(taken->keep_from);
}

void core::on(const reading&, checkpoint_committed in, outputs& out) {
  checkpoints_.committed(in.checkpoint, out);
}

void core::on(const reading&, checkpoint_now, outputs&) {
  checkpoints_.force();
}

void core::on(const reading& now, peer_down in, outputs& out) {
  consult(now, raft::peer_down{in.node}, out);
}

void core::on(const reading& now, loaded in, outputs& out) {
  consult(now, std::move(in.what), out);
}

void core::on(const reading& now, reconfigure in, outputs& out) {
  if (raft_.is_leader())
    consult(now, raft::reconfigure{0, std::move(in.target)}, out);
}

void core::on(const reading& now, transfer in, outputs& out) {
  if (raft_.is_leader())
    consult(now, raft::transfer{0, in.to}, out);
}

void core::on(const reading&, shrink, outputs&) {
  shrink_due_ = true;
}

void core::on(const reading&, publish_everything, outputs&) {
  publisher_.begin();
}

void core::on(const reading&, const published& in, outputs&) {
  publisher_.done(in.of);
}

void core::on(const reading&, move_slot in, outputs&) {
  moves_.begin(in.slot, in.to);
}

void core::on(const reading& now, slot_pulled in, outputs&) {
  moves_.pulled(now, std::move(in));
}

// ---- consensus -------------------------------------------------------------------------------------------------------

void core::consult(const reading& now, raft::input in, outputs& out) {
  raft_out_.clear();
  raft_.handle(now.host, std::move(in), raft_out_);
  auto& r = raft_out_;
  if (r.fatal)
    return fail("consensus: " + *r.fatal, out);
  for (auto& w : r.writes) {
    checkpoints_.count(w);
    out.writes.push_back({std::move(w), std::nullopt, std::nullopt});
  }
  const auto& own = checkpoints_.in_force();
  for (auto& s : r.sends) {
    // Consensus knows a fetched checkpoint by its number at the source: offer it by its number in this store.
    if (auto* offer = std::get_if<raft::snapshot_offer>(&s.body); offer && offer->snapshot.index == own.index)
      offer->snapshot.manifest = manifest_of(own.number);
    if (std::holds_alternative<raft::snapshot_offer>(s.body) && hashes_.disputed())
      continue; // it may be wrong, and its receiver would vote for that state; offered again with the next heartbeat
    out.sends.push_back(std::move(s));
  }
  std::move(r.loads.begin(), r.loads.end(), std::back_inserter(out.loads));
  for (const auto& f : r.fetches)
    checkpoints_.fetch(f, out);
  auto committed_to = r.committed.empty() ? 0 : r.committed.back().index;
  accept_committed(r.committed);
  leader_.committed(now.host, committed_to);
  for (const auto& role : r.roles)
    follow(role, out);
  for (const auto& ready : r.reads) {
    auto waiting = reads_.find(ready.id);
    if (waiting == reads_.end())
      continue;
    if (ready.index == 0)
      for (const auto& q : waiting->second)
        out.refusals.push_back({q.from, errc::not_leader});
    else
      ready_reads_.emplace_back(ready.index, std::move(waiting->second));
    reads_.erase(waiting);
  }
  if (r.timer)
    raft_timer_ = r.timer;
}

void core::follow(const raft::role_changed& role, outputs& out) {
  out.roles.push_back(role);
  if (role.role == raft::role::leader)
    return; // begin_leading follows when the first entry of this term is executed
  publisher_.stop();
  out.leading_ended = leader_.end(out) || out.leading_ended;
}

void core::begin_leading(const reading& now, outputs& out) {
  leader_.begin(now);
  out.leading_began = true;
  publisher_.begin();
  leader_.resume_effects([](event_number) { return true; }, out);
  courier_.start_over(now.host);
  if (config_.founding > state_.founding) {
    moves_.propose_founding();
    for (const auto& [unit, suspended] : state_.suspensions) // every event must be told of the restore
      leader_.line_up(release_of(suspended.fault));
    propose_waiting(now, out); // do not wait for another input, which may never come
  }
}

void core::propose_waiting(const reading& now, outputs& out) {
  while (!failed_ && leader_.may_propose(now.host, committed_.size()))
    propose_entry(now, leader_.next_batch(), out);
}

void core::propose_entry(const reading& now, std::vector<proposal> batch, outputs& out) {
  auto payload = std::make_shared<const std::string>(encode_entry(leader_.stamp(now), batch));
  auto id = next_propose_id_++;
  consult(now, raft::propose{id, std::move(payload)}, out);
  if (failed_)
    return;
  for (const auto& result : raft_out_.proposals) {
    if (result.id != id)
      continue;
    if (result.why != raft::refusal::none)
      return leader_.put_back(now, std::move(batch),
                              result.why == raft::refusal::overloaded ? errc::overloaded : errc::not_leader, out);
    leader_.proposed(now.host, result.index, batch.size());
  }
}

// ---- timer and failure -----------------------------------------------------------------------------------------------

void core::set_timer(const reading& now, outputs& out) {
  auto next = raft_timer_;
  keep_earliest(next, leader_.next_due(now.host));
  keep_earliest(next, moves_.next_pull());
  if (stall_)
    keep_earliest(next, stall_->next_turn());
  if (leader_.leads() && state_.sent.size() > 0)
    keep_earliest(next, courier_.began() + config_.resend);
  if ((entities_.active() > 0 || checkpoints_.has_forgotten()) && !step_.running())
    keep_earliest(next, passivated_ + std::chrono::seconds{1});
  if (checkpoints_.is_taking() && entities_.owes())
    keep_earliest(next, now.host + milliseconds{1});
  if (next)
    out.timer = std::max(*next, now.host);
}

void core::fail(std::string why, outputs& out) {
  failed_ = true;
  leader_.abandon();
  out.fatal = where() + std::move(why);
}

std::string core::where() const {
  return "node=" + std::to_string(config_.consensus.self.value) +
         " partition=" + std::to_string(config_.partition.value) + " term=" + std::to_string(raft_.term()) +
         " index=" + std::to_string(state_.applied) + ": ";
}

} // namespace sluice::partition
