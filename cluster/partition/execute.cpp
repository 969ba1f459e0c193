// Executes committed entries in supersteps. An entry's effects leave when the entry is complete.
#include "cluster/partition/core.hpp"

#include "base/core/assert.hpp"
#include "base/core/hash/hash.hpp"
#include "base/core/wire/wire_format.hpp"
#include "sluice/log_entry.pb.h"

#include <utility>

namespace sluice::partition {

namespace {

/// A FeedRecord of fact.proto that points to its facts.
struct feed_record_view {
  struct item {
    event_number event;
    std::string_view fact;
    log_time log{}; // with the next two: only if the event's clock is not the partition's
    wall_time wall{};
    log_index index = 0;

    static void fields(auto& m, auto& f) { f(1, m.event).bytes(2, m.fact)(3, m.log)(4, m.wall)(5, m.index); }
  };

  entry_time at;
  std::vector<item> items;
  log_index wall_fell_at = 0;

  static void fields(auto& m, auto& f) { f(1, m.at.log)(2, m.at.wall)(3, m.items)(4, m.wall_fell_at); }
};

} // namespace

void core::run(const reading& now, outputs& out) {
  while (!failed_) {
    if (step_.running()) {
      if (!step_.step_complete())
        return;
      auto more = step_.next();
      if (step_.ran_away() && !more.empty()) {
        out.fault = entry_fault{step_.index(), unit_of(more.front().to)};
        return fail("a log entry was stopped because its entities keep sending each other messages without end", out);
      }
      if (!more.empty()) {
        deliver(now, std::move(more), out);
        return;
      }
      finish_entry(now, out);
    }
    if (checkpoints_.has_arrived() && !failed_)
      install(now, out);
    if (failed_)
      return;
    at_boundary(now, out);
    if (committed_.empty() || checkpoints_.awaits_cleaning() || !may_begin_entry(now))
      return;
    begin_entry(now, out);
  }
}

void core::begin_entry(const reading& now, outputs& out) {
  SLUICE_ASSERT(!step_.running(), "an entry began during another");
  auto e = std::move(committed_.front());
  committed_.pop_front();
  state_.applied_term = e.term;
  payload_ = e.payload;
  if (e.kind != raft::entry_kind::commands || is_decision(*e.payload)) {
    if (auto decision = e.payload ? decode_entry(e.payload) : std::nullopt)
      confirm_decision(decision->suspends, out);
    state_.state_hash = mix(state_.state_hash ^ mix(e.index));
    mark_applied(e.index, out);
    if (failed_)
      return;
    // The first entry of this leader's term: a no-op, or the membership if it is the partition's very first leader.
    if (!leader_.leads() && e.term == raft_.term() && raft_.is_leader())
      begin_leading(now, out);
    return;
  }
  auto entry = decode_entry(e.payload);
  if (!entry)
    return fail("log entry " + std::to_string(e.index) +
                    " was written by another version and cannot be skipped: start the version that wrote it",
                out);
  leader_.began_entry(now.host);
  ++entries_total_;
  commands_total_ += entry->commands.size();
  // The level never falls, even if a new leader has not heard of the latest one yet.
  entry->now.level = std::max(entry->now.level, state_.last.level);
  state_.advance(e.index, entry->now);
  for (const auto& fault : entry->suspends)
    suspend(fault);
  notes_seen_.clear();
  steps_.clear();
  entry_hash_ = 0;
  auto deliveries =
      step_.begin(e.index, std::move(*entry), [&](const logged_command& c) { return is_for_nobody(c, out); });
  deliver(now, std::move(deliveries), out);
}

/// Handles commands that no entity receives, and returns true for them.
bool core::is_for_nobody(const logged_command& c, outputs& out) {
  if (c.ack) {
    state_.sent.acknowledge(c.ack->partition, c.ack->sequence);
    return true;
  }
  if (c.note) {
    notes_seen_.insert(c.note->partition);
    if (!state_.received.accept(*c.note))
      return true;
  }
  if (c.is_step) {
    steps_.push_back(c.body); // executed when the entry is complete
    return true;
  }
  if (!state_.slots.is_here(c.to.event)) {
    if (c.note)
      entry_hash_ = hash_of(c.body, entry_hash_);
    moves_.turn_away(c, out);
    return true;
  }
  if (state_.is_suspended(c.to, step_.index())) {
    omit(c, out);
    return true;
  }
  // The event was deleted, or lost when the cluster was founded again: a note from before must not create it.
  if (c.note && c.to.event && !state_.knows(c.to.event)) {
    if (auto reply = config_.bounce ? config_.bounce(c.body) : std::nullopt)
      state_.sent.add(config_.assigned(reply->first), entity_ref::of_event(reply->first), std::move(reply->second));
    entry_hash_ = hash_of(c.body, entry_hash_);
    return true;
  }
  // A late command must not wake an entity of a removed group, whose record may still be in the checkpoint.
  if (!state_.ended_groups.contains(c.to.event))
    return false;
  if (leader_.leads() && c.from.node)
    out.refusals.push_back({c.from, errc::event_unknown});
  return true;
}

void core::deliver(const reading& now, std::vector<delivery> deliveries, outputs& out) {
  out.deliveries.reserve(out.deliveries.size() + deliveries.size());
  for (auto& d : deliveries) {
    if (d.to.kind != entity_kind::session)
      state_.roster.insert(d.to);
    if (d.as_of == 0) { // a parked delivery has its group's time already
      d.now = state_.slots.time_of(d.to.event, d.now);
      d.as_of = state_.slots.index_of(d.to.event, d.index);
    }
    if (entities_.prepare(now.host, d, out))
      out.deliveries.push_back(std::move(d));
    else
      parked_.push_back(std::move(d));
  }
}

void core::finish_entry(const reading& now, outputs& out) {
  auto index = step_.index();
  auto entry = step_.take_entry();
  auto results = step_.finish();
  leader_.executed_entry(now.host, entry.commands.size());
  std::vector<event_number> ended;
  for (auto& [from, d] : results) {
    if (d.deadline)
      d.deadline = state_.slots.here(from.event, *d.deadline);
    state_.deadlines.set(from, d.deadline);
    auto as_of = state_.slots.index_of(from.event, index);
    if (leader_.leads())
      for (auto& a : d.answers)
        if (const auto& origin = entry.commands[a.ordinal].from; origin.node)
          out.answers.push_back({origin, as_of, std::move(a.body)});
    if (leader_.leads())
      for (auto& p : d.publications)
        out.publications.push_back({as_of, std::move(p)});
    carry_out(from, d, out);
    if (d.forget_group)
      ended.push_back(from.event);
  }
  execute_erasure_steps(index, results);
  write_feed(index, entry.now, results, out);
  for (auto event : ended) {
    moves_.forget(event, out);
    state_.ended_groups.insert(event);
  }
  execute_releases(out);
  moves_.announce();
  for (auto step : steps_)
    if (auto why = moves_.execute(step, index, out); !why.empty())
      return fail(std::move(why), out);
  if (entry_hash_ != 0)
    state_.state_hash = mix(state_.state_hash ^ entry_hash_);
  mark_applied(index, out);
  if (failed_)
    return;
  for (auto sender : notes_seen_) {
    auto received = state_.received.received_from(sender);
    if (!leader_.leads() || received == 0)
      continue; // 0: all its notes came too early so far
    proposal ack;
    ack.ack = note_source{config_.partition, received};
    out.notes.push_back({sender, std::move(ack)});
  }
  propose_waiting(now, out);
}

void core::mark_applied(log_index index, outputs& out) {
  SLUICE_ASSERT(index == state_.applied + 1, "entries were not executed one after the other");
  state_.applied = index;
  if (auto payload = std::exchange(payload_, nullptr); config_.reports_executed)
    out.executed.push_back({index, state_.applied_term, std::move(payload), state_.state_hash});
  note_hash(out);
}

void core::execute_erasure_steps(log_index index, std::vector<std::pair<entity_ref, delivered>>& results) {
  std::erase_if(steps_, [&](std::string_view body) {
    proto::PartitionStep step;
    if (!step.ParseFromArray(body.data(), static_cast<int>(body.size())) || !step.has_erasure())
      return false;
    erasure_token_ = step.erasure().token();
    event_number event{step.erasure().event()};
    if (step.erasure().record().empty()) {
      checkpoints_.trim_through(index);
    } else if (!state_.slots.is_here(event) || !state_.knows(event)) { // otherwise the event has written the record
      // As the cluster's own record, since the event's stay in this partition is over.
      results.emplace_back(entity_ref::of_catalogue(), delivered{}).second.facts.push_back(step.erasure().record());
    }
    return true;
  });
}

void core::carry_out(const entity_ref& from, delivered& d, outputs& out) {
  for (auto& n : d.notes) {
    const auto& item = state_.sent.add(config_.assigned(n.to.event), n.to, std::move(n.body));
    state_.state_hash = hash_of(item.body, state_.state_hash);
  }
  for (auto& e : d.effects) {
    state_.state_hash = hash_of(e.key, hash_of(e.body, state_.state_hash));
    if (!e.body.empty() && leader_.leads())
      out.effects.push_back({from, e.key, e.body, {config_.partition, d.index}});
    auto key = std::make_pair(from, std::move(e.key));
    if (e.body.empty())
      state_.open_effects.erase(key);
    else
      state_.open_effects[std::move(key)] = std::move(e.body);
  }
}

void core::write_feed(log_index index, const entry_time& now,
                      const std::vector<std::pair<entity_ref, delivered>>& results, outputs& out) {
  feed_record_view feed{now, {}, state_.wall_fell_at};
  feed.items.reserve(2 * results.size());
  std::size_t size = 32;
  for (const auto& [from, d] : results)
    for (const auto& f : d.facts) {
      state_.state_hash = hash_of(f, state_.state_hash);
      size += f.size() + 12;
      feed.items.push_back({from.event, f});
      if (!state_.slots.is_shifted(from.event))
        continue;
      auto at = state_.slots.time_of(from.event, now);
      feed.items.back() = {from.event, f, at.log, at.wall, state_.slots.index_of(from.event, index)};
    }
  state_.state_hash = mix(state_.state_hash ^ mix(index));
  if (feed.items.empty())
    return;
  std::string record;
  record.reserve(size);
  sluice::wire::writer{record}.content(feed);
  out.feed.push_back({index, std::move(record)});
}

void core::at_boundary(const reading& now, outputs& out) {
  if (leader_.leads())
    publisher_.run(now, out);
  answer_queries(now, out);
  passivate(now, out);
  if (checkpoints_.is_due(hashes_.disputed())) {
    checkpointed_ = now.host;
    checkpoints_.begin(raft_.members_at(state_.applied), out);
  }
}

/// Called only between entries: within one, a session may be waiting for its blocks.
void core::passivate(const reading& now, outputs& out) {
  if (std::exchange(shrink_due_, false))
    entities_.passivate_idle(now.host, 10'000, out, std::chrono::seconds{1});
  bool due = passivated_ + std::chrono::seconds{1} <= now.host;
  if (due)
    passivated_ = now.host;
  if (due || entities_.active_sessions() > config_.entities.active_sessions_max)
    entities_.passivate_idle(now.host, due ? 1000 : 256, out);
  // A quiet partition never writes enough log for a checkpoint. Without one, changed entities would stay in memory and
  // removed ones on disk.
  if (due && !checkpoints_.is_busy() && checkpointed_ + config_.entities.checkpoint_pause <= now.host &&
      (checkpoints_.has_forgotten() || entities_.wants_checkpoint(now.host)))
    checkpoints_.force();
}

void core::answer_queries(const reading& now, outputs& out) {
  std::erase_if(ready_reads_, [&](auto& ready) {
    if (ready.first > state_.applied)
      return false;
    std::erase_if(ready.second, [&](query& q) {
      auto of = q.to.event;
      bool is_for_partition = q.is_barrier && !of;
      if (!is_for_partition && !state_.slots.is_here(of)) {
        out.refusals.push_back({q.from, errc::not_leader, state_.slots.home_of(of)});
        return true;
      }
      if (state_.ended_groups.contains(of)) {
        out.refusals.push_back({q.from, errc::event_unknown});
        return true;
      }
      if (q.is_barrier) {
        out.answers.push_back({q.from, state_.applied, {}});
        return true;
      }
      ask a{std::move(q),     state_.slots.time_of(of, leader_.present(now)),
            state_.applied,   state_.slots.index_of(of, state_.applied),
            activation::none, {}};
      if (!entities_.prepare(now.host, a.what.to, a.activate, a.record)) {
        q = std::move(a.what);
        return false;
      }
      out.asks.push_back(std::move(a));
      return true;
    });
    return ready.second.empty();
  });
}

void core::send_notes(outputs& out) {
  bool is_of_before = state_.founding < config_.founding; // the founding step will renumber and change the notes
  if (is_of_before || !leader_.leads())
    return;
  courier_.run(state_.sent, [&](partition_id to, const outbox::item& item) {
    proposal p;
    p.to = item.to;
    p.body = item.body;
    p.note = note_source{config_.partition, item.sequence};
    p.is_step = item.is_step;
    out.notes.push_back({to, std::move(p)});
  });
}

} // namespace sluice::partition
