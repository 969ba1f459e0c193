// The limiting factor in an event's statistics, and the parameters of the timeline and the forecast.
#include "platform/views/estimates/limiting_factor.hpp"
#include "support/fake_services.hpp"
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

namespace routes_test {

using namespace sluice;
using namespace std::chrono_literals;
using test::customer;
using test::test_node;
using views::limiting_factor;

namespace {

struct watched_sale {
  test::http_response stats() { return node.admin("GET", "/events/show/stats"); }

  std::string limit() { return stats().text("/limitedBy/code"); }

  test::http_response get(const std::string& target) {
    return node.get("/admin/v1/events/show/" + target, test_node::admin_key);
  }

  test_node node;
};

} // namespace

TEST_CASE_METHOD(watched_sale, "stats: the limiting factor follows the sale", "[analytics]") {
  node.put_event("show", R"("usersPerMinute":1,"maxActiveUsers":2)");
  CHECK(limit() == "DEMAND");
  for (const char* user : {"ann", "bob", "cy"})
    customer{node, "show", user}.join();
  CHECK(limit() == "RATE");
  CHECK(stats().number("/limitedBy/waitingUsers") == 2);
  CHECK(stats().number("/limitedBy/usersPerMinute") == 1);

  node.admin("PATCH", "/events/show/admission", R"({"usersPerMinute":600})");
  node.pass(1s);
  CHECK(limit() == "CAP");
  CHECK(stats().number("/limitedBy/maxActiveUsers") == 2);

  node.fakes().analytics.provider_away = true;
  CHECK(limit() == "PROVIDER_DOWN");
  node.admin("POST", "/events/show/actions/pause");
  CHECK(limit() == "PAUSED");
  node.admin("POST", "/events/show/actions/message", R"({"message":"Back soon"})");
  CHECK(stats().text("/message") == "Back soon");
  node.admin("POST", "/events/show/actions/close");
  CHECK(limit() == "CLOSED");
}

TEST_CASE_METHOD(watched_sale, "stats: a node without news from the leader says so", "[analytics]") {
  node.put_event("show");
  CHECK_FALSE(stats().has("/stale"));
  node.cut_off(true);
  CHECK(node.within(30s, [&] { return stats().has("/stale"); }));
}

TEST_CASE("limiting factor: the tightest limit is named", "[analytics]") {
  views::sale_state sale;
  sale.phase = domain::event_phase::queueing;
  sale.configured_rate = sale.admission.users_per_minute = 6'000; // ten in a batch
  sale.sells = true;
  sale.stock.available = 500;
  sale.waiting = 100;
  sale.active = 900;
  auto limit = [&] { return views::limiting_factor_of(sale, true); }; // the event takes no payments
  CHECK(limit() == limiting_factor::rate);
  sale.provider_rate = 7'000;
  CHECK(limit() == limiting_factor::rate);
  sale.admission.users_per_minute = 3'000;
  CHECK(limit() == limiting_factor::adaptive);
  sale.provider_rate = 3'000;
  CHECK(limit() == limiting_factor::provider);
  sale.away = 98;
  CHECK(limit() == limiting_factor::demand);
  sale.away = 0;
  sale.active = 990;
  CHECK(limit() == limiting_factor::cap);
  sale.servable = 0;
  CHECK(limit() == limiting_factor::stock);
  sale.waiting = 0;
  CHECK(limit() == limiting_factor::demand);
  sale.stock.available = 0;
  CHECK(limit() == limiting_factor::stock);
  sale.is_stopped = true;
  CHECK(limit() == limiting_factor::stopped);
  sale.phase = domain::event_phase::prequeue;
  CHECK(limit() == limiting_factor::not_open);
  sale.awaits_draw = true;
  CHECK(limit() == limiting_factor::draw);
  sale.phase = domain::event_phase::sold_out;
  CHECK(limit() == limiting_factor::sold_out);
}

TEST_CASE("limiting factor: a full room names the setting that keeps its places empty", "[analytics]") {
  views::sale_state sale;
  sale.active = 90;
  auto setting = [&sale] { return views::limiting_setting(sale, views::limiting_factor::cap); };
  CHECK(setting() == "maxActiveUsers");
  sale.idle = 20;
  sale.unclaimed = 10;
  CHECK(setting() == "maxActiveUsers");
  sale.idle = 40;
  CHECK(setting() == "activeTtlSeconds");
  sale.unclaimed = 45;
  CHECK(setting() == "claimWindowSeconds");
  CHECK(views::limiting_setting(sale, views::limiting_factor::rate) == "usersPerMinute");
  CHECK(views::limiting_setting(sale, views::limiting_factor::paused).empty());
}

TEST_CASE_METHOD(watched_sale, "timeline and forecast: parameters are checked and passed on", "[analytics]") {
  node.put_event("show");
  const auto& asked = node.fakes().analytics;
  CHECK(get("timeline?last=900&step=30&to=2030-01-01T00:00:00Z").status == 200);
  CHECK(asked.timeline_asked == rpc::timeline_request{asked.timeline_asked.event, 0, std::nullopt,
                                                      wall_time_from_ms(1'893'456'000'000), 15min, 30s});
  CHECK(get("forecast?rate=5&stock=7").status == 200);
  CHECK(asked.forecast_asked == rpc::forecast_request{asked.timeline_asked.event, 0, 5, std::nullopt, 7});
  for (const char* wrong : {"timeline?step=0", "timeline?step=x", "timeline?from=soon", "timeline?last=99999999999",
                            "timeline?from=2030-01-01&last=5", "timeline?from=2030-01-02&to=2030-01-01",
                            "forecast?rate=0", "forecast?rate=6000001", "forecast?maxActive=-1", "forecast?stock="}) {
    INFO(wrong);
    CHECK(get(wrong).problem() == "422 BAD_VALUE");
  }
}

} // namespace routes_test
