// Moving events between partitions. Operators may ask any node; the leader of the event's present partition decides.
#include "control/cluster.hpp"

#include "core/slot.hpp"
#include "rpc/cluster_admin.hpp"

#include <utility>

namespace sluice::node {

namespace {

using prospect = partition::slot_prospect;
using moving = rpc::move_state;

constexpr int tries_max = 8; // partitions to ask, each named by the one before it

} // namespace

void cluster::move(event_number event, partition_id to, const rpc::on_moved& done) {
  move(event, to, 1, done);
}

void cluster::move(event_number event, partition_id to, int tries, const rpc::on_moved& done) {
  auto at = parts_.routes->partition_of(event);
  auto leader = parts_.routes->leader_of(at);
  if (!leader)
    return done(moving::impossible, "partition " + std::to_string(at.value) + " has no leader right now; try again");
  auto go_on = [this, event, at, to, tries, done](const std::optional<question::move::answer>& told) {
    if (!told)
      return done(moving::impossible, "the partition's leader does not answer; try again");
    switch (told->is) {
    case prospect::kind::done:
      return done(moving::done, {});
    case prospect::kind::possible:
      return done(moving::begun, {});
    case prospect::kind::under_way:
      return done(moving::under_way, {});
    case prospect::kind::elsewhere:
      parts_.routes->learn({slot_of(event), at, told->where});
      if (tries < tries_max)
        return move(event, to, tries + 1, done);
      return done(moving::impossible, "the event keeps changing partitions; try again");
    case prospect::kind::impossible:
      break;
    }
    done(moving::impossible, told->why);
  };
  parts_.asked->ask(leader, question::move{at, slot_of(event), to}, go_on);
}

void cluster::answer(const question::move& q, const questions::on_answer<question::move>& done) {
  bool makes_sense = q.slot.value < slot_count && q.to.value < parts_.routes->assigned().partitions();
  if (!makes_sense || !parts_.routes->local().handle_of(q.at))
    return done(std::nullopt);
  // The move needs a leader in the target partition and in the catalogue's; without one the event would stand still.
  for (auto needed : {q.to, partition_id{0}})
    if (q.at != q.to && !parts_.routes->leader_of(needed))
      return done({{prospect::kind::impossible,
                    {},
                    "partition " + std::to_string(needed.value) + " has no leader right now; try again"}});
  tell(q.at, actors::move_slot_to{{q.slot, q.to}, [done](const prospect& p) { done({{p.is, p.where, p.why}}); }});
}

// ---- finding an event -----------------------------------------------------------------------------------------------

void cluster::place(event_number event, on_placed done) {
  find(event, 1, [this, done = std::move(done)](const whereabouts& f) {
    if (!f.at)
      return done(std::nullopt);
    done({{*f.at, name_of(parts_.routes->leader_of(*f.at)), f.moving_to}});
  });
}

void cluster::find(event_number event, int tries, const std::function<void(const whereabouts&)>& done) {
  auto at = parts_.routes->partition_of(event);
  auto leader = parts_.routes->leader_of(at);
  if (!leader)
    return done({});
  auto go_on = [this, event, at, tries, done](const std::optional<question::find::answer>& told) {
    using state = question::find::state;
    if (!told)
      return done({});
    switch (told->is) {
    case state::here:
    case state::nothing:
      return done({at, std::nullopt, told->is == state::here});
    case state::leaving:
      return done({at, told->other, true});
    case state::arriving:
      return done({told->other, at, true});
    case state::elsewhere:
      break;
    }
    parts_.routes->learn({slot_of(event), at, told->other});
    if (tries >= tries_max)
      return done({});
    find(event, tries + 1, done);
  };
  parts_.asked->ask(leader, question::find{at, event}, go_on);
}

void cluster::answer(const question::find& q, const questions::on_answer<question::find>& done) {
  if (!q.event || !parts_.routes->local().handle_of(q.at))
    return done(std::nullopt);
  auto look = [q, done](const partition::core& core) {
    using stage = partition::slot_state::stage;
    using state = question::find::state;
    const auto* s = core.slots().find(q.event);
    auto home = core.slots().home_of(q.event);
    if (!core.leading())
      done(std::nullopt);
    else if (core.slots().is_here(q.event))
      done({{core.knows(q.event) ? state::here : state::nothing, q.at}});
    else if (home)
      done({{state::elsewhere, home->partition}});
    else
      done({{s->where == stage::leaving ? state::leaving : state::arriving, s->peer}});
  };
  tell(q.at, actors::look_inside{std::move(look)});
}

/// Lists all slots that have ever moved to or from the partition. If a backup gets the same text before and after
/// copying, no slot moved in between.
void cluster::answer(const question::slots& q, const questions::on_answer<question::slots>& done) {
  if (!parts_.routes->local().handle_of(q.at))
    return done(std::nullopt);
  auto look = [done](const partition::core& core) {
    if (!core.leading())
      return done(std::nullopt);
    std::string text = core.status().moving_slots > 0 ? "moving" : "settled";
    for (const auto& [slot, s] : core.slots().all())
      text += " " + std::to_string(slot.value) + ":" + std::to_string(s.peer.value) + "/" + std::to_string(s.since);
    done(std::move(text));
  };
  tell(q.at, actors::look_inside{std::move(look)});
}

} // namespace sluice::node
