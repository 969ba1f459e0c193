// Rate limits and the block list over time, as clients behind a proxy see them.
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

namespace rate_limits_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

struct proxied {
  test_node node;
  unsigned users = 0;

  http_response join_from(const std::string& address) {
    return node.post("/api/v1/events/show/queue", R"({"userId":"u)" + std::to_string(++users) + "\"}", {},
                     {{"X-Forwarded-For", address}});
  }

  void limit_joins(unsigned most, unsigned seconds) {
    node.put_event("show", {},
                   R"("fairShare":false,"limits":[{"call":"join","per":"address","most":)" + std::to_string(most) +
                       R"(,"seconds":)" + std::to_string(seconds) + "}]");
  }
};

} // namespace

TEST_CASE_METHOD(proxied, "rate limits: each address has its own, and is told what is left", "[http][limits]") {
  limit_joins(3, 60);
  for (const auto* left : {";r=2;", ";r=1;", ";r=0;"}) {
    auto joined = join_from("203.0.113.7");
    CHECK(joined.status == 200);
    CHECK(joined.field("RateLimit-Policy") == R"("join-address";q=3;w=60)");
    CHECK_THAT(joined.field("RateLimit"), Catch::Contains(left));
  }
  auto refused = join_from("203.0.113.7");
  CHECK(refused.problem() == "429 TOO_MANY_REQUESTS");
  CHECK_THAT(refused.field("RateLimit"), Catch::Contains(";r=0;"));
  CHECK_THAT(refused.text("/detail"), Catch::Contains("join-address, 3 in 60 s"));
  CHECK(refused.field("Retry-After") == "20");
  CHECK(refused.number("/retryAfterMs") == 20'000);
  CHECK(join_from("203.0.113.8").status == 200);              // a neighbour
  CHECK(join_from("203.0.113.7, 203.0.113.9").status == 200); // the client made the first one up
  CHECK(join_from("203.0.113.7, 10.1.2.3").status == 429);    // through two trusted proxies
  for (const auto* host : {"0", "1", "2"})
    CHECK(join_from(std::string{"2001:db8:1:1::"} + host).status == 200);
  CHECK(join_from("2001:db8:1:1::99").status == 429); // one home has a whole /64
  CHECK(join_from("2001:db8:1:2::1").status == 200);
  node.pass(19'980ms);
  CHECK(join_from("203.0.113.7").status == 429);
  node.pass(20ms);
  CHECK(join_from("203.0.113.7").status == 200);
}

TEST_CASE_METHOD(proxied, "rate limits: a greedy client takes nothing from a polite one", "[http][limits]") {
  limit_joins(60, 60);
  unsigned greedy = 0;
  for (int round = 0; round <= 30; ++round) {
    for (int n = 0; n < 5; ++n)
      greedy += join_from("192.0.2.66").status == 200 ? 1 : 0;
    CHECK(join_from("192.0.2.1").status == 200);
    node.pass(100ms);
  }
  CHECK(greedy == 63); // of 155: the bucket, and one for each of three seconds
}

TEST_CASE("rate limits: the built-in poll limit holds beside a dry run, and exempts claims", "[http][limits]") {
  test_node node;
  node.put_event("show", R"("maxActiveUsers":1)",
                 R"("limits":[{"call":"poll","per":"identity","most":2,"seconds":600,"dryRun":true}])");
  customer{node, "show", "inside"}.enter();
  customer ann{node, "show", "ann"};
  ann.join();
  node.pass(1s);
  auto poll = [&] { return node.get(ann.base + "/queue", ann.token); };
  CHECK(node.post(ann.base + "/queue/admission", "{}", ann.token).status == 202); // counts for the dry run alone
  for (int n = 0; n < 50; ++n)
    REQUIRE(poll().status == 200);
  for (int n = 0; n < 10; ++n) {
    CHECK(poll().problem() == "429 POLLED_TOO_OFTEN");
    CHECK(node.post(ann.base + "/queue/admission", "{}", ann.token).status == 202);
  }
  node.pass(20ms);
  CHECK(poll().status == 200);
}

TEST_CASE_METHOD(proxied, "rate limits: a request that gets a 503 does not count", "[http][limits]") {
  limit_joins(1, 600);
  node.lose_leader(true);
  auto lost =
      node.begin("POST", "/api/v1/events/show/queue", R"({"userId":"ann"})", {}, {{"X-Forwarded-For", "203.0.113.7"}});
  CHECK(join_from("203.0.113.7").status == 429);
  node.pass(6s);
  CHECK(lost->response().value().status == 503);
  node.lose_leader(false);
  CHECK(join_from("203.0.113.7").status == 200);
}

TEST_CASE_METHOD(proxied, "block list: an entry expires", "[http][limits]") {
  node.put_event("show");
  node.admin("POST", "/blocklist", R"({"client":"203.0.113.0/24","seconds":60})");
  node.pass(59s);
  CHECK(join_from("203.0.113.7").problem() == "403 CLIENT_BLOCKED");
  node.pass(1s);
  CHECK(join_from("203.0.113.7").status == 200);
}

} // namespace rate_limits_test
