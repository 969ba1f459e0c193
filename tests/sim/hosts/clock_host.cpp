#include "sim/hosts/clock_host.hpp"

#include "sim/hosts/sim_cluster.hpp"

namespace sluice::simulation {

namespace {

std::vector<node_id> nodes_other_than(node_id self, std::uint32_t nodes) {
  std::vector<node_id> others;
  for (std::uint32_t n = 1; n <= nodes; ++n)
    if (n != self.value)
      others.push_back({n});
  return others;
}

} // namespace

clock_host::clock_host(scene& run, sim_node& node)
    : run_{run}, node_{node}, dice_{mix(run.options.seed ^ (node.incarnation() * 8 + node.id().value))},
      peers_{nodes_other_than(node.id(), run.settings.nodes)}, agreement_{read(), true, peers_} {
  node_.clock().after(0, [this] { step(); });
}

control::clock_reading clock_host::read() const {
  return {node_.steady(), run_.wall(node_.id()) + std::chrono::microseconds{run_.time.now() % ms}};
}

micros clock_host::link_time() {
  return dice_.between(run_.settings.link_time_min, run_.settings.link_time_max);
}

void clock_host::step() {
  agreement_.step(read());
  for (auto peer : peers_)
    ask(peer);
  node_.clock().after(control::clock_agreement::interval.count() * ms, [this] { step(); });
}

void clock_host::ask(node_id peer) {
  node_.clock().after(link_time(), [this, peer, asked = node_.steady()] {
    auto& other = node_.home().node(peer);
    const auto& net = node_.home().net();
    if (!other.up() || other.clock().paused() || net.is_cut(node_.id(), peer) || net.is_cut(peer, node_.id()))
      return;
    const auto& host = *other.compared_clock();
    node_.clock().after(link_time(), [this, peer, asked, report = host.agreement_.report(host.read())] {
      agreement_.on_answer(read(), peer, asked, report);
    });
  });
}

} // namespace sluice::simulation
