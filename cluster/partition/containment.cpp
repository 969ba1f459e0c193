// Contains a fault of a state machine: stalls before the entry, agrees with the other replicas, and suspends the event.
#include "cluster/partition/core.hpp"

#include "cluster/partition/wire.hpp"

#include <algorithm>
#include <utility>

namespace sluice::partition {

// ---- before the entry ------------------------------------------------------------------------------------------------

bool core::is_decided(const entry_fault& fault) const {
  return std::ranges::any_of(decisions_, [&](const entry_fault& decided) { return decided.is_same(fault); });
}

void core::accept_committed(std::vector<raft::entry>& entries) {
  for (auto& e : entries) {
    last_committed_ = {e.index, e.term};
    if (e.payload && is_decision(*e.payload))
      if (auto entry = decode_entry(e.payload))
        decisions_.insert(decisions_.end(), entry->suspends.begin(), entry->suspends.end());
    if (!stall_ || !stall_->has_given_up())
      committed_.push_back(std::move(e));
  }
}

/// What this replica reports if it must not execute the entry.
std::optional<fault_report> core::obstacle_at(const raft::entry& e) const {
  for (const auto& r : faults_) {
    if (r.fault.index != e.index || r.attempts < fault_record::attempts_max || !e.payload || is_decided(r.fault))
      continue;
    auto entry = decode_entry(e.payload);
    if (r.is_promised && entry && std::max(entry->now.level, state_.last.level) >= suspension_level)
      return fault_report{r.fault, config_.forced_suspension == e.index ? fault_stage::forced : fault_stage::promised};
    if (r.build == config_.build)
      return fault_report{r.fault, fault_stage::stalled};
  }
  return std::nullopt;
}

bool core::may_begin_entry(const reading& now) {
  if (stall_ && (stall_->has_given_up() || !is_decided(stall_->own().fault)))
    return false;
  stall_.reset();
  auto& next = committed_.front();
  if (auto obstacle = obstacle_at(next)) {
    stall_.emplace(config_.consensus.self, *obstacle, now.host);
    return false;
  }
  for (const auto& decided : decisions_)
    if (decided.index == next.index && next.payload)
      next.payload = std::make_shared<const std::string>(*next.payload + encode_decision({decided}));
  return true;
}

void core::act_on_stall(const reading& now, outputs& out) {
  if (!stall_ || failed_ || !stall_->take_turn(now.host))
    return;
  // Released versions send no reports, but only a leader that has executed the entry can log this many after it.
  constexpr std::size_t backlog_max = 20'000;
  if (!stall_->has_given_up() &&
      (stall_->is_completed_elsewhere(last_committed_.index) || committed_.size() > backlog_max)) {
    stall_->give_up();
    committed_.resize(1);
    for (auto& r : faults_)
      r.is_promised = r.is_promised && !r.fault.is_same(stall_->own().fault);
    out.faults = faults_;
  }
  out.reports.push_back(stall_->own());
  if (stall_->can_be_replaced(raft_.members().voters)) {
    out.untrue = true;
    return fail("the next log entry fails only on this node. Restart it to copy the data from the others, and check "
                "its version, memory and disk",
                out);
  }
  if (raft_.is_leader() && last_committed_.term == raft_.term()) // so it knows all earlier leaders' decisions
    decide_on_stall(now, out);
}

void core::decide_on_stall(const reading& now, outputs& out) {
  if (stall_->decided_in == raft_.term())
    return;
  auto voters = raft_.members_at(state_.applied).voters; // one that has left since may have acknowledged the entry
  voters.insert(raft_.members().voters.begin(), raft_.members().voters.end());
  auto faults = stall_->decision(voters, now.host);
  // A report about a fault that is decided is out of date, and its sender is free to execute the entry.
  if (faults.empty() || std::ranges::any_of(faults, [this](const entry_fault& f) { return is_decided(f); })) {
    if (auto successor = stall_->take_successor(raft_.members().voters, now.host))
      consult(now, raft::transfer{0, *successor}, out);
    return;
  }
  auto id = next_propose_id_++;
  consult(now, raft::propose{id, std::make_shared<const std::string>(encode_decision(faults))}, out);
  for (const auto& result : raft_out_.proposals)
    if (result.id == id && result.why == raft::refusal::none)
      stall_->decided_in = result.term;
}

void core::on(const reading&, const fault_reported& in, outputs& out) {
  auto index = in.report.fault.index;
  if (stall_)
    stall_->hear(in.from, in.report);
  if (in.report.stage >= fault_stage::completed || state_.applied < index)
    return;
  // The sender will find the decision in the log. After a restart, this replica's commit index may not cover it yet.
  if (auto s = state_.suspensions.find(in.report.fault.unit);
      s != state_.suspensions.end() && s->second.fault.index == index)
    return;
  auto consensus = raft_.status();
  bool is_dropped = consensus.first_index > index;
  if (!is_dropped && !checkpoints_.owes_trim()) {
    // A checkpoint is due only after a new entry.
    if (state_.applied > checkpoints_.in_force().index)
      checkpoints_.trim_through(state_.applied);
    else if (leader_.leads() && leader_.waiting() == 0)
      leader_.propose_step({});
  }
  out.reports.push_back({{index},
                         is_dropped && !consensus.rejoining ? fault_stage::checkpointed : fault_stage::completed,
                         consensus.commit_index});
}

// ---- in the log ------------------------------------------------------------------------------------------------------

void core::suspend(const entry_fault& fault) {
  state_.suspensions.try_emplace(fault.unit, suspension{fault, state_.last.log}).first->second.fault = fault;
  checkpoints_.trim_through(fault.index); // so that nobody reads the entry without the decision
}

/// The decision's own entry changes nothing, since the faulty entry was executed with it.
void core::confirm_decision(const std::vector<entry_fault>& decided, outputs& out) {
  for (const auto& fault : decided) {
    std::erase_if(decisions_, [&](const entry_fault& f) { return f.is_same(fault); });
    if (auto s = state_.suspensions.find(fault.unit);
        s != state_.suspensions.end() && s->second.fault.index >= fault.index)
      continue;
    out.untrue = raft_.members().voters.size() > 1; // the only copy is never deleted
    return fail("this replica has executed commands in entry " + std::to_string(fault.index) +
                    " that the others have omitted. Restart this node to copy the data from them",
                out);
  }
}

void core::omit(const logged_command& c, outputs& out) {
  constexpr std::size_t notes_max = 4'096;
  if (leader_.leads() && c.from.node)
    out.refusals.push_back({c.from, errc::event_suspended});
  // The catalogue goes on, so a note would arrive after newer ones.
  auto s = state_.suspensions.find(unit_of(c.to));
  if (c.note && c.to.kind != entity_kind::catalogue && s != state_.suspensions.end() &&
      s->second.notes.size() < notes_max)
    s->second.notes.push_back({c.to, std::string{c.body}});
}

void core::execute_releases(outputs& out) {
  for (auto body : steps_) {
    proto::PartitionStep step;
    if (state_.suspensions.empty() || !step.ParseFromArray(body.data(), static_cast<int>(body.size())) ||
        !step.has_release())
      continue;
    auto fault = decode(step.release());
    auto s = state_.suspensions.find(fault.unit);
    if (s == state_.suspensions.end() || !s->second.fault.is_same(fault))
      continue; // a repeat
    for (auto& note : s->second.notes)
      state_.sent.add(config_.partition, note.to, std::move(note.body));
    auto delay = moves_.discount_time(fault.unit.event, state_.last.log - s->second.since);
    state_.suspensions.erase(s);
    state_.deadlines.delay_group(fault.unit.event, delay); // also repeats the pulses that were omitted
    if (delay > milliseconds{0})                           // its schedule follows the wall clock, which has run on
      state_.deadlines.set_at_latest(fault.unit, state_.last.log);
    leader_.resume_effects([&fault](event_number event) { return event == fault.unit.event; }, out);
  }
}

} // namespace sluice::partition
