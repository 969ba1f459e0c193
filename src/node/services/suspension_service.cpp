#include "node/services/suspension_service.hpp"

#include "cluster/partition/wire.hpp"
#include "node/monitoring/health_observation.hpp"
#include "services/control/partition_summary.hpp"

#include <algorithm>

namespace sluice::node {

suspension_service::suspension_service(const parts& p) : parts_{p} {
  p.calls.answer_with<rpc::calls::release>([this](const auto& call, const auto& done) { log_release(call, done); });
  p.jobs.every(std::chrono::seconds{1}, "suspensions", [this](auto) { mark_events(); });
}

void suspension_service::mark_events() {
  std::set<event_number> suspended;
  auto statuses = parts_.peers.observer().fresh_statuses();
  for (const auto& p : control::summarise_partitions(statuses))
    for (const auto& fault : p.status->suspensions())
      suspended.insert({fault.unit().event()});
  marked_.insert(suspended.begin(), suspended.end());
  for (auto number : marked_)
    if (auto event = parts_.models.find(number))
      event->set_suspended(suspended.contains(number));
  marked_ = std::move(suspended);
}

void suspension_service::release(const std::string& name, const rpc::on_done& done) const {
  auto statuses = parts_.peers.observer().fresh_statuses();
  for (const auto& p : control::summarise_partitions(statuses))
    for (const auto& fault : p.status->suspensions())
      if (name_of_unit(partition::decode(fault.unit()), *parts_.models.catalogue()) == name)
        return parts_.calls.ask_leader(
            {p.id}, rpc::calls::release{{p.id}, fault.index(), {fault.unit().event()}}, [done](const auto& reply) {
              done(reply ? "" : "the leader of its partition does not answer; see: sluicectl cluster status");
            });
  done("event '" + name + "' is not suspended; `sluicectl cluster status` lists those that are");
}

void suspension_service::log_release(const rpc::calls::release& call,
                                     const rpc::rpc_channel::on_answer<rpc::calls::release>& done) const {
  auto status = parts_.statuses.of(call.at);
  if (!status || !status->leading)
    return done(rpc::not_the_leader());
  auto is_meant = [call](const partition::entry_fault& f) {
    return f.index == call.index && f.unit.event == call.event;
  };
  for (const auto& fault : status->suspensions)
    if (is_meant(fault))
      parts_.routes.local().propose(call.at, {partition::release_of(fault)});
  parts_.statuses.await(
      call.at, [is_meant](const partition::status& s) { return std::ranges::none_of(s.suspensions, is_meant); },
      std::chrono::steady_clock::now() + std::chrono::seconds{2},
      [done](const std::optional<partition::status>& executed) {
        done(executed ? result<rpc::calls::accepted>{rpc::calls::accepted{}} : rpc::declined());
      });
}

} // namespace sluice::node
