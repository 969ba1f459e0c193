#include "cluster/partition/moves.hpp"

#include "base/core/hash/hash.hpp"
#include "base/core/time/earliest.hpp"
#include "base/core/time/wall_correction.hpp"
#include "cluster/partition/wire.hpp"

#include <algorithm>
#include <functional>
#include <utility>

namespace sluice::partition {

namespace {

constexpr milliseconds ask_again{100}; // delay before a part that was not available is asked for again

/// A move can be called off until the other partition is told of it.
bool may_cancel(const slot_state& s) {
  return s.where == slot_state::stage::leaving && !s.awaits.empty();
}

std::string step_of(slot_number slot, const std::function<void(proto::PartitionStep&)>& fill) {
  proto::PartitionStep step;
  step.set_slot(slot.value);
  fill(step);
  return step.SerializeAsString();
}

auto events_in(slot_number slot) {
  return [slot](event_number event) { return slot_of(event) == slot; };
}

} // namespace

// ---- asked for ---------------------------------------------------------------------------------------------------

slot_prospect moves::prospect(slot_number slot, partition_id to) const {
  using kind = slot_prospect::kind;
  using stage = slot_state::stage;
  if (!leader_.leads())
    return {
        kind::not_now, {}, "another node leads partition " + std::to_string(config_.partition.value) + "; try again"};
  const auto* s = state_.slots.find(slot);
  if (s != nullptr && s->where == stage::left)
    return {kind::elsewhere, s->peer, {}};
  if (s != nullptr &&
      (s->where == stage::leaving ? s->peer == to : s->where == stage::arriving && to == config_.partition))
    return {kind::under_way, {}, {}};
  if (s != nullptr && to == config_.partition && may_cancel(*s))
    return {kind::possible, {}, {}};
  if (s != nullptr && s->where != stage::here)
    return {kind::impossible, {}, "it is already moving to another partition"};
  if (state_.events_of(slot).empty())
    return {kind::impossible, {}, "partition " + std::to_string(config_.partition.value) + " does not have it"};
  if (to != config_.partition && state_.has_suspended_event(slot))
    return {kind::impossible, {}, "it is suspended after a fault; release it first"};
  return {to == config_.partition ? kind::done : kind::possible, {}, {}};
}

void moves::begin(slot_number slot, partition_id to) {
  if (prospect(slot, to).is != slot_prospect::kind::possible)
    return;
  leader_.propose_step(step_of(slot, [&](auto& step) {
    if (to == config_.partition)
      step.mutable_stays()->set_fenced(state_.slots.find(slot)->fenced);
    else
      step.mutable_leaves()->set_to(to.value);
  }));
}

// ---- pulled by the leader of where it goes -------------------------------------------------------------------------

void moves::pull(const reading& now, outputs& out) {
  std::erase_if(pulling_, [this](const auto& p) {
    const auto* s = state_.slots.find(p.first);
    return !leader_.leads() || s == nullptr || s->where != slot_state::stage::arriving ||
           s->position != p.second.position;
  });
  if (!leader_.leads())
    return;
  for (const auto& [slot, s] : state_.slots.all()) {
    if (s.where != slot_state::stage::arriving)
      continue;
    auto [p, fresh] = pulling_.try_emplace(slot, pulling{s.position, now.host, false});
    if (!fresh && (p->second.proposed || p->second.asked + config_.resend > now.host))
      continue;
    p->second.asked = now.host;
    out.pulls.push_back({slot, s.peer, s.fenced, s.position});
  }
}

void moves::pulled(const reading& now, slot_pulled in) {
  auto p = pulling_.find(in.slot);
  if (p == pulling_.end() || p->second.position != in.position || p->second.proposed ||
      state_.slots.find(in.slot)->fenced != in.fenced)
    return; // late, or requested by an earlier leader of this partition
  if (in.step.empty()) {
    p->second.asked = now.host - config_.resend + ask_again;
    return;
  }
  p->second.proposed = true;
  leader_.propose_step(std::move(in.step));
}

std::optional<host_time> moves::next_pull() const {
  std::optional<host_time> next;
  for (const auto& [slot, p] : pulling_)
    if (!p.proposed)
      keep_earliest(next, p.asked + config_.resend);
  return next;
}

// ---- executed by every replica -------------------------------------------------------------------------------------

std::string moves::execute(std::string_view body, log_index index, outputs& out) {
  auto unknown = "a step in log entry " + std::to_string(index);
  proto::PartitionStep step;
  if (!step.ParseFromArray(body.data(), static_cast<int>(body.size())))
    return unknown + " was written by another version and cannot be skipped: start the version that wrote it";
  state_.state_hash = hash_of(body, state_.state_hash);
  slot_number slot{static_cast<std::uint16_t>(step.slot())};
  auto* s = state_.slots.find(slot);
  switch (step.body_case()) {
  case proto::PartitionStep::kLeaves:
    leave(slot, {step.leaves().to()}, index, out);
    return {};
  case proto::PartitionStep::kArrives:
    arrive(slot, step.arrives(), out);
    return {};
  case proto::PartitionStep::kPart:
    adopt(slot, step.part(), index, out);
    return {};
  case proto::PartitionStep::kTaken:
    finish(slot, step.taken().fenced(), out);
    return {};
  case proto::PartitionStep::kStays:
    if (s != nullptr && s->fenced == step.stays().fenced() && may_cancel(*s))
      cancel(slot, *s, out);
    return {};
  case proto::PartitionStep::kClaimed:
    accept_claim(slot, step.claimed(), index, out);
    return {};
  case proto::PartitionStep::kFoundedAnew:
    found_anew(step.founded_anew(), index, out);
    return {};
  case proto::PartitionStep::kErasure: // the core has executed these
  case proto::PartitionStep::kRelease:
    return {};
  case proto::PartitionStep::BODY_NOT_SET:
    break;
  }
  return unknown + " was written by a newer version and cannot be skipped: start that version";
}

void moves::leave(slot_number slot, partition_id to, log_index index, outputs& out) {
  auto events = state_.events_of(slot);
  if (events.empty() || !state_.slots.is_here(*events.begin()) || to == config_.partition)
    return; // proposed twice
  if (state_.has_suspended_event(slot))
    return;
  auto event = *events.begin();
  auto fenced_at = state_.slots.time_of(event, state_.last);
  auto& s = state_.slots.at(slot);
  s.where = slot_state::stage::leaving;
  s.peer = to;
  s.fenced = index;
  s.fenced_at = fenced_at;
  checkpoints_.force(); // the other partition reads the pieces from this checkpoint
  for (const auto& [receiver, lane] : state_.sent.lanes())
    if (!lane.items.empty())
      s.awaits[receiver] = lane.last;
  out.left.insert(out.left.end(), events.begin(), events.end());
  if (s.awaits.empty())
    announce(slot, s);
}

void moves::announce() {
  for (auto& [slot, s] : state_.slots.all()) {
    if (s.awaits.empty())
      continue;
    std::erase_if(s.awaits,
                  [this](const auto& awaited) { return state_.sent.has_arrived(awaited.first, awaited.second); });
    if (s.awaits.empty())
      announce(slot, s);
  }
}

void moves::announce(slot_number slot, const slot_state& s) {
  state_.sent.add(s.peer, {},
                  step_of(slot,
                          [&](auto& step) {
                            step.mutable_arrives()->set_from(config_.partition.value);
                            step.mutable_arrives()->set_fenced(s.fenced);
                            step.mutable_arrives()->set_moves(s.moves + 1);
                          }),
                  true);
}

/// Keeps a slot that was leaving. For its groups no time has passed meanwhile.
void moves::cancel(slot_number slot, slot_state& s, outputs& out) {
  auto shift = s.fenced_at.log - state_.last.log;
  for (auto event : state_.events_of(slot)) {
    state_.deadlines.delay_group(event, s.time_shift - shift);
    std::erase(out.left, event); // a replayed log may leave and stay within one `outputs`
  }
  s.time_shift = shift;
  if (state_.last.level >= wall_correction_level) // it gets no pulses while it leaves, so it may have missed a fall
    s.wall_floor = s.fenced_at.wall;
  s.where = slot_state::stage::here;
  s.peer = {};
  s.fenced = 0;
  s.fenced_at = {};
  s.awaits.clear();
  if (s.stays.empty())
    s.assigned = config_.partition;
  out.homes.push_back({slot, config_.partition, config_.partition});
  leader_.resume_effects(events_in(slot), out);
  publisher_.begin();
}

milliseconds moves::discount_time(event_number event, milliseconds time) {
  if (!event || state_.events_of(slot_of(event)) != std::set{event})
    return {};
  auto& s = state_.slots.at(slot_of(event));
  s.time_shift -= time;
  if (s.stays.empty())
    s.assigned = config_.partition;
  return time;
}

void moves::arrive(slot_number slot, const proto::SlotArrives& step, outputs& out) {
  // Ignore a slot that is here or on its way already: its announcement is a repeat from before the cluster was founded
  // again, or the peer is faulty.
  const auto* known = state_.slots.find(slot);
  // 0: from a version that did not count moves
  auto count = step.moves() != 0 ? step.moves() : known != nullptr ? known->moves + 1 : 1;
  if (known != nullptr && (known->where != slot_state::stage::left || known->moves >= count))
    return;
  if (!state_.events_of(slot).empty())
    return;
  auto& s = state_.slots.at(slot);
  s = {};
  s.where = slot_state::stage::arriving;
  s.peer = {step.from()};
  s.fenced = step.fenced();
  s.moves = count;
  if (checkpoints_.awaits_cleaning())
    checkpoints_.force();
  out.homes.push_back({slot, config_.partition, config_.partition});
}

void moves::adopt(slot_number slot, const proto::SlotPart& part, log_index index, outputs& out) {
  auto* s = state_.slots.find(slot);
  if (s == nullptr || s->where != slot_state::stage::arriving || s->position != part.position() ||
      s->fenced != part.fenced())
    return; // two leaders proposed the same part, or it belongs to an earlier move
  for (const auto& piece : part.pieces()) {
    auto of = decode(piece.entity());
    s->events.insert(of.event);
    entities_.adopt(of, piece.number(), piece.bytes());
  }
  s->luggage.MergeFrom(part.luggage());
  s->position = part.next();
  if (part.next().empty())
    open(slot, index, out);
}

void moves::open(slot_number slot, log_index index, outputs& out) {
  auto& s = state_.slots.at(slot);
  auto from = s.peer;
  auto fenced = s.fenced;
  auto count = s.moves;
  auto [notes, luggage] = std::pair{std::move(s.notes), std::move(s.luggage)};
  out.opened.push_back({slot, from, s.fenced});
  s = {};
  s.moves = count;
  s.since = index;
  s.time_shift = log_time_from_ms(luggage.log_time_ms()) - state_.last.log;
  s.index_shift = luggage.index() >= index ? luggage.index() + 1 - index : 0;
  s.wall_floor = wall_time_from_ms(luggage.wall_time_ms());
  // Its machines already behave as this level says.
  state_.last.level = std::max(state_.last.level, luggage.feature_level());
  for (const auto& stay : luggage.stays())
    s.stays.push_back(decode(stay));
  for (const auto& d : luggage.deadlines())
    state_.deadlines.set(decode(d.entity()), log_time_from_ms(d.at_ms()) - s.time_shift);
  for (const auto& e : luggage.open_effects())
    state_.open_effects.emplace(std::make_pair(decode(e.entity()), e.key()), e.body());
  leader_.resume_effects(events_in(slot), out);
  for (const auto& of : luggage.roster())
    state_.roster.insert(decode(of));
  for (auto event : luggage.ended_groups())
    state_.ended_groups.insert({event});
  s.assigned = luggage.roster().empty() ? config_.partition : config_.assigned({luggage.roster(0).event()});
  out.homes.push_back({slot, s.assigned, config_.partition});
  state_.sent.add(from, {}, step_of(slot, [fenced](auto& step) { step.mutable_taken()->set_fenced(fenced); }), true);
  for (auto& n : notes)
    state_.sent.add(config_.partition, n.to, std::move(n.body));
  publisher_.begin();
}

void moves::finish(slot_number slot, log_index fenced, outputs& out) {
  auto* s = state_.slots.find(slot);
  if (s == nullptr || s->where != slot_state::stage::leaving || s->fenced != fenced)
    return; // a repeat, or about an earlier move
  mark_left(slot, s->peer, s->moves + 1, out);
}

void moves::mark_left(slot_number slot, partition_id to, std::uint32_t count, outputs& out) {
  for (auto event : state_.events_of(slot))
    forget(event, out);
  auto& s = state_.slots.at(slot);
  s = {};
  s.where = slot_state::stage::left;
  s.peer = to;
  s.moves = count;
  out.homes.push_back({slot, config_.partition, to});
}

void moves::turn_away(const logged_command& c, outputs& out) {
  if (!c.note) {
    if (leader_.leads() && c.from.node)
      out.refusals.push_back({c.from, errc::not_leader, state_.slots.home_of(c.to.event)});
    return;
  }
  auto* s = state_.slots.find(slot_of(c.to.event));
  if (s != nullptr && s->where == slot_state::stage::arriving) {
    s->notes.push_back({c.to, std::string{c.body}});
    return;
  }
  state_.sent.add(s != nullptr ? s->peer : config_.assigned(c.to.event), c.to, std::string{c.body});
}

void moves::forget(event_number event, outputs& out) {
  entities_.forget(event, out);
  state_.forget(event);
  publisher_.forget(event);
  checkpoints_.forget(event);
  out.forgotten.push_back(event);
}

} // namespace sluice::partition
