// Which proposals reach a leader on another node.
#include "actors/cluster_router.hpp"
#include "cluster/link_end_point.hpp"

#include <catch2/catch.hpp>

#include <vector>

namespace cluster_router_test {

using namespace sluice;

namespace {

struct refusal_recorder final : actors::answer_port {
  std::vector<errc> reasons;

  void take(std::vector<partition::answer_out>, std::vector<partition::refusal_out> refusals) override {
    for (const auto& refusal : refusals)
      reasons.push_back(refusal.why);
  }
};

} // namespace

TEST_CASE("cluster_router: a fenced proposal is refused rather than forwarded without its fence", "[actors]") {
  link::test::end_point here{1};
  link::test::end_point leader{2};
  introduce(here, leader);
  REQUIRE(here.until([&] { return here.opens == 1; }));
  refusal_recorder refused;
  actors::cluster_router routes{node_id{1}, 1, 1};
  routes.connect(*here.lines);
  routes.leader_is({0}, 1, node_id{2});
  partition::proposal command;
  command.to = entity_ref::of_session({1}, "alice");
  command.from = routes.origin_of(routes.add_port(refused), 1);

  routes.propose({0}, {command});
  CHECK(refused.reasons.empty());

  command.fence = partition::effect_origin{{0}, 7};
  routes.propose({0}, {command});
  CHECK(refused.reasons == std::vector{errc::not_leader});
}

} // namespace cluster_router_test
