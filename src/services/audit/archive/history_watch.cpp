#include "services/audit/archive/history_watch.hpp"

#include "actors/cluster_router.hpp"
#include "base/core/time/wall_clock.hpp"
#include "base/json/times.hpp"
#include "base/logging/logging.hpp"
#include "platform/history/replay.hpp"

#include <algorithm>

namespace sluice::audit {

namespace {

error gap_around(const std::deque<history::stretch>& all, wall_time at) {
  auto before = std::find_if(all.rbegin(), all.rend(), [at](const auto& s) { return s.from <= at; });
  auto next = before.base();
  if (before == all.rend() || next == all.end())
    return {errc::node_not_ready, "the history of that time has not been recorded yet"};
  return {errc::bad_value, "the event's leader has no history between " + json::to_text(before->until) + " and " +
                               json::to_text(next->from) +
                               ": the event moved, or that node was down. Use one of these two times"};
}

} // namespace

history_watch::history_watch(parts p)
    : parts_{p}, recorder_{*parts_.store, *parts_.store,
                           [map = parts_.routes->assigned()](event_number e) { return map.of_event(e); }} {
  for (const auto& [event, all] : recorder_.stretches())
    logged_[event] = all.back().number;
}

void history_watch::look() {
  queue_.run(
      [this] {
        std::lock_guard lock{lock_};
        record();
      },
      1);
}

void history_watch::record() {
  std::map<event_number, history::recorder::wish> wishes;
  for (const auto& event : parts_.models->all())
    if (auto plan = event->summary(); plan && plan->definition().history != domain::history_span::off)
      wishes[event->number()] = {parts_.routes->partition_of(event->number()), length_of(plan->definition().history)};
    else if (plan)
      recorder_.forget(event->number());
  for (const auto& [event, all] : recorder_.stretches())
    if (parts_.models->exists(event)) // one that is not loaded keeps its last setting
      wishes.try_emplace(event, history::recorder::wish{parts_.routes->partition_of(event), all.back().kept});
  auto catalogue = parts_.models->catalogue();
  for (const auto& former : catalogue->former_events) {
    wishes.erase(former.number);
    recorder_.forget(former.number);
  }
  auto statuses = parts_.statuses->all();
  std::map<partition_id, history::recorder::replica> replicas;
  for (std::uint32_t p = 0; p < statuses.size(); ++p)
    if (statuses[p].applied > 0 && !statuses[p].halted)
      replicas[{p}] = {statuses[p].applied, statuses[p].checkpoint, statuses[p].suspensions};
  for (auto partition : recorder_.pass(wishes, replicas, wall_now()))
    if (const auto& s = statuses[partition.value]; !s.checkpointing && s.moving_slots == 0)
      if (auto replica = parts_.routes->local().handle_of(partition))
        caf::anon_send(replica, actors::checkpoint_please{});
  log_beginnings();
}

void history_watch::forget(const std::function<bool(event_number)>& is_meant) {
  std::lock_guard lock{lock_};
  std::vector<event_number> meant;
  for (const auto& [event, all] : recorder_.stretches())
    if (is_meant(event))
      meant.push_back(event);
  for (auto event : meant)
    recorder_.forget(event);
}

void history_watch::log_beginnings() {
  auto logged = std::exchange(logged_, {});
  for (const auto& [number, all] : recorder_.stretches()) {
    const auto& s = all.back();
    logged_[number] = s.number;
    const auto* before = all.size() > 1 ? &all[all.size() - 2] : nullptr;
    if (logged[number] == s.number || (before != nullptr && before->overlaps(s)))
      continue;
    auto event = parts_.models->find(number);
    if (auto plan = event ? event->summary() : nullptr)
      logging::info("history.began event={} partition={} index={}", plan->definition().id, s.partition.value, s.first);
  }
}

result<past_entities> history_watch::entities_at(const views::plan_view& plan, const std::vector<entity_ref>& wanted,
                                                 wall_time at) {
  if (plan.definition().history == domain::history_span::off)
    return error{
        errc::action_not_allowed,
        "the event keeps no history: give its file `history: week`, for example. The queue, stock and reservations can be replayed without the state"};
  std::lock_guard lock{lock_};
  auto replicas = parts_.statuses->all();
  record();
  auto known = recorder_.stretches().find(plan.placed().number);
  if (known == recorder_.stretches().end())
    return gap_around({}, at);
  const auto& all = known->second;
  past_entities then{all.front().from};
  for (const auto& s : all)
    then.earliest = std::min(then.earliest, s.from);
  if (at < then.earliest)
    return error{errc::bad_value,
                 "the history at the event's leader does not go back to " + json::to_text(at) +
                     " (a replay without the state does, and another leader may); its earliest moment is " +
                     json::to_text(then.earliest)};
  const auto* stretch = history::stretch_for(all, at);
  auto is_up_to_date = [&](const history::stretch& s) {
    return s.partition == parts_.routes->partition_of(s.event) && s.last >= replicas.at(s.partition.value).applied;
  };
  if (stretch == nullptr || (at > stretch->until && !is_up_to_date(*stretch)))
    return gap_around(all, at);
  history::replay again{*parts_.store, *stretch, at};
  for (const auto& of : wanted)
    then.states[of] = again.entity(of).describe();
  return then;
}

} // namespace sluice::audit
