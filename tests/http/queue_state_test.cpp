// What people in a queue are told, in JSON, in streams and on the page without JavaScript.
#include "base/json/times.hpp"
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

#include <deque>

namespace queue_state_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;
using Catch::Contains;

namespace {

const std::string lanes = R"("lanes":[{"id":"members","name":"Members","weight":3,"codes":["MEMBER"]}])";

struct show {
  test_node node;
  std::string queue = "/api/v1/events/show/queue";

  /// Returns the queue token.
  std::string join(const std::string& user, const std::string& more = {}) {
    return try_join(user, more).text("/token");
  }

  http_response try_join(const std::string& user, const std::string& more) {
    return node.post(queue, R"({"userId":")" + user + '"' + (more.empty() ? "" : "," + more) + "}");
  }

  http_response ticket(const std::string& token) { return node.get(queue, token); }

  std::string why_unknown(const std::string& token) {
    auto r = ticket(token);
    CHECK(r.has("/estimatedWaitSeconds/unknown") != r.has("/estimatedWaitSeconds/likely"));
    return r.has("/estimatedWaitSeconds/unknown") ? r.text("/estimatedWaitSeconds/unknown") : "";
  }

  std::string plain(const std::string& token) {
    return node.get("/plain/show", {}, {{"Cookie", "sluice-line-show=" + token}}).body;
  }

  std::string opening_in(std::chrono::seconds time) {
    return R"("preQueueSeconds":600,"sale":{"opensAt":")" + json::to_text(wall_time_from_ms(node.now()) + time) + "\"}";
  }
};

} // namespace

TEST_CASE_METHOD(show, "queue state: the rate gives a narrow range from the first second, and a pause none",
                 "[http][wait]") {
  node.put_event("show", R"("usersPerMinute":10)");
  std::string last;
  for (int i = 0; i <= 10; ++i)
    last = join("user" + std::to_string(i));
  auto told = ticket(last);
  CHECK(told.number("/estimatedWaitSeconds/min") == Approx(50).margin(10));
  CHECK(told.number("/estimatedWaitSeconds/likely") == Approx(60).margin(5));
  CHECK(told.number("/estimatedWaitSeconds/max") == Approx(65).margin(5));
  CHECK_THAT(plain(last), Contains("Estimated wait"));
  node.admin("POST", "/events/show/actions/pause");
  CHECK(why_unknown(last) == "PAUSED");
  CHECK_THAT(plain(last), Contains("is paused") && !Contains("Estimated wait"));
}

TEST_CASE_METHOD(show, "queue state: in a full room the wait starts from the settings, and then follows the visits",
                 "[http][wait]") {
  node.put_event("show", R"("maxActiveUsers":2)");
  std::deque<std::string> tokens;
  for (int i = 0; i < 16; ++i)
    tokens.push_back(join("user" + std::to_string(i)));
  CHECK(ticket(tokens.back()).number("/estimatedWaitSeconds/likely") > 600);
  CHECK(node.get("/api/v1/events/show/status").number("/estimatedWaitSeconds/likely") > 600);
  CHECK_THAT(plain(tokens.back()), Contains("about") && Contains("minutes"));
  for (int i = 0; i < 10; ++i) { // one visit ends every 5 s
    node.pass(5s);
    node.post(queue + "/complete", "{}", tokens.front());
    tokens.pop_front();
  }
  node.pass(1s);
  CHECK(ticket(tokens.back()).number("/position") == 4);
  CHECK(ticket(tokens.back()).number("/estimatedWaitSeconds/likely") == Approx(19).epsilon(0.25));
  CHECK(ticket(tokens[2]).number("/estimatedWaitSeconds/likely") <= 8);
}

TEST_CASE_METHOD(show, "queue state: stand-by follows the order in which lanes take turns", "[http][wait]") {
  node.put_event("show", R"("admitByStock":true)", lanes); // 20 seats serve 10 buyers
  node.admin("POST", "/events/show/actions/pause");
  std::vector<std::string> tokens;
  tokens.reserve(18);
  for (int i = 0; i < 18; ++i)
    tokens.push_back(join("user" + std::to_string(i), i % 2 == 0 ? "" : R"("accessCode":"MEMBER")"));
  std::vector<bool> stood_by;
  stood_by.reserve(tokens.size());
  for (const auto& token : tokens)
    stood_by.push_back(ticket(token).text("/state") == "STANDBY");
  node.admin("POST", "/events/show/actions/resume");
  node.pass(1s);
  CHECK(std::count(stood_by.begin(), stood_by.end(), true) == 8);
  for (std::size_t i = 0; i < tokens.size(); ++i)
    CHECK(ticket(tokens[i]).text("/state") == (stood_by[i] ? "STANDBY" : "ADMITTED"));
  CHECK(why_unknown(tokens.back()) == "STANDBY");
  CHECK(ticket(tokens.back()).number("/estimatedWaitSeconds/max") >= 600); // for clients that do not read `unknown`
  CHECK_THAT(plain(tokens.back()), Contains("stand-by") && !Contains("Estimated wait"));
}

TEST_CASE_METHOD(show, "queue state: entrants of a draw have no place yet, and latecomers have one", "[http][wait]") {
  node.put_event("show", R"("admitByStock":true)",
                 opening_in(2s) + R"(,"raffle":true,"raffleValue":"Saturday's numbers")");
  std::string entrant;
  for (int i = 0; i < 15; ++i)
    entrant = join("user" + std::to_string(i));
  node.pass(3s);
  join("late");
  auto latecomer = join("later");
  CHECK(ticket(entrant).text("/state") == "WAITING");
  CHECK(ticket(entrant).number("/position") == 15);
  CHECK_THAT(ticket(entrant).body, Contains(R"("inDraw":true)"));
  CHECK(why_unknown(entrant) == "DRAW");
  CHECK_THAT(plain(entrant), Contains("are drawn") && !Contains("Your position in line"));
  CHECK(ticket(latecomer).number("/position") == 17);
  CHECK_THAT(ticket(latecomer).body, Contains(R"("inDraw":false)"));
  CHECK_THAT(plain(latecomer), Contains("after entry to the draw had closed") && Contains("Your position in line"));
}

TEST_CASE_METHOD(show, "queue state: a postponement reaches open streams, and the wait follows it", "[http][wait]") {
  node.put_event("show", {}, opening_in(60s));
  auto ann = join("ann");
  CHECK(ticket(ann).number("/estimatedWaitSeconds/likely") == 60);
  auto stream = node.begin("GET", queue + "/stream", {}, ann);
  auto later = GENERATE(300s, 3'600s); // the second is before the queue opens
  node.put_event("show", {}, opening_in(later));
  auto opens = wall_time_from_ms(node.now()) + later;
  CHECK(ticket(ann).number("/estimatedWaitSeconds/likely") == later.count());
  node.pass(2s);
  CHECK_THAT(stream->response().value().body, Contains(R"("opensAt":")" + json::to_text(opens)));
  CHECK(node.get("/api/v1/events/show/status").time("/opensAt") == to_ms(opens));
  CHECK_THAT(plain(ann), Contains("<dt>The sale opens</dt>"));
}

TEST_CASE_METHOD(show, "queue state: whoever was admitted hears of a postponement too", "[http][wait]") {
  node.put_event("show");
  auto ann = join("ann");
  auto stream = node.begin("GET", queue + "/stream", {}, ann);
  node.pass(1s);
  node.put_event("show", {}, opening_in(300s));
  node.pass(2s);
  CHECK_THAT(stream->response().value().body, Contains("opensAt"));
  CHECK_THAT(plain(ann), Contains("Your turn is kept"));
}

TEST_CASE_METHOD(show, "queue state: far behind the stock, the turn may never come", "[http][wait]") {
  node.put_event("show", R"("usersPerMinute":1)");
  std::vector<std::string> tokens;
  tokens.reserve(60);
  for (int i = 0; i < 60; ++i)
    tokens.push_back(join("user" + std::to_string(i)));
  CHECK(why_unknown(tokens[3]).empty());
  CHECK(why_unknown(tokens.back()) == "MAY_SELL_OUT");
}

TEST_CASE_METHOD(show, "queue state: any device finds the buyer's holds, and nobody else does", "[http][holds]") {
  node.put_event("show");
  const std::string holds = "/api/v1/events/show/holds";
  auto ann = join("ann", R"("intent":{"seats":["A-1-1"]})");
  CHECK(node.get(holds, ann).body == R"({"holds":[]})");
  auto claimed = node.post(queue + "/admission", "{}", ann);
  auto id = claimed.text("/hold/holdId");
  for (const auto& token : {ann, claimed.text("/admissionToken")})
    CHECK(node.get(holds, token).text("/holds/0/holdId") == id);
  CHECK(node.get(holds, join("bob")).body == R"({"holds":[]})");
  CHECK(node.get(holds).problem() == "401 UNAUTHENTICATED");
  node.send("DELETE", holds + "/" + id, {}, claimed.text("/admissionToken"));
  CHECK(node.get(holds, ann).body == R"({"holds":[]})");
}

TEST_CASE_METHOD(show, "queue state: an access code on rejoining is refused, not ignored", "[http][join]") {
  node.put_event("show", R"("maxActiveUsers":1)", lanes);
  join("inside");
  join("ann");
  CHECK(try_join("ann", R"("accessCode":"MEMBER")").problem() == "409 ALREADY_QUEUED");
  CHECK(try_join("ann", R"("accessCode":"GUESS")").problem() == "422 BAD_VALUE");
  CHECK(try_join("ann", {}).number("/ticketNumber") == 2);
}

TEST_CASE_METHOD(show, "queue state: joining again without JavaScript keeps the limit per user", "[http][plain]") {
  node.put_event("show", {}, GENERATE(R"("identity":"anonymous")", R"("identity":"trusted")"));
  auto press = [&](const std::string& cookie) {
    auto field = node.post("/plain/show?probe&", {}, {}, {{"Cookie", cookie}}).field("Set-Cookie");
    return field.substr(0, field.find(';'));
  };
  auto first = press("sluice-cookies=1");
  customer ann{node, "show", {}};
  ann.token = first.substr(first.find('=') + 1);
  ann.claim();
  ann.pay(ann.hold({"A-1-1", "A-1-2", "A-1-3", "A-1-4", "A-1-5", "A-1-6", "A-1-7", "A-1-8"}));
  REQUIRE(node.within(2s, [&] { return ann.state() == "COMPLETED"; }));
  CHECK_THAT(plain(ann.token), Contains("Join again"));
  auto second = press(first);
  ann.token = second.substr(second.find('=') + 1);
  CHECK(ticket(ann.token).number("/ticketNumber") == 2);
  ann.claim();
  CHECK(ann.try_hold({"A-2-1"}).text("/code") == "LIMIT_PER_USER");
}

TEST_CASE_METHOD(show, "queue state: a browser that blocks cookies is told so, and takes no place", "[http][plain]") {
  node.put_event("show");
  auto form = node.get("/plain/show?to=/basket");
  CHECK_THAT(form.body, Contains(R"(action="?probe&amp;to=/basket")"));
  CHECK_THAT(node.post("/plain/show?probe&to=/basket", {}).body, Contains("needs cookies"));
  CHECK(node.get("/api/v1/events/show/status").number("/lastTicket") == 0);
  auto cookie = form.field("Set-Cookie").substr(0, form.field("Set-Cookie").find(';'));
  CHECK(node.post("/plain/show?probe&to=/basket", {}, {}, {{"Cookie", cookie}}).field("Location") ==
        "./show?to=/basket");
}

} // namespace queue_state_test
