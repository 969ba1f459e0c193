// Shared responses are built once for each revision, are compressed, and never outlive their content.
#include "api/http/response_cache.hpp"
#include "support/gunzip.hpp"
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

namespace response_cache_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;
using Catch::Contains;

namespace {

struct counted_cache {
  std::string get(const std::string& key, std::size_t padding = 0) {
    auto build = [&] {
      ++builds;
      if (!revision_during_build.empty())
        revision = std::exchange(revision_during_build, {});
      return key + revision + std::string(padding, ' ');
    };
    return cache.get({key, source, [&] { return revision; }, build})->bytes();
  }

  http::response_cache cache{50'000};
  std::shared_ptr<int> source = std::make_shared<int>();
  std::string revision = "1";
  std::string revision_during_build;
  int builds = 0;
};

/// An event whose description and availability have several kB.
void put_catalogue(test_node& node, const std::string& id, unsigned capacity = 5) {
  std::string areas;
  for (int i = 0; i < 60; ++i)
    areas.append(i == 0 ? "" : ",")
        .append(R"({"id":"course-)" + std::to_string(i) + R"(","category":"seat","capacity":)")
        .append(std::to_string(capacity) + "}");
  node.put_event(id, {}, R"("areas":[)" + areas + "]");
}

} // namespace

TEST_CASE_METHOD(counted_cache, "response cache: one build for each source and revision", "[http][cache]") {
  CHECK(get("a") == "a1");
  CHECK(get("a") == "a1");
  CHECK(builds == 1);
  revision = "2";
  CHECK(get("a") == "a2");
  CHECK(source.use_count() == 1);
  source = std::make_shared<int>();
  get("a");
  get("a");
  CHECK(builds == 3);
}

TEST_CASE_METHOD(counted_cache, "response cache: a body that changed during its build is not kept", "[http][cache]") {
  revision_during_build = "2";
  CHECK(get("a") == "a2");
  revision = "1";
  CHECK(get("a") == "a1");
}

TEST_CASE_METHOD(counted_cache, "response cache: it evicts the least recently used", "[http][cache]") {
  for (const auto* key : {"a", "b", "a", "c", "a"})
    get(key, 20'000);
  CHECK(builds == 3);
  get("b", 20'000);
  CHECK(builds == 4);
  get("oversized", 100'000);
  get("oversized", 100'000);
  CHECK(builds == 5);
}

TEST_CASE("shared responses: large ones are compressed, with an ETag for each coding", "[http][cache]") {
  test_node node;
  for (const auto* id : {"show", "a", "b", "c", "d", "e", "f"})
    put_catalogue(node, id);
  for (std::string path : {"", "/show", "/show/availability", "/show/plan/state", "/show/blocks/A"}) {
    INFO(path.insert(0, "/api/v1/events"));
    auto plain = node.get(path);
    auto packed = node.get(path, {}, {{"Accept-Encoding", "gzip, br"}});
    CHECK(plain.field("Content-Encoding").empty());
    REQUIRE(packed.field("Content-Encoding") == "gzip");
    CHECK(gunzip(packed.body) == plain.body);
    auto unchanged = node.get(path, {}, {{"Accept-Encoding", "gzip"}, {"If-None-Match", packed.field("ETag")}});
    CHECK(unchanged.status == 304);
    CHECK(node.get(path, {}, {{"If-None-Match", packed.field("ETag")}}).status == 200);
    for (const auto* r : {&plain, &packed, &unchanged})
      CHECK(r->field("Vary") == "Accept-Encoding");
  }
  CHECK(node.get("/api/v1/events?limit=1", {}, {{"Accept-Encoding", "gzip"}}).has("/next"));
}

TEST_CASE("shared responses: every change shows at once", "[http][cache]") {
  test_node node;
  put_catalogue(node, "show");
  auto get = [&](const std::string& path) { return node.get("/api/v1/events" + path); };
  auto before = get("/show/plan/state").text("/statuses");
  CHECK(get("/show/availability").number("/blocks/0/held") == 0);
  CHECK(get("/show/blocks/A").text("/seats/0/status") == "AVAILABLE");
  customer ann{node, "show", "ann"};
  ann.enter();
  ann.hold({"A-1-1"});
  CHECK(get("/show/plan/state").text("/statuses") != before);
  CHECK(get("/show/availability").number("/blocks/0/held") == 1);
  CHECK(get("/show/blocks/A").text("/seats/0/status") == "HELD");

  auto check_both = [&](const std::string& member) {
    node.pass(200ms);
    CHECK_THAT(get("/show").body, Contains(member));
    CHECK_THAT(get("").body, Contains(member));
  };
  check_both(R"("capacity":320)");
  put_catalogue(node, "show", 6);
  check_both(R"("capacity":380)");
  node.admin("POST", "/events/show/actions/close");
  check_both(R"("phase":"CLOSED")");
  node.admin("POST", "/events/show/actions/cancel", R"({"reason":"storm"})");
  check_both(R"("cancelled":true)");
  put_catalogue(node, "other");
  CHECK(get("").text("/events/1/id") == "other");
}

} // namespace response_cache_test
