// What an event file would do to a running sale is said before and after it is applied.
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

namespace apply_warnings_test {

using namespace sluice::test;
using namespace std::chrono_literals;
using Catch::Contains;

namespace {

struct running_show {
  running_show() { node.put_event("show"); }

  static std::string file(const std::string& admission = {}, const std::string& starts_at = "2031-05-01T20:00") {
    return R"({"id":"show","name":"The Show","timeZone":"Europe/Berlin","identity":"trusted","startsAt":")" +
           starts_at + R"(",
      "categories":[{"id":"seat","price":5000}],"admission":{"usersPerMinute":600000)" +
           admission + R"(},
      "sections":[{"id":"s","name":"Section","blocks":[
        {"id":"A","name":"Block A","category":"seat","rows":2,"seatsPerRow":10}]}]})";
  }

  /// The warning about `pointer` in a dry run; empty: there is none.
  std::string warning(const std::string& pointer, const std::string& body) {
    auto plan = node.admin("POST", "/events/show/plan", body);
    for (int i = 0;; ++i) {
      auto at = "/warnings/" + std::to_string(i);
      if (!plan.has(at))
        return {};
      if (plan.text(at + "/pointer") == pointer)
        return plan.text(at + "/detail");
    }
  }

  test_node node;
};

} // namespace

TEST_CASE_METHOD(running_show, "apply warns when it undoes a live setting, but not about an edit", "[http]") {
  node.admin("PATCH", "/events/show/admission", R"({"mode":"reject"})");
  CHECK_THAT(warning("/admission/mode", file()), Contains("replaces reject, set with `sluicectl event set`"));
  CHECK(warning("/admission/mode", file(R"(,"mode":"reject")")).empty());
  CHECK(warning("/admission/maxActiveUsers", file(R"(,"maxActiveUsers":5)")).empty());
  node.admin("PUT", "/events/show", file(R"(,"mode":"reject")"));
  CHECK(warning("/admission/mode", file()).empty());
}

TEST_CASE_METHOD(running_show, "apply warns when it moves bookings to another date", "[http]") {
  auto later = file({}, "2031-05-02T20:00");
  CHECK(warning("/startsAt", later).empty());
  customer ann{node, "show", "ann"};
  ann.enter();
  ann.pay(ann.hold({"A-1-1", "A-1-2"}));
  REQUIRE(node.within(10s, [&] { return node.admin("GET", "/events/show/stats").number("/sold") == 2; }));
  CHECK_THAT(warning("/startsAt", later), Contains("2031-05-02") && Contains("2 booked places"));
  CHECK(warning("/startsAt", file()).empty());
  CHECK(warning("/notices", later).empty());
  CHECK_THAT(warning("/notices", later.insert(1, R"("notices":"en",)")), Contains("everybody with a booking"));
  CHECK(warning("/notices", file().insert(1, R"("notices":"en",)")).empty());
}

TEST_CASE_METHOD(running_show, "apply warns when a new opening ends a pause", "[http]") {
  auto postponed = file().insert(1, R"("sale":{"opensAt":"2031-04-01T10:00"},)");
  CHECK_THAT(warning("/sale/opensAt", postponed), !Contains("undoes"));
  node.admin("POST", "/events/show/actions/pause");
  REQUIRE(node.within(10s, [&] { return node.get("/api/v1/events/show").text("/phase") == "PAUSED"; }));
  CHECK_THAT(node.admin("POST", "/events/show/plan", postponed).body, Contains("undoes `sluicectl event pause`"));
  CHECK(warning("/sale/opensAt", file()).empty());
}

TEST_CASE_METHOD(running_show, "apply warns when the visit cuts a hold short", "[http]") {
  CHECK_THAT(warning("/holdTtlSeconds", file(R"(,"activeTtlSeconds":299)")), Contains("at most 299 s"));
  CHECK(warning("/holdTtlSeconds", file(R"(,"activeTtlSeconds":300)")).empty());
}

} // namespace apply_warnings_test
