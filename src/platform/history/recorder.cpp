#include "platform/history/recorder.hpp"

#include "base/core/time/wall_correction.hpp"
#include "base/core/wire/wire_format.hpp"
#include "cluster/partition/entry.hpp"
#include "cluster/partition/state.hpp"

#include <algorithm>

namespace sluice::history {

namespace {

constexpr std::size_t write_bytes = 1024 * 1024;
constexpr std::uint64_t stretch_bytes = 16 * 1024 * 1024;

stretch stretch_at(event_number event, partition_id partition, const partition::state& state) {
  stretch s;
  s.event = event;
  s.partition = partition;
  s.first = s.last = state.applied;
  s.from = s.until = state.slots.time_of(event, state.last).wall;
  s.level = state.last.level;
  s.is_known = state.knows(event);
  if (const auto* slot = state.slots.find(event)) {
    s.time_shift = slot->time_shift;
    s.index_shift = slot->index_shift;
    s.wall_floor = slot->wall_floor;
  }
  for (const auto& [sender, sequence] : state.received.all())
    s.senders[sender] = {sequence};
  return s;
}

bool can_follow(const stretch& before, const stretch& next) {
  return next.first + next.index_shift >= (before.overlaps(next) ? before.first + 1 : before.last) + before.index_shift;
}

bool accept(stretch& s, const partition::note_source& note) {
  auto& sequence = s.senders[note.partition].sequence;
  partition::inbox received;
  received.restore(note.partition, sequence);
  bool is_next = received.accept(note);
  sequence = received.received_from(note.partition);
  return is_next;
}

/// Whether the step may change where the event is, its clock or its feature level.
bool ends(const stretch& s, std::string_view body) {
  proto::PartitionStep step;
  return !step.ParseFromArray(body.data(), static_cast<int>(body.size())) || step.has_founded_anew() ||
         (!step.has_erasure() && !step.has_release() && step.slot() == slot_of(s.event).value) ||
         (step.has_release() && step.release().unit().event() == s.event.value) ||
         step.part().luggage().feature_level() > s.level;
}

/// Those that partition::core::is_for_nobody lets through.
std::vector<partition::proposal> commands_for(stretch& s, const partition::log_entry& entry) {
  std::vector<partition::proposal> own;
  bool was_known = s.is_known;
  for (const auto& c : entry.commands) {
    if (c.ack || (c.note && !accept(s, *c.note)))
      continue;
    if (c.is_step) {
      s.has_ended = s.has_ended || ends(s, c.body);
    } else if (c.to.event == s.event && (was_known || !c.note)) {
      s.is_known = s.is_known || c.to.kind == entity_kind::event;
      own.emplace_back().to = c.to;
      own.back().body = c.body;
    }
  }
  return own;
}

/// The event did not execute the entries since its fault. A replica reports a suspension before it has applied the logged
/// decision, and only the log has one that began and ended between two passes. Returns whether one applies.
bool end_before_suspension(stretch& s, const std::vector<partition::entry_fault>& faults) {
  bool applies = false;
  for (const auto& fault : faults)
    if (fault.unit.event == s.event && fault.index > s.first) {
      s.last = std::min(s.last, fault.index - 1);
      s.has_ended = applies = true;
    }
  return applies;
}

bool is_suspended(const recorder::replica& r, event_number event) {
  return std::ranges::any_of(r.suspensions, [&](const auto& fault) { return fault.unit.event == event; });
}

void add_entry(const std::vector<stretch*>& to, const storage::stored_entry& stored, storage::shelf::items& out) {
  bool has_payload = stored.kind == static_cast<std::uint8_t>(raft::entry_kind::commands);
  bool has_commands = has_payload && !partition::is_decision(*stored.payload);
  auto entry = (has_payload ? partition::decode_entry(stored.payload) : std::nullopt).value_or(partition::log_entry{});
  std::set<event_number> addressed;
  bool is_for_all = false;
  for (const auto& c : entry.commands) {
    addressed.insert(c.to.event);
    is_for_all = is_for_all || c.note || c.is_step;
  }
  for (auto* s : to) {
    end_before_suspension(*s, entry.suspends);
    if (s->has_ended)
      continue;
    s->last = stored.index;
    s->level = std::max(s->level, entry.now.level);
    if (!has_commands)
      continue;
    if (corrects_wall(s->level, s->wall_floor, entry.now.wall))
      s->wall_floor = {};
    entry_time now{entry.now.log + s->time_shift, std::max(entry.now.wall, s->wall_floor), s->level};
    s->has_ended = now.wall < s->until; // a replay stops at the first entry after its moment, so time must not fall
    s->until = std::max(s->until, now.wall);
    if (!is_for_all && !addressed.contains(s->event))
      continue;
    if (auto own = commands_for(*s, entry); !own.empty()) {
      out.emplace_back(storage::with_number(s->entries(), s->last + s->index_shift), partition::encode_entry(now, own));
      s->command_bytes += out.back().second.size();
    }
  }
}

/// A stretch expires by the start of the next one. A start in the future says nothing about its age.
bool is_first_expired(const std::deque<stretch>& all, wall_time now) {
  auto next = std::find_if(all.begin() + 1, all.end(), [now](const stretch& s) { return !is_far_ahead(s.from, now); });
  return next != all.end() && next->from < now - all.back().kept;
}

} // namespace

recorder::recorder(storage::log_store& store, storage::shelf& shelf, std::function<partition_id(event_number)> assigned)
    : store_{store}, shelf_{shelf}, assigned_{std::move(assigned)} {
  shelf_.scan({static_cast<char>(storage::shelf_part::stretches)}, {}, [this](auto, std::string_view bytes) {
    if (stretch s; wire::read(bytes, s))
      stretches_[s.event].push_back(s);
    return true;
  });
}

std::set<partition_id> recorder::pass(const std::map<event_number, wish>& wishes,
                                      const std::map<partition_id, replica>& replicas, wall_time now) {
  for (auto& [event, all] : stretches_)
    if (auto& s = all.back(); !s.has_ended && replicas.contains(s.partition) &&
                              end_before_suspension(s, replicas.at(s.partition).suspensions))
      shelf_.put({{s.key(), wire::write(s)}});
  copy_logs(wishes, replicas);
  std::map<partition_id, std::map<event_number, milliseconds>> due;
  for (const auto& [event, w] : wishes)
    if (replicas.contains(w.partition) && !is_suspended(replicas.at(w.partition), event) &&
        needs_stretch(event, w, now))
      due[w.partition][event] = w.kept;
  std::set<partition_id> too_old;
  for (const auto& [partition, events] : due)
    if (!begin(partition, replicas.at(partition), events))
      too_old.insert(partition);
  copy_logs(wishes, replicas);
  expire(wishes, replicas, now);
  return too_old;
}

bool recorder::needs_stretch(event_number event, const wish& w, wall_time now) const {
  auto known = stretches_.find(event);
  if (known == stretches_.end())
    return true;
  const auto& s = known->second.back();
  bool is_long = s.command_bytes > std::max(stretch_bytes, s.piece_bytes);
  bool is_old = s.command_bytes > 0 && s.from < now - w.kept / 2; // only whole stretches expire
  return s.has_ended || s.partition != w.partition || is_long || is_old;
}

bool recorder::begin(partition_id partition, const replica& r, const std::map<event_number, milliseconds>& events) {
  partition::state state{partition, assigned_};
  auto image = r.checkpoint == 0 ? nullptr : store_.pin(partition, r.checkpoint);
  if (r.checkpoint != 0 && (!image || !state.decode(image->record().record)))
    return true; // a newer one came into force just now
  bool serves_all = true;
  for (const auto& [event, kept] : events) {
    auto s = stretch_at(event, partition, state);
    auto known = stretches_.find(event);
    auto* before = known == stretches_.end() ? nullptr : &known->second.back();
    if (state.ended_groups.contains(event))
      continue;
    if (!state.slots.is_here(event) || state.suspensions.contains(entity_ref::of_event(event)) ||
        (before != nullptr && !can_follow(*before, s))) {
      serves_all = false;
      continue;
    }
    s.number = before == nullptr ? 1 : before->number + 1;
    s.kept = kept;
    shelf_.erase(s.data()); // of a copy that a crash cut short
    if (image)
      copy_pieces(*image, s);
    shelf_.put({{s.key(), wire::write(s)}});
    stretches_[event].push_back(std::move(s));
  }
  return serves_all;
}

void recorder::copy_pieces(const storage::checkpoint_image& image, stretch& to) {
  storage::shelf::items batch;
  std::uint64_t written = 0;
  storage::checkpoint_image::place before_all{{to.event, entity_kind{}, {}, {}}, 0};
  image.scan_pieces(&before_all, [&](const entity_ref& of, std::uint32_t number, std::string_view bytes) {
    if (of.event != to.event)
      return false;
    batch.emplace_back(storage::with_number(to.pieces_of(of), number), bytes);
    to.piece_bytes += bytes.size();
    if (to.piece_bytes - written > write_bytes) {
      written = to.piece_bytes;
      shelf_.put(std::exchange(batch, {}));
    }
    return true;
  });
  shelf_.put(batch);
}

void recorder::copy_logs(const std::map<event_number, wish>& wishes, const std::map<partition_id, replica>& replicas) {
  std::map<std::pair<partition_id, log_index>, std::vector<stretch*>> by_position;
  for (auto& [event, all] : stretches_)
    if (auto& s = all.back(); !s.has_ended && wishes.contains(event) && replicas.contains(s.partition))
      by_position[{s.partition, s.last}].push_back(&s);
  for (auto& [position, some] : by_position) {
    const auto& [partition, last] = position;
    const auto& r = replicas.at(partition);
    // A replica counts a fetched checkpoint as applied before the store has dropped its log, which may end in entries that
    // were never committed.
    if (last < r.applied && (r.checkpoint == 0 || store_.pin(partition, r.checkpoint)))
      copy_log(std::move(some), r.applied);
  }
}

void recorder::copy_log(std::vector<stretch*> to, log_index applied) {
  while (!to.empty() && to.front()->last < applied) {
    auto entries = store_.read_log(to.front()->partition, to.front()->last + 1, applied, write_bytes);
    storage::shelf::items batch;
    for (const auto& stored : entries)
      add_entry(to, stored, batch);
    for (auto* s : to) {
      s->has_ended = s->has_ended || entries.empty(); // the partition has dropped them
      batch.emplace_back(s->key(), wire::write(*s));
    }
    shelf_.put(batch);
    std::erase_if(to, [](const stretch* s) { return s->has_ended; });
  }
}

void recorder::expire(const std::map<event_number, wish>& wishes, const std::map<partition_id, replica>& replicas,
                      wall_time now) {
  std::vector<event_number> over;
  for (auto& [event, all] : stretches_) {
    auto wished = wishes.find(event);
    if (wished != wishes.end() && std::exchange(all.back().kept, wished->second.kept) != wished->second.kept)
      shelf_.put({{all.back().key(), wire::write(all.back())}});
    // While the event is here its last stretch stays: that has the state since its last entry, however old that is.
    bool is_here = wished != wishes.end() && replicas.contains(wished->second.partition);
    if (!is_here && all.back().until < now - all.back().kept)
      over.push_back(event);
    while (is_first_expired(all, now)) {
      shelf_.erase(all.front().key());
      shelf_.erase(all.front().data());
      all.pop_front();
    }
  }
  for (auto event : over)
    forget(event);
}

void recorder::forget(event_number event) {
  if (stretches_.erase(event) == 0)
    return;
  shelf_.erase(shelf_key(storage::shelf_part::stretches, event));
  shelf_.erase(shelf_key(storage::shelf_part::stretch_data, event));
}

} // namespace sluice::history
