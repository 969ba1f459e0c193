#include "services/privacy/partition_service.hpp"

#include "actors/cluster_router.hpp"
#include "base/crypto/crypto.hpp"
#include "formats/codec/fact.hpp"
#include "services/privacy/feed_mentions.hpp"
#include "services/privacy/session_mentions.hpp"
#include "sluice/log_entry.pb.h"

namespace sluice::privacy {

partition_service::partition_service(const context& node, const purge_job& purges) : node_{node} {
  node.calls.answer_with<rpc::calls::mentions>([this](const rpc::calls::mentions& q, const auto& done) {
    constexpr std::size_t waiting_max = 100;
    auto read = [this, search = q.body.record, done] { done(rpc::calls::mentions::answer{find(search)}); };
    if (!led(q.body.record.partition) || !reader_.run(std::move(read), waiting_max))
      done(rpc::not_the_leader());
  });
  node.calls.answer_with<rpc::calls::erasure_step>(
      [this](const rpc::calls::erasure_step& q, auto done) { log_step(q.body.record, std::move(done)); });
  node.calls.answer_with<rpc::calls::purge_progress>(
      [this, &purges](const rpc::calls::purge_progress& q, const auto& done) {
        if (auto status = led(q.partition))
          return done(rpc::calls::purge_progress::answer{status->applied, purges.rewritten()});
        done(rpc::not_the_leader());
      });
}

rpc::calls::mentions::page partition_service::find(const rpc::calls::mentions::search& search) const {
  node_.log.drain_feed();
  auto found = search.user.empty() ? find_everybody(node_.store, search.partition, search.after,
                                                    {search.events.begin(), search.events.end()})
                                   : find_user(node_.store, search.partition, search.after, search.user);
  if (!search.user.empty() && found.next == 0) {
    for (auto event : events_with_session(search.partition, search.user))
      found.users[event].insert(search.user);
    for (auto event : events_on(node_.store, storage::shelf_part::stretches))
      if (!found.users.contains(event) && node_.routes.partition_of(event) == search.partition &&
          history_names(node_.store, event, search.user))
        found.users[event].insert(search.user);
  }
  rpc::calls::mentions::page page{{}, found.next};
  for (const auto& [event, users] : found.users)
    page.found.push_back({event, {users.begin(), users.end()}});
  return page;
}

std::set<event_number> partition_service::events_with_session(partition_id partition, const std::string& user) const {
  std::set<event_number> events;
  for (auto catalogue = node_.models.catalogue(); const auto& entry : catalogue->events)
    if (node_.routes.partition_of(entry.number) == partition)
      events.insert(entry.number);
  auto status = node_.statuses.of(partition).value_or(partition::status{});
  return find_sessions(node_.store, partition, status.checkpoint_index, status.applied, events, user);
}

void partition_service::log_step(const rpc::calls::erasure_step::request& request,
                                 rpc::rpc_channel::on_answer<rpc::calls::erasure_step> done) {
  auto record = codec::decode_fact(request.record);
  bool is_valid = request.record.empty() || (record && std::holds_alternative<domain::users_erased>(*record));
  if (!is_valid || !led(request.partition))
    return done(rpc::declined());
  std::uint64_t token = 0;
  crypto::fill_random(&token, sizeof token);
  proto::PartitionStep step;
  step.mutable_erasure()->set_token(token);
  step.mutable_erasure()->set_event(request.event.value);
  step.mutable_erasure()->set_record(request.record);
  partition::proposal p;
  p.is_step = true;
  p.body = step.SerializeAsString();
  node_.statuses.await(
      request.partition, [token](const partition::status& s) { return s.erasure_token == token; },
      std::chrono::steady_clock::now() + rpc::calls::erasure_step::timeout - std::chrono::seconds{1},
      [done = std::move(done)](const std::optional<partition::status>& executed) {
        done(executed ? result<rpc::calls::accepted>{rpc::calls::accepted{}} : rpc::declined());
      });
  node_.routes.local().propose(request.partition, {std::move(p)});
}

std::optional<partition::status> partition_service::led(partition_id partition) const {
  auto status = node_.statuses.of(partition);
  return status && status->leading ? status : std::nullopt;
}

} // namespace sluice::privacy
