#include "sluice-bench/local_cluster.hpp"

#include "sluice-bench/node_under_test.hpp"
#include "sluice-bench/setup.hpp"

#include <algorithm>
#include <stdexcept>
#include <thread>

namespace sluice::bench {

namespace {

constexpr std::chrono::seconds cluster_patience{60};

/// Polls `is_done`; throws if it stays false.
template <class Condition>
void await_cluster(const std::string& what, Condition is_done) {
  for (auto until = clock::now() + cluster_patience; !is_done();
       std::this_thread::sleep_for(std::chrono::milliseconds{20}))
    if (clock::now() > until)
      throw std::runtime_error{"timed out waiting for " + what + "; --keep-folder keeps the nodes' logs"};
}

} // namespace

local_cluster::local_cluster(const options& o, std::size_t bridges, bool has_tls)
    : options_{o}, has_tls_{has_tls}, folder_{o.folder} {
  if (o.keep_folder)
    folder_.keep();
  provider_ = start_provider(o, folder_.path(), provider_address_);
  std::vector<std::string> names;
  names.reserve(members + bridges);
  for (std::size_t i = 0; i < members + bridges; ++i)
    names.push_back(i < members ? "member-" + std::to_string(i + 1) : "bridge-" + std::to_string(i + 1 - members));
  if (has_tls) {
    std::vector<std::string> words{program_beside("sluicectl"), "cluster", "certs", "--out", folder_.path() / "tls"};
    words.insert(words.end(), names.begin(), names.end());
    if (child_process{words}.wait(cluster_patience) != 0)
      throw std::runtime_error{"sluicectl could not create the certificates"};
  }
  auto first_peer = "127.0.0.1:" + std::to_string(free_port());
  start(names.front(), {"--peer-listen", first_peer});
  for (std::size_t i = 1; i < names.size(); ++i) {
    auto token = admin().must("POST", "/admin/v1/cluster/actions/join", "{}").text("token");
    start(names[i], {"--role", i < members ? "member" : "bridge", "--join", first_peer, "--join-token", token});
    if (i + 1 == members)
      admin().must("POST", "/admin/v1/cluster/actions/replication", R"({"factor":3})");
  }
  await_replicas();
}

void local_cluster::start(const std::string& name, std::vector<std::string> words) {
  auto http = target_from("127.0.0.1:" + std::to_string(free_port()));
  http.has_tls = has_tls_;
  words.insert(words.begin(),
               {options_.node_program.empty() ? program_beside("sluiced") : options_.node_program, "--name", name,
                "--data", folder_.path() / name, "--listen", http.host, "--payment-provider", provider_address_});
  if (has_tls_) {
    std::string own = folder_.path() / "tls" / name;
    words.insert(words.end(), {"--tls-cert", own + ".crt", "--tls-key", own + ".key", "--cluster-cert", own + ".crt",
                               "--cluster-key", own + ".key", "--cluster-ca", folder_.path() / "tls" / "ca.crt"});
  }
  words.insert(words.end(), options_.node_words.begin(), options_.node_words.end());
  nodes_.push_back({name, http, child_process{words, {{}, folder_.path() / (name + ".log")}}});
  await(nodes_.back(), "/readyz");
}

void local_cluster::await(node_process& n, const std::string& path) {
  await_cluster(path + " on " + n.name, [&] {
    if (!n.process.running())
      throw std::runtime_error{n.name + " has stopped; --keep-folder keeps its log"};
    return plain_client{n.http, std::chrono::seconds{5}}.get(path).status == 200;
  });
}

void local_cluster::await_everywhere(const std::string& path) {
  for (auto& n : nodes_)
    await(n, path);
}

void local_cluster::await_replicas() {
  await_cluster("three replicas of every partition", [&] {
    auto status = admin().must("GET", "/admin/v1/cluster").json();
    const auto& partitions = status.find("partitions")->items;
    return !partitions.empty() && std::all_of(partitions.begin(), partitions.end(), [](const codec::document& p) {
      return p.find("leader")->integer != 0 && p.find("voters")->items.size() == members;
    });
  });
}

plain_client& local_cluster::admin() {
  if (!admin_) {
    auto running = std::find_if(nodes_.begin(), nodes_.end(), [](auto& n) { return n.process.running(); });
    if (running == nodes_.end())
      throw std::runtime_error{"all nodes have stopped; --keep-folder keeps their logs"};
    admin_ = std::make_unique<plain_client>(running->http);
    admin_->set_key(read_key(folder_.path() / nodes_.front().name / "admin.key"));
  }
  return *admin_;
}

std::size_t local_cluster::leader_of(const std::string& event) {
  auto found = nodes_.end();
  await_cluster("a leader of " + event, [&] {
    auto name = admin().get("/admin/v1/events/" + event + "/place").text("leader");
    found = std::find_if(nodes_.begin(), nodes_.end(), [&](const auto& n) { return n.name == name; });
    return found != nodes_.end();
  });
  return static_cast<std::size_t>(found - nodes_.begin());
}

void local_cluster::kill(std::size_t node) {
  nodes_[node].process.kill();
  admin_.reset();
}

} // namespace sluice::bench
