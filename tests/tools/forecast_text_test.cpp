// How sluicectl words a forecast and a limiting factor.
#include "sluicectl/events/forecast_text.hpp"

#include <catch2/catch.hpp>

namespace forecast_text_test {

using namespace sluice;
using lines = std::vector<std::string>;

namespace {

lines worded(const std::string& members) {
  return ctl::forecast_lines(*json::parse_json(
      R"({"timeZone":"Asia/Seoul","settings":{"usersPerMinute":1200,"maxActiveUsers":500,"stock":8000},)" + members +
      "}"));
}

} // namespace

TEST_CASE("sluicectl: a forecast names its range and its basis", "[ctl]") {
  CHECK(worded(R"("basis":"THIS_SALE","waitSeconds":{"min":80,"likely":1500,"max":4000},
    "sellOut":{"outlook":"LIKELY","earliest":"2030-03-01T11:20:00.000Z","likely":"2030-03-01T11:25:00.000Z","beforeEndOfQueue":true},
    "measured":{"visits":2400,"visitSeconds":130,"seatsPer100Visits":121})") ==
        lines{"assuming  1,200 users per minute, at most 500 active, 8,000 seats",
              "wait      about 25 min (80 s to 1 h 7 min) for the last in the queue; the seats probably run out first",
              "sell-out  about 2030-03-01 20:25 Asia/Seoul (2030-03-01 20:20 at the earliest; possibly never)",
              "based on  2,400 visits of this sale; a visit lasts 2 min, and 100 visitors take 121 seats"});
}

TEST_CASE("sluicectl: a forecast says when it has too little data", "[ctl]") {
  CHECK(
      worded(R"("basis":"NONE","waitSeconds":{"min":200},"queueAtOpening":{"min":4000},"sellOut":{"outlook":"UNKNOWN"},
    "measured":{"visits":0,"visitsNeeded":30})") ==
      lines{"assuming  1,200 users per minute, at most 500 active, 8,000 seats",
            "demand    at least 4,000 in the queue at the opening",
            "wait      at least 3 min for the last in the queue, from the opening, if nobody gives up",
            "sell-out  unknown", "based on  too little data: 0 of 30 visits have ended, and there is no earlier sale"});
}

TEST_CASE("sluicectl: the limiting factor comes with its figures", "[ctl]") {
  CHECK(ctl::limiting_factor_text(
            *json::parse_json(R"({"code":"PROVIDER","usersPerMinute":1200,"configuredUsersPerMinute":5000})")) ==
        "the payment account can serve 1,200 of the configured 5,000 users per minute");
  CHECK(ctl::limiting_factor_text(
            *json::parse_json(R"({"code":"CAP","maxActiveUsers":20,"idleUsers":13,"setting":"activeTtlSeconds"})")) ==
        "the cap of 20 active users is reached, but 13 are idle: activeTtlSeconds limits admission");
}

} // namespace forecast_text_test
