#include "actors/entity_shell.hpp"

#include "actors/fault_site.hpp"
#include "base/core/assert.hpp"
#include "base/core/overloaded.hpp"
#include "domain/model/effects.hpp"
#include "domain/model/feature_level.hpp"
#include "formats/codec/area.hpp"
#include "formats/codec/catalogue.hpp"
#include "formats/codec/consumers.hpp"
#include "formats/codec/event.hpp"
#include "formats/codec/fact.hpp"
#include "formats/codec/message.hpp"
#include "formats/codec/ranking.hpp"
#include "formats/codec/seat_block.hpp"
#include "formats/codec/session.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace sluice::actors {

namespace {

/// As the message type of the entity that it is for, which opens the box.
partition::boxed_message boxed_tell(decltype(domain::tell::body)&& body) {
  return std::visit(
      []<class Message>(Message& m) { return partition::boxed_message{std::make_shared<const Message>(std::move(m))}; },
      body);
}

/// Moves a machine's effects into the partition's result, each kind into its own list.
void carry(domain::effects& effects, std::uint32_t ordinal, partition::delivered& out) {
  if (out.facts.empty())
    out.facts.reserve(static_cast<std::size_t>(
        std::ranges::count_if(effects, [](const auto& e) { return std::holds_alternative<domain::fact>(e); })));
  for (auto& e : effects)
    std::visit(overloaded{
                   [&](domain::answer& a) {
                     out.answers.push_back({ordinal, box(std::move(a.body))});
                   },
                   [&](domain::tell& t) {
                     out.tells.push_back({ordinal, std::move(t.to), boxed_tell(std::move(t.body)), t.is_deferred});
                   },
                   [&](domain::note& n) {
                     auto bytes = std::visit([](const auto& body) { return codec::encode(body); }, n.body);
                     out.notes.push_back({std::move(n.to), std::move(bytes)});
                   },
                   [&](domain::publish& p) { out.publications.push_back(box(std::move(p.body))); },
                   [&](domain::charge& c) {
                     out.effects.push_back({codec::charge_key(c.reservation, c.step), codec::encode(c)});
                   },
                   [&](domain::charge_closed& c) {
                     out.effects.push_back({codec::charge_key(c.reservation, c.step), {}});
                   },
                   [&](domain::fact& f) { out.facts.push_back(codec::encode(f)); },
                   [&](domain::forget_group&) { out.forget_group = true; },
               },
               e);
  effects.clear();
}

/// A bridge can hear of an activation before the leader that stamps the entry. The machine would then execute a new command by
/// the rules of the old level. Released levels must replay as they did.
template <class Message>
bool is_ahead_of(const entry_time& now, const Message& command) {
  return now.level < domain::feature_level() &&
         std::visit([](const auto& body) { return domain::level_of(body); }, command) >=
             std::max(domain::checked_commands_level, now.level + 1);
}

/// Empty between calls. One for each thread, not for each entity: an effect is large, and there are many sessions.
domain::effects& effects_buffer() {
  thread_local domain::effects buffer;
  return buffer;
}

template <class Machine>
class hosted final : public entity_shell {
public:
  hosted(const entity_ref& ref, const loaded_pieces& pieces, bool owes_all)
      : machine_{codec::load(ref, pieces, static_cast<const Machine*>(nullptr))}, owes_all_{owes_all} {}

  partition::delivered deliver(const partition::delivery& d) override {
    auto& effects = effects_buffer();
    partition::delivered done;
    done.index = d.index;
    done.step = d.step;
    done.position = d.position;
    domain::moment at{d.now, d.as_of};
    machine_.begin(at, effects);
    carry(effects, d.messages.front().ordinal, done);
    for (const auto& m : d.messages) {
      if (m.tell.body) {
        machine_.apply(at, *static_cast<const typename Machine::message*>(m.tell.body.get()), effects);
      } else if (auto command = codec::decode<typename Machine::message>(m.command)) {
        if (is_ahead_of(d.now, *command)) // the bridge sends it again
          effects.push_back(domain::answer{domain::refusal{errc::not_leader, {}, {}}});
        else
          machine_.apply(at, *command, effects);
      } else {
        if (codec::is_from_newer_version(m.command)) {
          current_fault_site = {};
          fail_stop("a command at index " + std::to_string(d.index) + " for " + to_string(d.to) +
                        " was written by another version: " + codec::describe_message(m.command).substr(0, 300),
                    __FILE__, __LINE__);
        }
        // Bridges and log_guard keep unusable commands out of the log. If one gets in, every replica refuses it:
        // stopping would not help, since each restart executes the log again.
        effects.push_back(domain::answer{domain::refusal{errc::bad_request, {}, {}}});
      }
      carry(effects, m.ordinal, done);
    }
    machine_.finish(at, effects);
    carry(effects, d.messages.back().ordinal, done);
    done.deadline = machine_.next_deadline(d.now);
    return done;
  }

  record_pieces save() override {
    auto changed = codec::save_changed(machine_);
    if (!std::exchange(owes_all_, false))
      return changed;
    auto all = codec::save_all(machine_);
    std::set<std::uint32_t> there;
    for (const auto& piece : all)
      there.insert(piece.number);
    for (auto& piece : changed)
      if (!there.contains(piece.number))
        all.push_back(std::move(piece)); // removed since it was loaded
    return all;
  }

  record_pieces save_all() const override { return codec::save_all(machine_); }

  std::vector<partition::boxed_publication> publish_all(const entry_time& now) override {
    auto& effects = effects_buffer();
    partition::delivered out;
    machine_.publish_all(now, effects);
    carry(effects, 0, out);
    return std::move(out.publications);
  }

  partition::boxed_reply ask(const entry_time& now, const std::string& query) override {
    if constexpr (requires { typename Machine::query; })
      if (auto known = codec::decode<typename Machine::query>(query))
        return box(machine_.ask(now, *known));
    return box(domain::refusal{errc::bad_request, {}, {}});
  }

  std::string describe() const override { return codec::describe(machine_); }

private:
  Machine machine_;
  bool owes_all_ = false;
};

template <class Body, class Box>
Box boxed_as(Body body) {
  return Box{std::make_shared<const Body>(std::move(body))};
}

} // namespace

std::unique_ptr<entity_shell> make_entity(const entity_ref& ref, const loaded_pieces& pieces, bool owes_all) {
  switch (ref.kind) {
  case entity_kind::event:
    return std::make_unique<hosted<domain::event>>(ref, pieces, owes_all);
  case entity_kind::seat_block:
    return std::make_unique<hosted<domain::seat_block>>(ref, pieces, owes_all);
  case entity_kind::area:
    return std::make_unique<hosted<domain::area>>(ref, pieces, owes_all);
  case entity_kind::session:
    return std::make_unique<hosted<domain::session>>(ref, pieces, owes_all);
  case entity_kind::catalogue:
    return std::make_unique<hosted<domain::catalogue>>(ref, pieces, owes_all);
  case entity_kind::ranking:
    return std::make_unique<hosted<domain::ranking>>(ref, pieces, owes_all);
  case entity_kind::consumers:
    return std::make_unique<hosted<domain::consumers>>(ref, pieces, owes_all);
  }
  fail_stop("an entity of an unknown kind was addressed: " + to_string(ref), __FILE__, __LINE__);
}

partition::boxed_reply box(domain::reply r) {
  return boxed_as<domain::reply, partition::boxed_reply>(std::move(r));
}

partition::boxed_publication box(domain::publication p) {
  return boxed_as<domain::publication, partition::boxed_publication>(std::move(p));
}

const domain::reply& unbox(const partition::boxed_reply& b) {
  return *static_cast<const domain::reply*>(b.body.get());
}

const domain::publication& unbox(const partition::boxed_publication& b) {
  return *static_cast<const domain::publication*>(b.body.get());
}

} // namespace sluice::actors
