// Searching the list of events, and its pages.
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

namespace event_list_test {

using namespace sluice::test;
using ids = std::vector<std::string>;

namespace {

struct season {
  season() {
    put("hamlet", "Hamlet");
    put("gala", "New Year's Gala");
    put("swan", "백조의 호수");
    put("hamlet-2", "Matinee");
    put("ballet", "Spring Gala");
  }

  void put(const std::string& id, const std::string& name) {
    node.admin("PUT", "/events/" + id,
               R"({"id":")" + id + R"(","name":")" + name +
                   R"(","timeZone":"UTC","identity":"trusted","startsAt":"2031-05-01T20:00","currency":"EUR",
      "categories":[{"id":"c","name":"C","price":1}],"areas":[{"id":"a","name":"A","category":"c","capacity":5}]})");
  }

  ids list(const std::string& query) {
    page = node.get("/api/v1/events" + query);
    ids found;
    while (page.has("/events/" + std::to_string(found.size())))
      found.push_back(page.text("/events/" + std::to_string(found.size()) + "/id"));
    return found;
  }

  test_node node;
  http_response page;
};

} // namespace

TEST_CASE_METHOD(season, "event list: without parameters it has all events and nothing else", "[http][events]") {
  CHECK(list("") == ids{"hamlet", "gala", "swan", "hamlet-2", "ballet"});
  CHECK_FALSE(page.has("/total"));
  CHECK_FALSE(page.has("/next"));
}

TEST_CASE_METHOD(season, "event list: a series can be one row, with what all its dates have sold", "[http][events]") {
  for (const char* date : {"mon", "tue"})
    node.admin("PUT", std::string{"/events/"} + date,
               std::string{R"({"id":")"} + date + R"(","venue":")" + date + R"(","name":"Run",
      "series":{"id":"run","name":"Run"},"timeZone":"UTC","identity":"trusted","startsAt":"2031-05-01T20:00","categories":[{"id":"c","price":100}],
      "sections":[{"id":"s","blocks":[{"id":"A","category":"c","rows":1,"seatsPerRow":5}]}]})");
  CHECK(list("?totals=event&q=run") == ids{"mon", "tue"});
  CHECK(list("?totals=series&after=5") == ids{"mon"});
  customer ann{node, "tue", "ann"};
  ann.enter();
  ann.pay(ann.hold({"A-1-1", "A-1-2"}));
  node.pass(std::chrono::seconds{2});
  list("?totals=series&after=5");
  CHECK_THAT(page.body, Catch::Contains(R"("totals":[{"dates":2,"capacity":10,"sold":2}],"total":6)"));
  CHECK(list("?totals=series&after=6").empty());
}

TEST_CASE_METHOD(season, "event list: a search matches ids, names and phases", "[http][events]") {
  CHECK(list("?q=HAM") == ids{"hamlet", "hamlet-2"});
  CHECK(list("?q=gala") == ids{"gala", "ballet"});
  CHECK(list("?q=%ED%98%B8%EC%88%98") == ids{"swan"});
  CHECK(list("?q=opera").empty());
  CHECK(page.number("/total") == 0);
  node.admin("POST", "/events/ballet/actions/close", "{}");
  node.admin("POST", "/events/swan/actions/pause", "{}");
  CHECK(list("?phase=CLOSED,PAUSED") == ids{"swan", "ballet"});
  CHECK(list("?phase=OPEN&q=gala&limit=1") == ids{"gala"});
  CHECK(page.number("/total") == 1);
  CHECK_FALSE(page.has("/next"));
}

TEST_CASE_METHOD(season, "event list: pages neither repeat nor skip while events come and go", "[http][events]") {
  CHECK(list("?limit=2") == ids{"hamlet", "gala"});
  CHECK(page.number("/total") == 5);
  node.admin("DELETE", "/events/gala");
  put("aida", "Aida");
  CHECK(list("?limit=2&after=" + page.text("/next")) == ids{"swan", "hamlet-2"});
  CHECK(list("?limit=2&after=" + page.text("/next")) == ids{"ballet", "aida"});
  CHECK(page.number("/total") == 5);
  CHECK_FALSE(page.has("/next"));
}

TEST_CASE_METHOD(season, "event list: wrong parameters are refused", "[http][events]") {
  for (const auto& query : ids{"limit=0", "limit=1001", "limit=x", "after=x", "after=-1", "phase=open", "phase=OPEN,",
                               "q=" + std::string(201, 'a')})
    CHECK(node.get("/api/v1/events?" + query).problem() == "422 BAD_VALUE");
}

} // namespace event_list_test
