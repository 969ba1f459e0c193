// What a node makes of the statuses of others, its shared settings, and its metrics text.
#include "node/config/shared_settings.hpp"
#include "node/monitoring/health_observation.hpp"
#include "node/monitoring/prometheus_text.hpp"
#include "platform/diagnosis/diagnose.hpp"

#include <catch2/catch.hpp>

#include <limits>

namespace health_test {

using namespace sluice;
using namespace sluice::node;
using Catch::Contains;

namespace {

using texts = std::vector<std::string>;

/// Nodes a, b and c, seen from a. All are connected and hold partition 0, which a leads.
struct three_nodes {
  three_nodes() {
    for (std::uint32_t id = 1; id <= 3; ++id) {
      auto& entry = catalogue->nodes.emplace_back();
      entry.id = node_id{id};
      entry.name = std::string(1, static_cast<char>('a' + id - 1));
      auto& status = statuses[id];
      status.set_reports_health(true);
      auto& replica = *status.add_replicas();
      replica.set_leading(id == 1);
      for (std::uint32_t other = 1; other <= 3; ++other) {
        replica.mutable_members()->add_voters(other);
        if (other != id)
          status.add_connected_nodes(other);
      }
    }
    catalogue->replication = 3;
  }

  diagnosis::findings diagnose() const {
    control::cluster_view view{.self = node_id{1}, .catalogue = catalogue};
    control::node_statuses fresh;
    for (const auto& [id, status] : statuses) {
      view.nodes[node_id{id}].connected = true;
      fresh[node_id{id}] = std::make_shared<const proto::NodeStatus>(status);
    }
    return diagnosis::diagnose_cluster(observe_cluster(view, fresh));
  }

  texts codes() const {
    texts all;
    for (const auto& f : diagnose())
      all.push_back(f.code);
    return all;
  }

  std::shared_ptr<domain::catalogue_update> catalogue = std::make_shared<domain::catalogue_update>();
  std::map<std::uint32_t, proto::NodeStatus> statuses;
};

} // namespace

TEST_CASE("health: the statuses of other nodes become findings", "[node]") {
  three_nodes nodes;
  CHECK(nodes.codes().empty());

  SECTION("a node without connections has broken links") {
    nodes.statuses[3].clear_connected_nodes();
    CHECK(nodes.codes() == texts{"LINK_BROKEN", "LINK_BROKEN"});
  }
  SECTION("its resources and its provider") {
    nodes.statuses[2].set_disk_free(std::uint64_t{1} << 30);
    nodes.statuses[2].set_disk_used(std::uint64_t{99} << 30);
    nodes.statuses[2].set_payments_away_since_ms(1);
    nodes.statuses[2].set_memory_full(true);
    CHECK(nodes.codes() == texts{"DISK_LOW", "PROVIDER_UNREACHABLE", "MEMORY_FULL"});
  }
  SECTION("a node reports only what the others cannot observe") {
    diagnosis::findings own;
    auto& clock = diagnosis::add(own, diagnosis::code::clock_wrong, "message", "fix");
    clock.node = "b";
    clock.subject = "subject";
    clock.detail = "detail";
    diagnosis::add(own, diagnosis::code::node_unreachable, "node c cannot be reached");
    report_findings(own, diagnosis::scope::node, *nodes.statuses[2].mutable_findings());
    report_findings(own, diagnosis::scope::node,
                    *nodes.statuses[1].mutable_findings()); // the observing node makes its own findings anew
    CHECK(nodes.diagnose() == diagnosis::findings{own.front()});
  }
}

TEST_CASE("health: shared settings ignore spelling, and contain no secret", "[node]") {
  config one;
  one.payment_provider = "Pay.Example:8090";
  one.webhook_hosts = {"b", "a", "a"};
  one.sale_health = "http://shop.example/health?key=secret";
  one.challenges.secret = "secret";
  config other;
  other.payment_provider = "pay.example:8090";
  other.webhook_hosts = {"a", "b"};
  other.sale_health = "http://127.0.0.1/health";
  CHECK(shared_settings(one) == shared_settings(other));
  for (const auto& [name, value] : shared_settings(one))
    CHECK_THAT(value, !Contains("secret"));

  other.feed_retention_seconds = 60;
  CHECK(shared_settings(other).at("feed-retention") == "60s");
  other.bridge = true;
  CHECK_FALSE(shared_settings(other).contains("webhook-allow"));
  CHECK(shared_settings(other).at("payment-provider") == "pay.example:8090");
}

TEST_CASE("metrics: the samples of all components are grouped by name", "[node]") {
  metrics::registry registry;
  registry.add([](metrics::scrape& out) {
    out.counter("calls_total", "calls", 3, {{"kind", "a"}});
    out.histogram("wait", "waits", 9, {{1, 5}, {4, std::numeric_limits<double>::infinity()}}, {});
  });
  registry.add([](metrics::scrape& out) {
    out.counter("calls_total", "calls", 4, {{"kind", "b"}});
    if (out.with_revenue())
      out.gauge("revenue", "money", 100);
  });
  auto text = prometheus_text(registry.collect(false));
  CHECK_THAT(text, Contains("# TYPE calls_total counter\ncalls_total{kind=\"a\"} 3\ncalls_total{kind=\"b\"} 4\n"));
  CHECK_THAT(text, Contains("wait_count 4\nwait_sum 9\nwait_bucket{le=\"5\"} 1\nwait_bucket{le=\"+Inf\"} 4\n"));
  CHECK_THAT(text, !Contains("revenue"));
  CHECK_THAT(prometheus_text(registry.collect(true)), Contains("# TYPE revenue gauge\nrevenue 100\n"));
}

} // namespace health_test
