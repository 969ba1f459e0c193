// Hosts the real state machines in place of a partition: each command is executed at once, as a log entry of its own.
#pragma once

#include "actors/entity_shell.hpp"
#include "actors/router.hpp"
#include "base/core/time/clock_source.hpp"
#include "domain/model/feature_level.hpp"
#include "formats/codec/message.hpp"

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace sluice::test {

class machine_host final : public actors::router {
public:
  machine_host(const clock_source& clock, actors::publication_port& models) : clock_{clock}, models_{models} {}

  std::uint32_t level = domain::feature_level();
  bool delays_notes = false; // until the next tick
  bool has_leader = true;
  bool provider_answers = true;
  /// The answer to an open charge; empty: none yet. It must be set before the first tick.
  std::function<std::optional<domain::charge_settled>(const domain::charge&)> provider;
  /// Gets each feed record as it is written.
  std::function<void(log_index, event_number, const std::string& fact)> feed = [](auto, auto, const auto&) {};

  /// Executes a command, and then the notes that it causes.
  void execute(const entity_ref& to, const std::string& body, const partition::origin& from = {}) {
    execute_entry(to, body, from);
    while (!notes_.empty() && !delays_notes)
      deliver_notes();
  }

  /// Sends the pulses that are due, and the provider's answers to the open charges.
  void tick() {
    deliver_notes();
    for (const auto& [ref, deadline] : std::map{deadlines_})
      if (deadline <= now().log)
        execute(ref, codec::encode(domain::pulse{}));
    if (!provider_answers)
      return;
    std::vector<std::pair<entity_ref, domain::charge_settled>> answers;
    for (auto open = charges_.begin(); open != charges_.end();) {
      auto settled = provider(open->second);
      if (settled)
        answers.emplace_back(open->first.first, *settled);
      open = settled ? charges_.erase(open) : std::next(open);
    }
    for (const auto& [session, settled] : answers)
      execute(session, codec::encode(settled));
  }

  void propose(partition_id, std::vector<partition::proposal> proposals) override {
    for (auto& p : proposals)
      if (accepts(p.from))
        execute(p.to, p.body, p.from);
  }

  void ask(partition_id, std::vector<partition::query> queries) override {
    for (const auto& q : queries)
      if (accepts(q.from))
        give_back({{q.from, index_, entity(q.to).ask(now(), q.body)}}, {});
  }

  void give_back(std::vector<partition::answer_out> answers, std::vector<partition::refusal_out> refusals) override {
    for (const auto& a : answers)
      ports_.at(port_of(a.to))->take({a}, {});
    for (const auto& r : refusals)
      ports_.at(port_of(r.to))->take({}, {r});
  }

  std::uint8_t add_port(actors::answer_port& port) override {
    ports_.push_back(&port);
    return static_cast<std::uint8_t>(ports_.size() - 1);
  }

  partition::origin origin_of(std::uint8_t port, std::uint64_t number) const override {
    return {node_id{1}, 1, std::uint64_t{port} << 56 | number};
  }

  const partition_map& assigned() const override { return assigned_; }

  partition_id partition_of(event_number) const override { return {0}; }

  void learn(const partition::slot_home&) override {}

  std::uint64_t route_version(partition_id) const override { return 0; }

private:
  entry_time now() const {
    auto since = std::chrono::duration_cast<milliseconds>(clock_.steady().time_since_epoch());
    return {log_time{} + since, clock_.wall(), level};
  }

  void deliver_notes() {
    for (const auto& note : std::exchange(notes_, {}))
      execute_entry(note.to, note.body, {});
  }

  bool accepts(const partition::origin& from) {
    if (!has_leader) {
      partition::refusal_out refusal;
      refusal.to = from;
      refusal.why = errc::not_leader;
      give_back({}, {refusal});
    }
    return has_leader;
  }

  actors::entity_shell& entity(const entity_ref& ref) {
    auto& shell = entities_[ref];
    if (!shell)
      shell = actors::make_entity(ref, {});
    return *shell;
  }

  /// An old level stands for planted bugs. Its rules would refuse today's commands, but not the same as a tell.
  partition::inbound inbound_of(const entity_ref& to, const std::string& body) const {
    if (level < domain::oldest_served_level && to.kind == entity_kind::event)
      return as_tell<domain::event_message>(body);
    if (level < domain::oldest_served_level && to.kind == entity_kind::session)
      return as_tell<domain::session_message>(body);
    return {0, body, {}};
  }

  template <class Message>
  static partition::inbound as_tell(const std::string& body) {
    return {0, {}, {std::make_shared<const Message>(codec::decode<Message>(body).value())}};
  }

  /// Runs the supersteps of one entry. As in a partition, publications precede the answer.
  void execute_entry(const entity_ref& to, const std::string& body, const partition::origin& from) {
    ++index_;
    std::vector<partition::answer_out> answers;
    std::vector<partition::publication_out> publications;
    std::optional<event_number> removed;
    std::map<entity_ref, std::vector<partition::inbound>> step{{to, {inbound_of(to, body)}}};
    while (!step.empty())
      for (auto& [ref, messages] : std::exchange(step, {})) {
        auto done = deliver(ref, std::move(messages));
        for (auto& t : done.tells)
          step[t.to].push_back({0, {}, std::move(t.body)});
        for (auto& a : done.answers)
          answers.push_back({from, index_, std::move(a.body)});
        for (auto& p : done.publications)
          publications.push_back({index_, std::move(p)});
        for (const auto& fact : done.facts)
          feed(index_, ref.event, fact);
        if (done.forget_group)
          removed = ref.event;
      }
    if (removed) {
      std::erase_if(entities_, [&](const auto& e) { return e.first.event == *removed; });
      std::erase_if(deadlines_, [&](const auto& e) { return e.first.event == *removed; });
      std::erase_if(charges_, [&](const auto& e) { return e.first.first.event == *removed; });
    }
    models_.take({0}, publications);
    if (from.node)
      give_back(std::move(answers), {});
  }

  /// Also records the entity's deadline, notes and charges.
  partition::delivered deliver(const entity_ref& to, std::vector<partition::inbound> messages) {
    partition::delivery d;
    d.to = to;
    d.index = d.as_of = index_;
    d.now = now();
    d.messages = std::move(messages);
    auto done = entity(to).deliver(d);
    deadlines_.erase(to);
    if (done.deadline)
      deadlines_.emplace(to, *done.deadline);
    notes_.insert(notes_.end(), done.notes.begin(), done.notes.end());
    for (const auto& e : done.effects) {
      charges_.erase({to, e.key});
      if (auto charge = e.body.empty() ? std::nullopt : codec::decode_charge(e.body))
        charges_.emplace(std::pair{to, e.key}, std::move(*charge));
    }
    return done;
  }

  const clock_source& clock_;
  actors::publication_port& models_;
  partition_map assigned_{1};
  std::vector<actors::answer_port*> ports_;
  log_index index_ = 0;
  std::map<entity_ref, std::unique_ptr<actors::entity_shell>> entities_;
  std::map<entity_ref, log_time> deadlines_;
  std::map<std::pair<entity_ref, std::string>, domain::charge> charges_; // open, by entity and effect key
  std::deque<partition::delivered::note> notes_;
};

} // namespace sluice::test
