#include "cluster/partition/state.hpp"

#include "base/core/time/wall_correction.hpp"
#include "cluster/partition/wire.hpp"

#include <algorithm>

namespace sluice::partition {

namespace {

bool has_schedule(const entity_ref& entity) {
  return entity.kind == entity_kind::event || entity.kind == entity_kind::consumers;
}

} // namespace

void state::advance(log_index index, const entry_time& now) {
  // As deadlines, pulses survive a failover and a move. They are spread out, since each entity may have to be loaded.
  constexpr std::int64_t per_millisecond = 2;
  std::int64_t count = 0;
  auto wake = [&](const entity_ref& of) {
    deadlines.set_at_latest(of, now.log + milliseconds{count++ / per_millisecond});
  };
  bool fell = now.level >= wall_correction_level && now.wall < last.wall;
  if (now.level >= wall_correction_level && is_far_ahead(now.wall, last.wall + (now.log - last.log)))
    for (const auto& [of, at] : deadlines.all()) // wall time leapt, so schedules are nearer than these deadlines say
      if (of.kind == entity_kind::event && slots.is_here(of.event))
        wake(of);
  last = now;
  if (fell)
    wall_fell_at = index;
  auto corrected = slots.correct_floors(now);
  if (!fell && corrected.empty())
    return;
  // An event that the wrong time closed has no deadline left.
  for (const auto& of : roster)
    if (has_schedule(of) && slots.is_here(of.event) && (fell || corrected.contains(slot_of(of.event))))
      wake(of);
}

bool state::is_suspended(const entity_ref& entity, log_index index) const {
  if (suspensions.empty())
    return false;
  auto found = suspensions.find(unit_of(entity));
  return found != suspensions.end() && (entity.kind != entity_kind::catalogue || found->second.fault.index == index);
}

bool state::has_suspended_event(slot_number slot) const {
  return std::ranges::any_of(suspensions,
                             [slot](const auto& s) { return s.first.event && slot_of(s.first.event) == slot; });
}

std::set<event_number> state::events_of(slot_number slot) const {
  std::set<event_number> events;
  for (const auto& of : roster)
    if (of.event && slot_of(of.event) == slot)
      events.insert(of.event);
  return events;
}

event_number state::last_event() const {
  auto known = roster.lower_bound(entity_ref::of_event(first_rehearsal));
  auto ended = ended_groups.lower_bound(first_rehearsal);
  return std::max(known == roster.begin() ? event_number{} : std::prev(known)->event,
                  ended == ended_groups.begin() ? event_number{} : *std::prev(ended));
}

void state::forget(event_number event) {
  deadlines.erase_group(event);
  std::erase_if(open_effects, [&](const auto& e) { return e.first.first.event == event; });
  std::erase_if(roster, [&](const entity_ref& e) { return e.event == event; });
}

std::string state::encode() const {
  proto::PartitionRecord p;
  p.set_index(applied);
  p.set_term(applied_term);
  p.set_log_time_ms(to_ms(last.log));
  p.set_wall_time_ms(to_ms(last.wall));
  p.set_feature_level(last.level);
  p.set_wall_fell_at(wall_fell_at);
  p.set_state_hash(state_hash);
  for (const auto& [entity, at] : deadlines.all()) {
    auto& d = *p.add_deadlines();
    partition::encode(entity, *d.mutable_entity());
    d.set_at_ms(to_ms(at));
  }
  for (const auto& [key, body] : open_effects) {
    auto& e = *p.add_open_effects();
    partition::encode(key.first, *e.mutable_entity());
    e.set_key(key.second);
    e.set_body(body);
  }
  for (const auto& [to, lane] : sent.lanes()) {
    (*p.mutable_outbox_sequences())[to.value] = lane.last;
    for (const auto& item : lane.items) {
      auto& i = *p.add_outbox();
      i.set_sequence(item.sequence);
      partition::encode(item.to, *i.mutable_to());
      i.set_to_partition(to.value);
      i.set_body(item.body);
      i.set_is_step(item.is_step);
    }
  }
  for (const auto& [from, sequence] : received.all()) {
    auto& i = *p.add_inbox();
    i.set_partition(from.value);
    i.set_sequence(sequence);
  }
  for (const auto& entity : roster)
    partition::encode(entity, *p.add_roster());
  for (auto event : ended_groups)
    p.add_ended_groups(event.value);
  for (const auto& [unit, s] : suspensions) {
    auto& saved = *p.add_suspensions();
    partition::encode(s.fault, *saved.mutable_fault());
    saved.set_since_ms(to_ms(s.since));
    for (const auto& note : s.notes) {
      auto& item = *saved.add_waiting();
      partition::encode(note.to, *item.mutable_to());
      item.set_body(note.body);
    }
  }
  slots.save(p);
  if (founding > 1)
    p.set_founding(founding);
  return p.SerializeAsString();
}

bool state::decode(const std::string& bytes) {
  proto::PartitionRecord p;
  if (!p.ParseFromString(bytes))
    return false;
  applied = p.index();
  applied_term = p.term();
  last = {log_time_from_ms(p.log_time_ms()), wall_time_from_ms(p.wall_time_ms()), std::max(p.feature_level(), 1u)};
  wall_fell_at = p.wall_fell_at();
  state_hash = p.state_hash();
  for (const auto& d : p.deadlines())
    deadlines.set(partition::decode(d.entity()), log_time_from_ms(d.at_ms()));
  for (const auto& e : p.open_effects())
    open_effects.emplace(std::make_pair(partition::decode(e.entity()), e.key()), e.body());
  founding = std::max<std::uint32_t>(p.founding(), 1);
  sent.restore(founding);
  for (const auto& [to, sequence] : p.outbox_sequences())
    sent.restore({to}, sequence);
  for (const auto& i : p.outbox())
    sent.restore({i.to_partition()}, {i.sequence(), partition::decode(i.to()), i.body(), i.is_step()});
  for (const auto& i : p.inbox())
    received.restore({i.partition()}, i.sequence());
  for (const auto& entity : p.roster())
    roster.insert(partition::decode(entity));
  for (auto event : p.ended_groups())
    ended_groups.insert({event});
  for (const auto& saved : p.suspensions()) {
    auto& s = suspensions[partition::decode(saved.fault().unit())];
    s.fault = partition::decode(saved.fault());
    s.since = log_time_from_ms(saved.since_ms());
    for (const auto& item : saved.waiting())
      s.notes.push_back({partition::decode(item.to()), item.body()});
  }
  slots.restore(p);
  return true;
}

} // namespace sluice::partition
