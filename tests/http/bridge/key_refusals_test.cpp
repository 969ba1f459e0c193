// Refused API keys are counted, logged and rate-limited, and a valid key is never locked out.
#include "api/http/bridge_services.hpp"
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

namespace key_refusals_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;
using abuse::key_refusal;

namespace {

struct guessed_node {
  http_response ask(const std::string& key, const std::string& address = "203.0.113.7") {
    return node.get("/admin/v1/keys", key, {{"X-Forwarded-For", address}});
  }

  std::uint64_t total(key_refusal why) { return node.services().abuse.refused_keys.total(why); }

  test_node node;
};

net::client_address address(const std::string& text) {
  return *net::client_address::from(text);
}

} // namespace

TEST_CASE_METHOD(guessed_node, "refused keys: guessing is limited, and locks nobody out", "[http][keys]") {
  for (int i = 0; i < 60; ++i)
    REQUIRE(ask("slk_" + std::to_string(i)).problem() == "401 UNAUTHENTICATED");
  auto limited = ask("slk_more");
  CHECK(limited.problem() == "429 TOO_MANY_REQUESTS");
  CHECK(limited.field("Retry-After") == "1");
  CHECK(ask(test_node::admin_key).status == 200);
  CHECK(ask({}).problem() == "401 UNAUTHENTICATED");
  CHECK(ask("slk_more", "203.0.113.8").problem() == "401 UNAUTHENTICATED");
  node.pass(1s);
  CHECK(ask("slk_more").problem() == "401 UNAUTHENTICATED");
  CHECK(total(key_refusal::unknown) == 63);
}

TEST_CASE_METHOD(guessed_node, "refused keys: every route that takes a key counts them once", "[http][keys]") {
  node.put_event("show", {}, R"("identity":"keyed")");
  CHECK(node.get("/metrics", "slk_wrong").status == 200);
  CHECK(node.get("/api/v1/door/events", "slk_wrong").status == 401);
  CHECK(node.post("/admin/v1/session", {}, "slk_wrong").status == 401);
  CHECK(node.post("/api/v1/events/show/queue", R"({"userId":"ann"})", "slk_wrong").status == 401);
  CHECK(total(key_refusal::unknown) == 4);

  auto viewer = node.admin("POST", "/keys", R"({"name":"viewer","role":"viewer"})").text("/key");
  for (int i = 0; i < 70; ++i)
    REQUIRE(ask(viewer).problem() == "403 FORBIDDEN");
  CHECK(total(key_refusal::role) == 70);
}

TEST_CASE("refused keys: the log has a bounded number of lines, and counts the rest", "[http][keys]") {
  abuse::key_refusals refusals;
  CHECK(refusals.record(key_refusal::unknown, address("2001:db8::1"), 1h).is_logged);
  CHECK_FALSE(refusals.record(key_refusal::unknown, address("2001:db8::2"), 1h).is_logged);
  CHECK(refusals.record(key_refusal::role, address("2001:db8::1"), 1h).unlogged == 1);

  int lines = 0;
  for (int i = 0; i < 200; ++i)
    lines += refusals.record(key_refusal::unknown, address("192.0.2." + std::to_string(i)), 2h).is_logged ? 1 : 0;
  CHECK(lines == 20);
  CHECK(refusals.record(key_refusal::unknown, address("192.0.2.0"), 2h + 1min).unlogged == 180);
}

} // namespace key_refusals_test
