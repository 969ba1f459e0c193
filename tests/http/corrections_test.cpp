// Confirming a file that cancels or cuts areas.
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

namespace corrections_test {

using namespace sluice::test;
using Catch::Contains;

namespace {

struct fair {
  fair() { node.admin("PUT", "/events/fair", file(whole)); }

  /// `more`: the members of a second area.
  static std::string file(const std::string& more) {
    return R"({"id":"fair","name":"Fair","timeZone":"UTC","identity":"trusted","startsAt":"2031-05-01T20:00Z","categories":[{"id":"all","price":0}],)"
           R"("areas":[{"id":"a","category":"all","capacity":1})" +
           (more.empty() ? "" : R"(,{"category":"all",)" + more + "}") + "]}";
  }

  http_response put(const std::string& more, const std::string& query = {}) {
    return node.send("PUT", "/admin/v1/events/fair" + query, file(more), test_node::admin_key);
  }

  http_response plan(const std::string& more, const std::string& query = {}) {
    return node.admin("POST", "/events/fair/plan" + query, file(more));
  }

  void book_two() {
    REQUIRE(node.post("/admin/v1/events/fair/reservations",
                      R"({"items":[{"area":"b","quantity":2}],"payment":"complimentary"})", test_node::admin_key,
                      {{"Idempotency-Key", "1"}})
                .status == 201);
  }

  const std::string whole = R"("id":"b","capacity":5)";
  test_node node;
};

} // namespace

TEST_CASE_METHOD(fair, "corrections: a confirmation covers only what its dry run listed", "[http]") {
  std::string edit = GENERATE("", R"("id":"b","capacity":1)", R"("id":"b","capacity":5,"cancelled":true)");
  auto harmless = plan(edit, "?confirm=true");
  CHECK_FALSE(harmless.has("/warnings/0/kind"));
  book_two();
  CHECK(put(edit, "?confirm=true&expect=" + harmless.text("/expect")).problem() == "409 PREVIEW_OUTDATED");
  auto listed = plan(edit, "?confirm=true");
  CHECK(listed.text("/warnings/0/area") == "b");
  CHECK(put(edit, "?confirm=true&expect=" + listed.text("/expect")).status == 200);
}

TEST_CASE_METHOD(fair, "corrections: a missing area stays cancelled through later files", "[http]") {
  book_two();
  CHECK(plan("").has("/needsConfirmation"));
  CHECK_THAT(plan(R"("id":"c","capacity":5)").text("/warnings/0/detail"), Contains("If the new 'c' is the same"));
  CHECK_THAT(put("").text("/detail"), Contains("--confirm"));
  auto revision = put("", "?confirm=true").number("/revision");
  node.pass(std::chrono::seconds{2});
  CHECK(put("").number("/revision") == revision);
  CHECK(put(whole).problem() == "409 EVENT_IN_SALE");
  CHECK(put(whole, "?confirm=true").text("/warnings/0/kind") == "UNDONE");
  CHECK(node.admin("GET", "/events/fair").has("/areas/1/cancelled"));
  CHECK(put(whole, "?force=true").status == 200);
  CHECK_FALSE(node.admin("GET", "/events/fair").has("/areas/1/cancelled"));
}

TEST_CASE_METHOD(fair, "corrections: a file that undoes a capacity from the console says so", "[http]") {
  put(R"("id":"b","capacity":8)");
  CHECK_FALSE(plan(whole).has("/warnings/0/kind"));
  put(R"("id":"b","capacity":9)", "?live=true");
  CHECK_THAT(plan(whole).text("/warnings/0/detail"), Contains("gets 5 places instead of the 9 that staff set"));
}

} // namespace corrections_test
