// Idle events: what they keep in memory, what wakes them, and that nobody can tell the difference.
#include "api/http/bridge_services.hpp"
#include "base/core/event_filter.hpp"
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

#include <map>
#include <set>

namespace idle_events_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

struct quiet_node {
  quiet_node() { node.put_event("show", R"("activeTtlSeconds":100)"); }

  views::read_models& models() { return node.services().models; }

  std::shared_ptr<views::event_view> show() { return models().find("show"); }

  bool has_seats_in_memory() { return !show()->summary()->placed().blocks.front().seats.empty(); }

  test_node node;
};

} // namespace

TEST_CASE_METHOD(quiet_node, "idle events: routes answer as before, and a buyer completes a purchase", "[http][idle]") {
  node.admin("POST", "/events/show/seats/withhold", R"({"seats":["A-2-10"]})");
  std::map<std::string, std::string> before;
  for (const char* path : {"", "/plan", "/plan/state", "/availability", "/blocks/A"})
    before[std::string{"/api/v1/events/show"} + path];
  before["/admin/v1/events/show"];
  before["/admin/v1/events/show/seats/off-sale"];
  auto get = [&](const std::string& path) {
    auto r = node.get(path, path.starts_with("/admin") ? test_node::admin_key : "");
    REQUIRE(r.status == 200);
    return r.body;
  };
  for (auto& [path, body] : before)
    body = get(path);
  for (const auto& [path, body] : before) {
    node.pass(63s);
    REQUIRE(show()->is_idle());
    REQUIRE_FALSE(has_seats_in_memory());
    CHECK(get(path) == body);
    CHECK_FALSE(show()->is_idle());
  }
  node.pass(63s);
  customer ann{node, "show", "ann"};
  ann.enter();
  ann.pay(ann.hold({"A-1-1"}));
  node.pass(1s);
  CHECK(node.seat_status("show", "A-1-1") == "CONFIRMED");
}

TEST_CASE_METHOD(quiet_node, "idle events: lists and background reads wake nothing", "[http][idle]") {
  auto listed = node.get("/api/v1/events").body;
  std::weak_ptr<const views::plan_view> plan = show()->plan();
  auto placed = show()->plan()->placed();
  node.pass(63s);
  CHECK(plan.expired());
  CHECK(node.get("/api/v1/events").body == listed);
  CHECK(node.get("/plain").status == 200);
  CHECK(node.get("/api/v1/concerts/ranking?by=speed").status == 200);
  CHECK(show()->borrow_plan()->placed() == placed);
  plan = show()->borrow_plan();
  CHECK(plan.expired());
  CHECK(show()->is_idle());
  CHECK(models().active().empty());
}

TEST_CASE_METHOD(quiet_node, "idle events: a plan that is still held is not decoded again", "[http][idle]") {
  auto held = show()->plan();
  node.pass(63s);
  REQUIRE_FALSE(has_seats_in_memory());
  CHECK(show()->plan() == held);
}

TEST_CASE_METHOD(quiet_node, "idle events: a visitor keeps an event active without a request", "[http][idle]") {
  customer{node, "show", "ann"}.enter();
  node.pass(95s);
  CHECK_FALSE(show()->is_idle());
  CHECK(has_seats_in_memory());
  node.pass(70s); // the visit has expired
  CHECK(show()->is_idle());
}

TEST_CASE_METHOD(quiet_node, "idle events: a new definition or a deletion replaces the compressed plan",
                 "[http][idle]") {
  node.pass(63s);
  auto view = show();
  auto changed = std::make_shared<domain::placed_event>(view->borrow_plan()->placed());
  changed->definition.name = "Renamed";
  view->set_plan(changed);
  CHECK_FALSE(view->is_idle());
  node.pass(2s);
  CHECK_FALSE(has_seats_in_memory()); // a publication is no use
  CHECK(node.get("/api/v1/events").text("/events/0/name") == "Renamed");
  CHECK(view->borrow_plan()->placed() == *changed);
  node.admin("DELETE", "/events/show");
  CHECK_FALSE(view->plan());
  CHECK_FALSE(view->summary());
  CHECK(models().active().empty());
}

TEST_CASE("idle events: one with open money or a problem stays active", "[http][idle]") {
  using change = void (*)(domain::board_update&);
  auto spoil = GENERATE(
      as<change>{}, [](domain::board_update& u) { u.refunds_failed = 1; },
      [](domain::board_update& u) { u.payments_stuck = 1; }, [](domain::board_update& u) { u.checkouts_open = 1; },
      [](domain::board_update& u) { u.charges_open = 1; }, [](domain::board_update& u) { u.found.count = 1; },
      [](domain::board_update& u) { u.warm.failure = "no provider"; });
  quiet_node quiet;
  views::event_view view{{7}, nullptr, quiet.node.services().clock};
  domain::board_update update;
  update.full = true;
  update.phase = domain::event_phase::scheduled;
  auto is_idle_after = [&](log_index version) {
    view.apply(version, update);
    view.release_if_idle();
    quiet.node.pass(61s);
    view.release_if_idle();
    return view.is_idle();
  };
  CHECK(is_idle_after(1));
  spoil(update);
  CHECK_FALSE(is_idle_after(2));
}

TEST_CASE_METHOD(quiet_node, "idle events: a job polls the active ones always and the others in turns",
                 "[http][idle]") {
  for (int i = 0; i < 99; ++i)
    node.put_event("other-" + std::to_string(i));
  node.pass(63s);
  node.get("/api/v1/events/other-98");
  event_number cursor{};
  std::set<event_number> seen;
  for (int call = 0; call < 2; ++call) {
    auto polled = models().polled(cursor);
    CHECK(polled.size() <= 65);
    CHECK(std::ranges::count(polled, models().find("other-98")) == 1);
    for (const auto& event : polled)
      seen.insert(event->number());
  }
  CHECK(seen.size() == 100);
}

TEST_CASE_METHOD(quiet_node, "metrics: the filter selects events", "[http][idle]") {
  auto includes = [](std::string_view filter, bool is_idle) {
    return metrics::event_filter::from(filter).value().includes("show", is_idle);
  };
  CHECK(includes("all", true));
  CHECK(includes("active", false));
  CHECK_FALSE(includes("active", true));
  CHECK_FALSE(includes("none", false));
  CHECK(includes("gala,show", true));
  CHECK_FALSE(includes("gala,shows", false));
  CHECK(node.get("/metrics?events=gala,show").status == 200);
  CHECK(node.get("/metrics?events=gala,").problem() == "422 BAD_VALUE");
}

} // namespace idle_events_test
