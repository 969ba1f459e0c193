#include "services/control/event_locator.hpp"

#include "base/core/slot.hpp"
#include "services/control/cluster_observer.hpp"
#include "services/control/local_partitions.hpp"

#include <optional>
#include <string>
#include <utility>

namespace sluice::control {

namespace {

using rpc::rpc_channel;
using prospect = partition::slot_prospect;

// ---- replies, from their form on the wire ----

std::optional<move_reply> reply_from(const result<rpc::calls::move::answer>& answer) {
  if (!answer)
    return std::nullopt;
  switch (answer->is) {
  case prospect::kind::done:
    return move_reply{{move_progress::done}};
  case prospect::kind::possible:
    return move_reply{{move_progress::begun}};
  case prospect::kind::under_way:
    return move_reply{{move_progress::under_way}};
  case prospect::kind::elsewhere:
    return move_reply{.elsewhere = answer->where};
  case prospect::kind::not_now:
    return move_reply{{move_progress::not_now, answer->why}};
  case prospect::kind::impossible:
    break;
  }
  return move_reply{{move_progress::impossible, answer->why}};
}

std::optional<locate_reply> reply_from(const result<rpc::calls::find::answer>& answer) {
  using state = rpc::calls::find::state;
  if (!answer)
    return std::nullopt;
  switch (answer->is) {
  case state::here:
    return locate_reply{locate_reply::kind::here, answer->other};
  case state::nothing:
    return locate_reply{locate_reply::kind::no_data, answer->other};
  case state::leaving:
    return locate_reply{locate_reply::kind::leaving, answer->other};
  case state::arriving:
    return locate_reply{locate_reply::kind::arriving, answer->other};
  case state::elsewhere:
    break;
  }
  return locate_reply{locate_reply::kind::elsewhere, answer->other};
}

// ---- a leader's answers ----

void answer_move(actors::cluster_router& routes, const rpc::calls::move& q,
                 const rpc_channel::on_answer<rpc::calls::move>& done) {
  bool is_valid = q.slot.value < slot_count && q.to.value < routes.assigned().partitions();
  if (!is_valid || !routes.local().handle_of(q.at))
    return done(rpc::not_the_leader());
  if (auto why = why_not_move(q.at, q.to, routed_leaders(routes)); !why.empty())
    return done(rpc::calls::move::answer{prospect::kind::not_now, {}, std::move(why)});
  tell_partition(routes, q.at, actors::move_slot_to{{q.slot, q.to}, [done](const prospect& p) {
                                                      done(rpc::calls::move::answer{p.is, p.where, p.why});
                                                    }});
}

void answer_find(actors::cluster_router& routes, const rpc::calls::find& q,
                 const rpc_channel::on_answer<rpc::calls::find>& done) {
  if (!q.event || !routes.local().handle_of(q.at))
    return done(rpc::not_the_leader());
  auto look = [q, done](const partition::core& core) {
    using stage = partition::slot_state::stage;
    using state = rpc::calls::find::state;
    const auto* s = core.slots().find(q.event);
    auto home = core.slots().home_of(q.event);
    if (!core.leading())
      done(rpc::not_the_leader());
    else if (core.slots().is_here(q.event))
      done(rpc::calls::find::answer{core.knows(q.event) ? state::here : state::nothing, q.at});
    else if (home)
      done(rpc::calls::find::answer{state::elsewhere, home->partition});
    else
      done(rpc::calls::find::answer{s->where == stage::leaving ? state::leaving : state::arriving, s->peer});
  };
  tell_partition(routes, q.at, actors::look_inside{std::move(look)});
}

/// Lists all slots that have ever moved to or from the partition. If a backup gets the same answer before and after
/// copying, no slot moved in between.
void answer_slots(actors::cluster_router& routes, const rpc::calls::slots& q,
                  const rpc_channel::on_answer<rpc::calls::slots>& done) {
  if (!routes.local().handle_of(q.at))
    return done(rpc::not_the_leader());
  auto look = [done](const partition::core& core) {
    if (!core.leading())
      return done(rpc::not_the_leader());
    rpc::calls::slots::answer summary{core.status().moving_slots > 0, {}};
    for (const auto& [slot, s] : core.slots().all())
      summary.history +=
          " " + std::to_string(slot.value) + ":" + std::to_string(s.peer.value) + "/" + std::to_string(s.since);
    done(std::move(summary));
  };
  tell_partition(routes, q.at, actors::look_inside{std::move(look)});
}

} // namespace

event_locator::event_locator(actors::cluster_router& routes, rpc::rpc_channel& calls) : routes_{routes}, calls_{calls} {
  calls_.answer_with<rpc::calls::move>([this](const auto& q, const auto& done) { answer_move(routes_, q, done); });
  calls_.answer_with<rpc::calls::find>([this](const auto& q, const auto& done) { answer_find(routes_, q, done); });
  calls_.answer_with<rpc::calls::slots>([this](const auto& q, const auto& done) { answer_slots(routes_, q, done); });
}

void event_locator::locate(event_number event, const on_located& done, int attempt) {
  auto at = routes_.partition_of(event);
  auto leader = routes_.leader_of(at);
  if (!leader)
    return done({});
  calls_.ask(leader, rpc::calls::find{at, event}, [this, event, at, attempt, done](const auto& answer) {
    auto next = after_locate(at, attempt, reply_from(answer));
    if (next.redirect)
      routes_.learn({slot_of(event), at, *next.redirect});
    if (next.result)
      return done(*next.result);
    locate(event, done, attempt + 1);
  });
}

void event_locator::move(event_number event, partition_id to, const on_moved& done, int attempt) {
  auto at = routes_.partition_of(event);
  auto leader = routes_.leader_of(at);
  if (!leader)
    return done({move_progress::not_now, no_leader_message(at)});
  calls_.ask(leader, rpc::calls::move{at, slot_of(event), to},
             [this, event, at, to, attempt, done](const auto& answer) {
               auto next = after_move(attempt, reply_from(answer));
               if (next.redirect)
                 routes_.learn({slot_of(event), at, *next.redirect});
               if (next.result)
                 return done(*next.result);
               move(event, to, done, attempt + 1);
             });
}

} // namespace sluice::control
