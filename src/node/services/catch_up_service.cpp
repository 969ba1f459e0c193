#include "node/services/catch_up_service.hpp"

#include "platform/rpc/derived_state_calls.hpp"

#include <set>

namespace sluice::node {

namespace {

template <class Call>
void await_nodes(rpc::rpc_channel& calls, const std::vector<node_id>& nodes, const std::function<void()>& done) {
  std::vector<std::pair<node_id, Call>> requests;
  requests.reserve(nodes.size());
  for (auto to : nodes)
    requests.emplace_back(to, Call{});
  calls.gather(requests, [done](const auto&) { done(); });
}

} // namespace

catch_up_service::catch_up_service(parts p) : parts_{std::move(p)} {
  parts_.calls.answer_with<rpc::calls::round_trip>([](const auto&, const auto& done) { done(rpc::calls::accepted{}); });
  parts_.calls.answer_with<rpc::calls::catch_up>(
      [this](const auto&, const auto& done) { catch_up([done] { done(rpc::calls::accepted{}); }); });
}

void catch_up_service::catch_up(std::function<void()> done) {
  std::set<std::optional<node_id>> leaders;
  for (partition_id partition{0}; partition.value < parts_.calls.partitions(); ++partition.value)
    leaders.insert(parts_.calls.destination_for(partition));
  auto nodes = parts_.reachable_others();
  std::erase_if(nodes, [&leaders](node_id other) { return !leaders.contains(other); });
  await_nodes<rpc::calls::round_trip>(parts_.calls, nodes, [this, done = std::move(done)] {
    parts_.refresh();
    done();
  });
}

void catch_up_service::catch_up_everywhere(std::function<void()> done) {
  auto nodes = parts_.reachable_others();
  nodes.push_back(parts_.calls.self());
  await_nodes<rpc::calls::catch_up>(parts_.calls, nodes, done);
}

} // namespace sluice::node
