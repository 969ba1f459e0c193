// One partition replica on a table: the real core and the real machines; the disk is done, and time passes, when the test
// says so. It keeps what the core says for tests to look at, and checks at every step what must hold in any of them.
#pragma once

#include "actors/entity_shell.hpp"
#include "actors/partition_codec.hpp"
#include "base/core/slot.hpp"
#include "cluster/partition/activation.hpp"
#include "cluster/partition/core.hpp"
#include "domain/model/definition/event_definition.hpp"
#include "formats/codec/message.hpp"
#include "support/any_message.hpp"

#include <catch2/catch.hpp>

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace sluice::partition::test {

using namespace std::chrono_literals;
using namespace domain;

constexpr event_number the_number{7};
inline const entity_ref the_event = entity_ref::of_event(the_number);
inline const slot_number the_slot = slot_of(the_number);

/// Does not compile when there is another output: `replica::take` then has to check it or keep it for the tests.
inline void know_all(const outputs& all) {
  [[maybe_unused]] const auto& [writes, sends, loads, fetches, deliveries, saves, publishes, asks, forgotten, left,
                                opened, pulls, homes, reset, answers, refusals, publications, effects, feed, notes,
                                begins, pieces, ends, roles, leading_began, leading_ended, hashes, timer, fatal, untrue,
                                halted, executed, reports, faults, fault] = all;
}

using stored_pieces = std::map<std::pair<entity_ref, std::uint32_t>, std::string>;

/// What survives a restart.
struct disk {
  raft::hard_state vote;
  std::map<log_index, raft::entry> log;    // all of it: the full replay begins at 1
  std::optional<checkpoint_commit> commit; // in force
  std::uint64_t attempts = 0;
  stored_pieces pieces;
  std::vector<fault_record> faults;
  // What was said of each entry when it was executed. Whoever executes it again says the same.
  std::map<log_index, std::uint64_t> hashes;
  std::map<log_index, std::string> feed;
  milliseconds later{}; // than a replica thinks that finds it: wall time passed in between
};

class replica {
public:
  explicit replica(config settings = {}, disk found = {}, bool from_checkpoint = true,
                   const std::set<node_id>& voters = {{1}})
      : every_{settings.compare_entries == config{}.compare_entries ? 1 : settings.compare_entries}, disk_{std::move(
                                                                                                         found)} {
    if (!settings.partition)
      settings.partition = {1};
    if (!settings.consensus.self)
      settings.consensus.self = {1};
    settings.assigned = [](event_number e) { return partition_id{e == the_number ? 1u : 0u}; };
    actors::set_codec(settings);
    settings.compare_entries = every_;
    self_ = settings.consensus.self;
    partition_ = settings.partition;
    core_.emplace(settings);
    start s;
    s.consensus.bootstrap = {voters, {}};
    s.consensus.durable = disk_.vote;
    s.attempts = disk_.attempts;
    s.faults = disk_.faults;
    log_index after = 0;
    if (disk_.commit && from_checkpoint) {
      const auto& c = *disk_.commit;
      s.checkpoint = c.checkpoint;
      s.record = c.record;
      s.consensus.snapshot =
          raft::snapshot_ref{c.index, c.term, c.members, std::make_shared<const std::string>(c.record)};
      after = c.index;
    } else {
      disk_.pieces.clear();
    }
    for (const auto& [index, e] : disk_.log)
      if (index > after)
        s.consensus.log.push_back(e);
    handle(std::move(s));
    if (voters.size() == 1)
      pass(1s); // nobody else stands: it leads
  }

  /// Hands in one command, without waiting for anything. The number is what answers and refusals are found by.
  std::uint64_t propose(const entity_ref& to, const sluice::test::any_message& m,
                        std::optional<effect_origin> fence = std::nullopt) {
    auto number = ++requests_;
    handle(partition::propose{
        {{to, {self_, 1, number}, std::to_string(number), sluice::test::bytes_of(m), {}, {}, false, fence}}});
    return number;
  }

  /// The same with a question.
  std::uint64_t ask(const entity_ref& to, const sluice::test::any_message& m) {
    auto number = ++requests_;
    handle(ask_all{{{to, {self_, 1, number}, sluice::test::bytes_of(m)}}});
    return number;
  }

  /// Answered with `done`.
  std::uint64_t barrier(const entity_ref& to) {
    auto number = ++requests_;
    handle(ask_all{{{to, {self_, 1, number}, {}, true}}});
    return number;
  }

  /// A command and all that follows from it.
  reply run(const entity_ref& to, const sluice::test::any_message& m) {
    auto number = propose(to, m);
    settle();
    if (pass_on_all_replicas)
      pass_on_all_replicas(10ms);
    REQUIRE(answers.contains(number));
    return answers.at(number);
  }

  /// Whether a command with this fence is executed or refused.
  bool passes(const effect_origin& fence) {
    auto number = propose(the_event, join{"bob"}, fence);
    pass_on_all_replicas ? pass_on_all_replicas(100ms) : pass(100ms);
    CHECK(answers.contains(number) != refusals.contains(number));
    return answers.contains(number);
  }

  template <class Reply>
  Reply get(const entity_ref& to, const sluice::test::any_message& m) {
    auto r = run(to, m);
    REQUIRE(std::holds_alternative<Reply>(r));
    return std::get<Reply>(r);
  }

  void handle(input in) {
    outputs out;
    core_->handle({now_, wall() + clock_error, level, is_clock_confirmed}, std::move(in), out);
    if (out.fatal) { // the process ends: nothing else of it is carried out
      if (!may_end)
        FAIL(*out.fatal);
      ended = out.fatal;
      is_untrue = out.untrue;
      return;
    }
    CHECK_FALSE(out.untrue);
    take(out);
    check_told();
  }

  /// The disk is done with everything, entities with theirs, until nothing is left to do.
  void settle() {
    if (entities_stall)
      return write_all();
    while (!writes_.empty() || !todo_.empty()) {
      deliver_all();
      write_all();
    }
    // Whoever leads works on every open effect, and on no other.
    if (core_->leading() && core_->status().moving_slots == 0 && core_->status().suspensions.empty())
      CHECK(working_on.size() == core_->status().open_effects);
  }

  void write_all() {
    for (const auto& w : std::exchange(writes_, {}))
      make_durable(w);
  }

  /// Only the write that has waited longest.
  void write_next() {
    auto next = std::move(writes_.front());
    writes_.erase(writes_.begin());
    make_durable(next);
  }

  std::size_t writing() const { return writes_.size(); }

  void deliver_all() {
    while (!todo_.empty()) {
      auto next = std::move(todo_.front());
      todo_.pop_front();
      handle(next());
    }
  }

  /// Time passes, and disk and entities are quick. The core hears of it only when it asked for that.
  void pass(milliseconds time) {
    for (auto end = now_ + time; now_ < end; settle())
      pass_until(end);
  }

  /// The same while disk and entities do nothing.
  void let_pass(milliseconds time) {
    for (auto end = now_ + time; now_ < end;)
      pass_until(end);
  }

  void take_checkpoint() {
    handle(checkpoint_now{});
    handle(tick{});
    while (core_->status().checkpointing)
      pass(2ms);
  }

  const partition::core& core() const { return *core_; }

  node_id self() const { return self_; }

  const disk& stored() const { return disk_; }

  std::string state_of(const entity_ref& of) const {
    std::string all;
    for (const auto& piece : shells_.at(of)->save_all())
      if (piece.bytes)
        all += piece.bytes();
    return all;
  }

  bool is_active(const entity_ref& of) const { return shells_.contains(of); }

  /// Brings a checkpoint that this replica wants from another one.
  void bring(const fetch_out& wanted, const disk& from) {
    bool is_there = from.commit && from.commit->checkpoint == checkpoint_in(wanted.ref);
    if (is_there)
      fetched_ = from.pieces;
    handle(fetched{wanted.ref, wanted.checkpoint, is_there ? from.commit->record : std::string{}, is_there});
    settle();
  }

  std::function<void(milliseconds)> pass_on_all_replicas; // only where there are other replicas
  std::uint32_t level = 1;                                // the feature level that the host has heard of
  milliseconds clock_error{};
  bool is_clock_confirmed = true;
  bool may_end = false;        // the process, by a fatal mistake
  bool entities_stall = false; // consensus and the disk go on
  std::map<std::uint64_t, reply> answers;
  std::map<std::uint64_t, errc> refusals;
  std::vector<note_out> notes;
  std::vector<effect_out> effects;
  std::vector<delivery> deliveries; // every one there was
  std::vector<partition::ask> asked;
  std::vector<feed_out> feed;
  std::vector<publication_out> publications;
  std::vector<refusal_out> turned_away; // refusals that say where to ask
  std::vector<slot_pull> pulls;
  std::vector<slot_opened> opened;
  std::vector<event_number> left;
  std::vector<raft::send> sends;
  std::vector<fetch_out> fetches;
  std::vector<hash_out> hashes;
  std::vector<entity_ref> publishers; // asked to, in order
  std::size_t publishing = 0;         // and did not yet
  std::size_t publishing_at_once = 0; // the most there ever were
  std::size_t shares_at_once = 0;     // of a checkpoint, asked for and not given yet: the most there ever were
  std::size_t resets = 0;
  std::optional<std::string> ended; // the process, for this reason
  bool is_untrue = false;
  std::optional<std::string> halted;
  std::map<std::pair<entity_ref, std::string>, std::string> working_on; // effects that the host would be busy with

private:
  wall_time wall() const {
    return wall_time{1'800'000'000s} + disk_.later + std::chrono::floor<milliseconds>(now_ - host_time{1h});
  }

  /// Until the core wants to hear of it, or until `end`.
  void pass_until(host_time end) {
    auto due = timer_ ? std::max(*timer_, now_ + 100us) : end + 1us; // no host is called again within no time
    now_ = std::min(due, end);
    if (due <= end) {
      timer_.reset();
      handle(tick{});
    }
  }

  void take(outputs& out) {
    know_all(out);
    if (out.faults)
      disk_.faults = *out.faults;
    if (out.halted)
      halted = out.halted;
    if (out.reset) {
      ++resets;
      shells_.clear();
      todo_.clear();
      homes_.clear();
    }
    for (const auto& b : out.begins) {
      CHECK(b.checkpoint > disk_.attempts); // a number is never used twice
      disk_.attempts = b.checkpoint;
    }
    for (auto& w : out.writes)
      writes_.push_back(std::move(w));
    std::move(out.sends.begin(), out.sends.end(), std::back_inserter(sends));
    for (const auto& l : out.loads)
      todo_.emplace_back([this, l]() -> input { return loaded{read_back(l)}; });
    std::move(out.fetches.begin(), out.fetches.end(), std::back_inserter(fetches));
    for (const auto& role : out.roles)
      role_ = role;
    for (const auto& h : out.homes)
      homes_[{h.slot, h.by}] = h.partition;
    for (auto& o : out.opened)
      opened.push_back(o);
    for (auto& f : out.feed) {
      CHECK(disk_.feed.emplace(f.index, f.record).first->second == f.record);
      feed.push_back(std::move(f));
    }
    for (const auto& h : out.hashes) {
      CHECK(h.index % every_ == 0);
      CHECK(disk_.hashes.emplace(h.index, h.hash).first->second == h.hash);
      hashes.push_back(h);
    }
    tell_entities(out);
    std::move(out.publications.begin(), out.publications.end(), std::back_inserter(publications));
    for (auto& a : out.answers) {
      CHECK_FALSE(refusals.contains(a.to.request));
      CHECK(
          answers.emplace(a.to.request, a.body.body ? actors::unbox(a.body) : reply{done{}}).second); // one answer each
    }
    for (const auto& r : out.refusals) {
      CHECK_FALSE(answers.contains(r.to.request));
      CHECK(refusals.emplace(r.to.request, r.why).second);
      if (r.moved)
        turned_away.push_back(r);
    }
    if (out.leading_ended) {
      leads_ = false;
      working_on.clear();
    }
    leads_ = leads_ || out.leading_began;
    for (auto& e : out.effects) {
      working_on[{e.of, e.key}] = e.body;
      effects.push_back(std::move(e));
    }
    for (auto event : out.left)
      std::erase_if(working_on, [&](const auto& e) { return e.first.first.event == event; });
    std::move(out.left.begin(), out.left.end(), std::back_inserter(left));
    std::move(out.pulls.begin(), out.pulls.end(), std::back_inserter(pulls));
    for (auto& n : out.notes)
      notes.push_back(std::move(n));
    for (auto& p : out.pieces) {
      CHECK(p.checkpoint == disk_.attempts);
      for (auto& piece : p.pieces)
        pending_.emplace_back(std::pair{p.of, piece.number}, piece.bytes ? std::optional{piece.bytes()} : std::nullopt);
    }
    for (const auto& e : out.ends)
      todo_.emplace_back([e]() -> input { return checkpoint_flushed{e.checkpoint}; });
    if (out.timer)
      timer_ = out.timer;
  }

  /// In the order that the host keeps.
  void tell_entities(outputs& out) {
    for (auto& p : out.publishes) {
      ++publishing;
      publishing_at_once = std::max(publishing_at_once, publishing);
      publishers.push_back(p.of);
      todo_.emplace_back([this, p]() -> input {
        --publishing;
        activate(p.of, p.activate, p.record);
        return published{p.of};
      });
    }
    for (auto& a : out.asks) {
      asked.push_back(a);
      todo_.emplace_back([this, a]() -> input {
        activate(a.what.to, a.activate, a.record);
        auto said = actors::unbox(shells_.at(a.what.to)->ask(a.now, a.what.body));
        CHECK(answers.emplace(a.what.from.request, std::move(said)).second);
        return partition::propose{}; // the core hears nothing of it
      });
    }
    for (auto& s : out.saves) {
      if (s.checkpoint != 0)
        shares_at_once = std::max(shares_at_once, ++shares_);
      todo_.emplace_back([this, s]() -> input {
        shares_ -= s.checkpoint != 0 ? 1 : 0;
        auto pieces = shells_.at(s.of)->save();
        if (s.passivate)
          shells_.erase(s.of);
        return saved{s.of, s.checkpoint, s.passivate, std::move(pieces)};
      });
    }
    for (auto& d : out.deliveries) {
      deliveries.push_back(d);
      todo_.emplace_back([this, d]() -> input {
        activate(d.to, d.activate, d.record);
        auto done = shells_.at(d.to)->deliver(d);
        for (const auto& e : done.effects)
          if (e.body.empty())
            working_on.erase({d.to, e.key});
        return done;
      });
    }
    for (auto event : out.forgotten)
      todo_.emplace_back([this, event]() -> input {
        std::erase_if(shells_, [&](const auto& s) { return s.first.event == event; });
        return partition::propose{};
      });
  }

  /// What the host was told adds up to what is so.
  void check_told() {
    auto s = core_->status();
    CHECK(leads_ == s.leading);
    if (s.halted || s.stalled)
      return;
    CHECK(role_.role == s.consensus.role);
    CHECK(role_.leader == s.consensus.leader);
    if (s.applied % every_ == 0 && disk_.hashes.contains(s.applied))
      CHECK(disk_.hashes.at(s.applied) == s.state_hash);
    else
      CHECK(
          (s.applied % every_ != 0 || s.applied == s.checkpoint_index || !s.consensus.members.voters.contains(self_)));
    auto goes_to = [this](slot_number slot, partition_id by) {
      auto told = homes_.find({slot, by});
      return told == homes_.end() ? by : told->second;
    };
    for (const auto& h : core_->slots().homes())
      CHECK(goes_to(h.slot, h.by) == h.partition);
    for (const auto& [slot, state] : core_->slots().all())
      CHECK(goes_to(slot, partition_) == (state.where == slot_state::stage::left ? state.peer : partition_));
  }

  raft::loaded read_back(const raft::load& wanted) const {
    raft::loaded found{wanted.id, {}};
    for (auto at = disk_.log.lower_bound(wanted.first); at != disk_.log.end() && at->first <= wanted.last; ++at)
      found.entries.push_back(at->second);
    return found;
  }

  void activate(const entity_ref& of, activation how, const kept_pieces& record) {
    if (how == activation::none)
      return;
    auto pieces = pieces_of(how, record, [&] {
      loaded_pieces stored;
      for (const auto& [key, bytes] : disk_.pieces)
        if (key.first == of)
          stored.emplace_back(key.second, bytes);
      return stored;
    });
    shells_[of] = actors::make_entity(of, pieces, how == activation::adopted);
  }

  /// The groups that a checkpoint says have gone.
  void forget(const std::vector<event_number>& events) {
    std::erase_if(disk_.pieces, [&](const auto& piece) {
      return std::find(events.begin(), events.end(), piece.first.first.event) != events.end();
    });
  }

  void make_durable(const log_write& w) {
    if (w.what.state)
      disk_.vote = *w.what.state;
    if (w.installed) { // index 0: of nothing
      disk_.log.clear();
      disk_.hashes.clear();
      disk_.feed.clear();
      disk_.pieces = std::exchange(fetched_, {});
      disk_.commit = w.installed->index == 0 ? std::nullopt : w.installed;
    }
    if (w.what.truncate_from)
      disk_.log.erase(disk_.log.lower_bound(*w.what.truncate_from), disk_.log.end());
    for (const auto& e : w.what.append)
      disk_.log.insert_or_assign(e.index, e);
    if (w.commit) {
      CHECK(w.commit->checkpoint == disk_.attempts);
      forget(w.commit->forgotten); // first, and whatever the checkpoint itself has of them: as the store does
      for (auto& [key, bytes] : std::exchange(pending_, {})) {
        if (std::find(w.commit->forgotten.begin(), w.commit->forgotten.end(), key.first.event) !=
            w.commit->forgotten.end())
          continue;
        disk_.pieces.erase(key);
        if (bytes)
          disk_.pieces.emplace(key, *bytes);
      }
      disk_.commit = w.commit;
      handle(checkpoint_committed{w.commit->checkpoint});
    }
    if (w.what.id != 0)
      handle(written{w.what.id});
  }

  log_index every_;
  node_id self_;
  partition_id partition_;
  std::optional<partition::core> core_;
  disk disk_;
  host_time now_{1h};
  std::optional<host_time> timer_;
  bool leads_ = false;
  raft::role_changed role_;
  std::map<std::pair<slot_number, partition_id>, partition_id> homes_;
  std::size_t shares_ = 0;
  std::uint64_t requests_ = 0;
  std::vector<log_write> writes_;
  std::deque<std::function<input()>> todo_;
  std::vector<std::pair<std::pair<entity_ref, std::uint32_t>, std::optional<std::string>>> pending_;
  stored_pieces fetched_;
  std::map<entity_ref, std::unique_ptr<actors::entity_shell>> shells_;
};

// ---- common steps ----------------------------------------------------------------------------------------------------

inline event_definition two_blocks() {
  event_definition d;
  d.id = "demo";
  d.name = "Demo";
  d.local_date = "2027-03-01";
  d.categories = {{"front", "Front", 5'000}};
  section_definition section{"s", "S", {}};
  for (const char* id : {"A", "B"})
    section.blocks.push_back({id, id, {{"1", {{std::string{id} + "1", "1", 0}, {std::string{id} + "2", "2", 0}}}}});
  d.sections.push_back(std::move(section));
  d.admission.users_per_minute = 60'000;
  d.hold_ttl_seconds = 60;
  return d;
}

template <class Id>
Id numbered(std::uint8_t n) {
  Id id;
  id.bytes[id.bytes.size() - 1] = n;
  return id;
}

inline entity_ref session_of(const std::string& user) {
  return entity_ref::of_session(the_number, user);
}

/// The event is there, and these users are inside.
inline void open_house(replica& r, const std::vector<std::string>& users) {
  r.get<event_reply>(the_event, define_event{two_blocks(), 42, "test"});
  std::uint8_t n = 0;
  for (const auto& user : users) {
    auto ticket = r.get<ticket_reply>(the_event, join{user});
    r.get<visit_reply>(the_event, claim_turn{user, ticket.ticket, numbered<admission_id>(++n)});
  }
}

/// Seat 0 of each of these blocks, by the `n`th user.
inline request_hold hold_of(std::uint8_t n, std::uint8_t hold, std::initializer_list<std::uint32_t> blocks) {
  request_hold c{{"k" + std::to_string(hold), {hold, 0}}, numbered<admission_id>(n), numbered<hold_id>(hold), {}};
  for (auto b : blocks)
    c.parts.push_back({{b}, false, {0}, 0});
  return c;
}

/// For the first user's first hold.
inline pay_hold payment_of_alice() {
  return {{"p1", {1, 1}},       numbered<admission_id>(1),
          numbered<hold_id>(1), numbered<reservation_id>(1),
          payment_method::card, "4242"};
}

} // namespace sluice::partition::test
