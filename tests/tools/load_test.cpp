#include "sluicectl/load/load_report.hpp"

#include <catch2/catch.hpp>

namespace load_test {

using namespace sluice;
using namespace sluice::ctl;
using limit = load_verdict::limit;
using Catch::EndsWith;

namespace {

net::http_response response(unsigned status, std::string body = {}) {
  return {net::http_error::none, {}, status, {}, std::move(body)};
}

/// In the nth of twelve intervals of 10 s, n visitors are admitted and 10 n are active.
template <class Disturb>
load_verdict verdict_of_ramp(const Disturb& disturb, std::uint32_t waiting = 0) {
  load_plan plan;
  plan.seconds = 120;
  plan.visit_seconds = 10;
  load_report report{plan};
  for (std::uint32_t n = 1; n <= 12; ++n) {
    for (std::uint32_t i = 0; i < n; ++i)
      report.note_response({.is_admitted = true, .reaches_goal = true}, 0.1);
    auto delay = disturb(report, n);
    REQUIRE(report.note_time(10.0 * n, 10 * n, waiting, delay));
  }
  return report.verdict();
}

/// One whole visit per second for two minutes. `server` gets the visitor's number and the URL.
template <class Server>
load_report report_of_visits(load_plan plan, const Server& server) {
  plan.seconds = 120;
  plan.visit_seconds = 10;
  plan.pause_seconds = 1;
  load_report report{plan};
  for (int n = 1; n <= 120; ++n) {
    load_visitor visitor{plan, "0123456789abcdef"};
    for (int now = n; !visitor.is_done(); ++now)
      report.note_response(visitor.on(server(n, visitor.next_request().url), now), 0.1);
    report.note_time(n, 10, 0, 0);
  }
  return report;
}

std::pair<unsigned, limit> result_of(const load_report& report) {
  return {report.verdict().users_per_minute, report.verdict().limited_by};
}

} // namespace

TEST_CASE("load test: arrivals follow the shape", "[tools]") {
  load_plan plan;
  plan.rate = 600;
  plan.seconds = 120;
  auto between = [&plan](load_shape shape, double from, double to) {
    plan.shape = shape;
    return static_cast<double>(plan.arrivals_until(to) - plan.arrivals_until(from));
  };
  CHECK(between(load_shape::gradual, 0, 60) == 150);
  CHECK(between(load_shape::gradual, 60, 500) == 450);
  CHECK(between(load_shape::sudden, 0, 30) == Approx(30).margin(1));
  CHECK(between(load_shape::sudden, 30, 60) == Approx(300).margin(1));
  CHECK(between(load_shape::sustained, 0, 30) == 300);
}

TEST_CASE("load test: the verdict names what held before the first trouble, and its cause", "[tools]") {
  auto calm = [](load_report&, std::uint32_t) { return 0.0; };
  auto whole = verdict_of_ramp(calm);
  CHECK(std::tuple{whole.users_per_minute, whole.active_users, whole.limited_by} == std::tuple{66u, 100u, limit::load});
  CHECK(verdict_of_ramp(calm, 50).limited_by == limit::settings);
  auto slow = verdict_of_ramp([](load_report& report, std::uint32_t n) {
    if (n == 7)
      report.note_response({}, 1.5);
    return 0.0;
  });
  CHECK(std::tuple{slow.users_per_minute, slow.active_users, slow.limited_by} == std::tuple{30u, 40u, limit::server});
  auto failing = verdict_of_ramp([](load_report& report, std::uint32_t) {
    report.note_response({.failure = "503"}, 0.1);
    return 0.0;
  });
  CHECK(failing.users_per_minute == 0);
  auto mistaken = verdict_of_ramp([](load_report& report, std::uint32_t) {
    report.note_response({.failure = "404", .is_refusal = true}, 0.1);
    return 0.0;
  });
  CHECK(mistaken.limited_by == limit::refusals);
  CHECK(verdict_of_ramp([](load_report&, std::uint32_t n) { return n == 5 ? 2.0 : 0.0; }).limited_by == limit::client);
}

TEST_CASE("load test: filling an empty site is no sustained rate", "[tools]") {
  auto verdict = verdict_of_ramp([](load_report& report, std::uint32_t n) {
    for (int i = 0; n == 1 && i < 1'000; ++i)
      report.note_response({.is_admitted = true, .reaches_goal = true}, 0.1);
    return 0.0;
  });
  CHECK(verdict.users_per_minute == 66);
}

TEST_CASE("load test: redirects alone sustain nothing", "[tools]") {
  auto site = [](int, const std::string& url) {
    auto r = response(url == "/" ? 301 : 200);
    r.headers = {{"x-queue-token", "t"}, {"location", "/home"}};
    return r;
  };
  load_plan plan;
  plan.pages = {"/"};
  auto report = report_of_visits(plan, site);
  CHECK(result_of(report) == std::pair{0u, limit::incomplete});
  CHECK(report.successes().contains("redirects to /home"));
  plan.pages = {"/", "/home"};
  CHECK(result_of(report_of_visits(plan, site)) == std::pair{60u, limit::load});
}

TEST_CASE("load test: the rate counts only the visitors who held or paid as planned", "[tools]") {
  load_plan plan;
  plan.hold = "{}";
  plan.payment = GENERATE("", "{}");
  auto result_if = [&plan](bool (*gets_seat)(int)) {
    return result_of(report_of_visits(plan, [gets_seat](int n, const std::string& url) {
      return response(url.ends_with("/holds") && !gets_seat(n) ? 409 : 201,
                      R"({"token":"t","admissionToken":"a","holdId":"h","state":"CONFIRMED"})");
    }));
  };
  CHECK(result_if([](int) { return true; }) == std::pair{60u, limit::load});
  CHECK(result_if([](int n) { return n % 5 > 0; }) == std::pair{48u, limit::load});
  CHECK(result_if([](int n) { return n == 50; }) == std::pair{0u, limit::incomplete});
  CHECK(result_if([](int n) { return n <= 60; }) == std::pair{60u, limit::incomplete});
}

TEST_CASE("load test: a visitor waits, holds, releases and frees its place", "[tools]") {
  load_plan plan;
  plan.visit_seconds = 1;
  plan.hold = "{}";
  load_visitor visitor{plan, "0123456789abcdef"};
  CHECK(visitor.on(response(503, R"({"code":"OVERLOADED"})"), 0).failure == "503 OVERLOADED");
  CHECK(visitor.on(response(201, R"({"token":"t","pollAfterMs":4000})"), 2).pause == 4);
  CHECK(visitor.is_waiting());
  CHECK(visitor.on(response(200, R"({"admissionToken":"a"})"), 6).is_admitted);
  CHECK_THAT(visitor.next_request().url, EndsWith("/holds"));
  visitor.on(response(201, R"({"holdId":"h"})"), 8);
  CHECK_THAT(visitor.next_request().url, EndsWith("/holds/h"));
  visitor.on(response(204), 8);
  CHECK_THAT(visitor.next_request().url, EndsWith("/queue/complete"));
  visitor.on(response(204), 8);
  CHECK(visitor.is_done());
}

TEST_CASE("load test: only a confirmed payment is a success", "[tools]") {
  load_plan plan;
  plan.visit_seconds = 1;
  plan.hold = plan.payment = "{}";
  load_visitor visitor{plan, "0123456789abcdef"};
  visitor.on(response(201, R"({"token":"t","admissionToken":"a"})"), 0);
  visitor.on(response(201, R"({"holdId":"h"})"), 1);
  CHECK(load_visitor{visitor}.on(response(201, R"({"state":"CONFIRMED"})"), 2).failure.empty());
  CHECK(load_visitor{visitor}.on(response(200, R"({"state":"FAILED"})"), 2).failure == "payments FAILED");
  CHECK_FALSE(visitor.on(response(202, R"({"state":"PAYING"})"), 9).is_refusal);
}

TEST_CASE("load test: the gate's queue is not taken for the site", "[tools]") {
  load_plan plan;
  plan.pages = {"https://shop.example/"};
  load_visitor visitor{plan, "0123456789abcdef"};
  auto queued = response(GENERATE(202u, 429u));
  queued.headers["x-queue-token"] = "t";
  queued.retry_after = std::chrono::seconds{3};
  auto told = visitor.on(queued, 0);
  CHECK(std::tuple{told.is_admitted, told.failure, told.pause} == std::tuple{false, std::string{}, 3.0});
  CHECK(visitor.next_request().headers.back() == "X-Queue-Token: t");
  CHECK_THAT(visitor.on(response(200), 1).failure, Catch::Contains("not behind a queue"));
  auto admitted = response(200);
  admitted.headers["x-queue-token"] = "t";
  CHECK(visitor.on(admitted, 3).is_admitted);
  CHECK(visitor.on(response(500), 9).failure == "500");
}

} // namespace load_test
