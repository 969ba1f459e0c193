// A replica asks for votes only where its node has compared clocks.
#include "actors/one_partition.hpp"

namespace partition_votes_test {

using namespace sluice;
using namespace std::chrono_literals;

struct recording_peers final : actors::peer_port {
  std::set<node_id> asked_for_vote;

  void send(partition_id, node_id to, const raft::message& m) override {
    if (std::holds_alternative<raft::vote_request>(m))
      asked_for_vote.insert(to);
  }

  void load(partition_id, const raft::load&) override {}

  void fetch(partition_id, const partition::fetch_out&) override {}

  void leads(partition_id, log_term) override {}

  void follows(partition_id, log_term, node_id) override {}

  void report(partition_id, const partition::fault_report&) override {}

  void compare(partition_id, const partition::hash_out&) override {}

  void pull(partition_id, const partition::slot_pull&) override {}
};

TEST_CASE("partition: it asks a node for its vote only after their clocks were compared", "[actors][clock]") {
  test::temp_folder folder;
  storage::rocks_settings settings;
  settings.folder = folder.path();
  storage::rocks_store store{settings};
  storage::log_writer log{store, [](const std::vector<storage::durable>&) {}};
  recording_peers peers;
  std::set<node_id> compared;
  partition::reading now{host_time{1'000s}, wall_time_from_ms(1'800'000'000'000)};

  actors::partition_services services;
  services.store = &store;
  services.log = &log;
  services.peers = &peers;
  services.clock = [&] { return now; };
  services.has_compared_clock = [&](node_id peer) { return compared.contains(peer); };
  partition::config c;
  c.consensus.self = node_id{1};
  c.assigned = [](event_number) { return partition_id{0}; };
  raft::membership members{{node_id{1}, node_id{2}, node_id{3}}, {}};

  caf::actor_system_config config;
  config.set("scheduler.policy", caf::atom("testing"));
  caf::actor_system system{config};
  auto& scheduler = dynamic_cast<caf::scheduler::test_coordinator&>(system.scheduler());
  auto replica = caf::actor_cast<actors::partition_actor>(
      system.spawn<actors::partition_host>(c, actors::start_from(store.recover({0}), members, true), services));
  auto pass_election_timeouts = [&] {
    for (int i = 0; i < 300; ++i) {
      now.host += 10ms;
      scheduler.advance_time(10ms);
      scheduler.run();
    }
  };

  pass_election_timeouts();
  CHECK(peers.asked_for_vote.empty());
  compared.insert(node_id{3});
  pass_election_timeouts();
  CHECK(peers.asked_for_vote == compared);

  caf::anon_send(replica, actors::stop_partition{[] {}});
  scheduler.run();
  log.stop();
}

} // namespace partition_votes_test
