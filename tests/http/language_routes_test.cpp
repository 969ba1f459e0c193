// An event's languages: its file, its documents, the catalogues for pages, and the language that a booking remembers.
#include "base/i18n/page_messages.hpp"
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

namespace language_routes_test {

using namespace sluice::test;
using namespace std::chrono_literals;
using Catch::Contains;

namespace {

constexpr const char* translated =
    R"("tickets":true,"contact":"optional","languages":["de","ko","ar","sv"],"translations":{
  "ko":{"names":{"Show":"공연"},"description":"설명"},
  "sv":{"messages":"msgid \"Join the line\"\nmsgstr \"<i>Köa\"\n"}})";

http_response put(test_node& node, const std::string& members) {
  return node.send(
      "PUT", "/admin/v1/events/show",
      R"({"id":"show","name":"Show","timeZone":"UTC","identity":"trusted","startsAt":"2030-06-21T20:00","categories":[{"id":"a","price":100}],)"
      R"("sections":[{"id":"s","blocks":[{"id":"A","category":"a","rows":2,"seatsPerRow":9}]}],)" +
          members + "}",
      test_node::admin_key);
}

std::string in_queue(const char* key) {
  return '"' + sluice::i18n::short_key(key) + "\":";
}

struct show {
  show() { REQUIRE(put(node, translated).status < 300); }

  std::string plain(const char* wished) { return node.get("/plain/show", {}, {{"Accept-Language", wished}}).body; }

  /// Returns the booking's path.
  static std::string book(customer& buyer, const std::string& seat, const std::string& more) {
    buyer.enter();
    auto path = buyer.node
                    .post(buyer.hold({seat}) + "/payment", R"({"method":"card","card":"4242424242424242")" + more + "}",
                          buyer.admission, {{"Idempotency-Key", seat}})
                    .field("Location");
    REQUIRE(buyer.node.within(10s, [&] { return buyer.node.get(path, buyer.token).text("/state") == "CONFIRMED"; }));
    return path;
  }

  test_node node;
};

} // namespace

TEST_CASE_METHOD(show, "languages: an event's JSON keeps its names, and is the same for every browser",
                 "[http][languages]") {
  auto event = node.get("/api/v1/events/show", {}, {{"Accept-Language", "ko"}});
  CHECK(event.text("/name") == "Show");
  CHECK(event.text("/languages/1/names/Show") == "공연");
  CHECK(node.get(event.text("/languages/1/descriptionUrl")).body == "설명");
  CHECK_FALSE(event.has("/languages/0/queueOnly"));
  CHECK(event.has("/languages/2/queueOnly"));
  for (const char* path : {"/", "/api/v1/events", "/api/v1/events/show", "/pages/messages.queue.de.json"})
    CHECK(node.get(path, {}, {{"Accept-Language", "ko"}}).body == node.get(path, {}, {{"Accept-Language", "ar"}}).body);
}

TEST_CASE_METHOD(show, "languages: a page gets one part of one catalogue, with the operator's messages",
                 "[http][languages]") {
  CHECK_THAT(node.get("/pages/messages.queue.ko.json").body,
             Contains(in_queue("Join the line") + R"("줄 서기")") &&
                 Contains(in_queue("{count} ticket") + R"({"other":"{count}매"})") &&
                 !Contains(in_queue("Pay {amount}")));
  CHECK_THAT(node.get("/pages/messages.purchase.ko.json").body, Contains(R"("Pay {amount}":)"));
  auto own = node.get("/api/v1/events/show").text("/languages/3/messages");
  CHECK_THAT(node.get("/pages/messages.queue.sv." + own + ".json").body,
             Contains(in_queue("Join the line") + R"("<i>Köa")"));
  CHECK(node.get("/pages/messages.embed.fr-CA.0.show.json").text("/language") == "de");
  for (const char* name : {"queue.sv.json", "mail.ko.json", "queue.ko", "queue.ko.0.none.json", "json", "queue..json"})
    CHECK(node.get(std::string{"/pages/messages."} + name).status == 404);
}

TEST_CASE_METHOD(show, "languages: pages without JavaScript follow the browser, and escape an operator's text",
                 "[http][languages]") {
  CHECK_THAT(plain("ko-KR"), Contains("<h1>공연</h1>") && Contains("?lang=ar") && !Contains("?lang=en"));
  CHECK_THAT(plain("ar"), Contains(R"(<html lang="ar" dir="rtl">)"));
  CHECK_THAT(plain("en"), Contains(R"(<html lang="de">)"));
  CHECK_THAT(plain("sv"), Contains("&lt;i&gt;Köa"));
  CHECK_THAT(node.get("/?event=show", {}, {{"Accept-Language", "ar"}}).body,
             Contains(R"(<p lang="ar")") && !Contains(R"(<p lang="ko")"));
}

TEST_CASE_METHOD(show, "languages: a booking remembers the best complete one for its documents", "[http][languages]") {
  customer ann{node, "show", "ann"};
  auto path = book(ann, "A-1-1", R"(,"language":"ko-KR")");
  CHECK(node.get(path + "/tickets", ann.token).text("/language") == "ko");
  CHECK_THAT(node.get(path + "/calendar", ann.token).body, Contains("SUMMARY:공연") && Contains("1열 1번"));
  CHECK(node.get(path + "/tickets/pdf?lang=fr", ann.token).problem() == "422 BAD_VALUE");
}

TEST_CASE_METHOD(show, "languages: one that covers only the queue is not a booking's", "[http][languages]") {
  customer bob{node, "show", "bob"};
  CHECK(node.get(book(bob, "A-1-2", R"(,"language":"ar")") + "/tickets", bob.token).text("/language") == "de");
}

TEST_CASE_METHOD(show, "languages: the box office chooses a guest's", "[http][languages]") {
  auto id = node.post("/admin/v1/events/show/reservations",
                      R"({"items":[{"seat":"A-1-1"}],"payment":"cash","language":"ko"})", test_node::admin_key,
                      {{"Idempotency-Key", "0123456789abcdef"}})
                .text("/reservationId");
  CHECK(node.admin("GET", "/reservations/" + id + "/tickets").text("/language") == "ko");
}

TEST_CASE_METHOD(show, "languages: a message with a tag that the event lacks is refused", "[http][languages]") {
  auto say = [&](const std::string& text) {
    return node.post("/admin/v1/events/show/actions/message", R"({"message":")" + text + "\"}", test_node::admin_key);
  };
  CHECK_THAT(say("[de] Pause [ko-KR] 휴식").body, Contains("[ko-KR]") && Contains("de, ko, ar, sv"));
  CHECK(say("[jp] 休憩").status == 422);
  for (const char* text : {"[de] Pause [sic] [ko] 휴식", "[Update] See [en]", "["})
    CHECK(say(text).status == 204);
  CHECK(node.post("/admin/v1/events/show/messages", R"({"subject":"s","text":"[de] a [en] b"})", test_node::admin_key)
            .status == 422);
}

TEST_CASE("languages: a date's own texts replace those of its series, and their translations", "[http][languages]") {
  test_node node;
  auto file = [](const std::string& languages) {
    return R"({"id":"run","name":"Abend","description":"Schumann","categories":[{"id":"a","price":0}],"areas":[{"id":"a","category":"a","capacity":1}],
      "timeZone":"UTC","dates":["2030-06-21T20:00",{"startsAt":"2030-06-22T11:00","name":"Matinee","description":"Für Kinder"}],)" +
           languages + "}";
  };
  auto in_japanese = file(
      R"("languages":["de","ja"],"translations":{"ja":{"description":"シューマン","names":{"Abend":"夕べ","Matinee":"マチネ"}}})");
  CHECK_THAT(node.admin("PUT", "/series/run", in_japanese).body, !Contains("translates nothing"));
  CHECK(node.get("/api/v1/events/run-2030-06-21").has("/languages/1/descriptionUrl"));
  CHECK_FALSE(node.get("/api/v1/events/run-2030-06-22").has("/languages/1/descriptionUrl"));
  CHECK_THAT(node.admin("POST", "/series/run/plan", file(R"("languages":["de"])")).body, Contains("no longer have ja"));
}

TEST_CASE("languages: an event without them keeps English and Korean, and its bookings remember none",
          "[http][languages]") {
  test_node node;
  node.put_event("show");
  CHECK_FALSE(node.get("/api/v1/events/show").has("/languages"));
  CHECK_THAT(node.get("/plain/show", {}, {{"Accept-Language", "de, ko;q=0.5"}}).body, Contains(R"(<html lang="ko">)"));
  CHECK(node.get("/pages/messages.embed.de.0.show.json").text("/language") == "en");
  customer ann{node, "show", "ann"};
  CHECK_FALSE(node.get(show::book(ann, "A-1-1", R"(,"language":"ko")") + "/tickets", ann.token).has("/language"));
}

TEST_CASE_METHOD(show, "languages: the node's copy of the file can be applied again without a change",
                 "[http][languages]") {
  auto before = node.get("/api/v1/events/show").body;
  auto file = node.admin("GET", "/events/show").body;
  CHECK_THAT(file, Contains("설명") && Contains("Köa"));
  node.admin("PUT", "/events/show", file);
  CHECK(node.get("/api/v1/events/show").body == before);
}

TEST_CASE("languages: mistakes in the file are refused with their fix", "[http][languages]") {
  test_node node;
  CHECK_THAT(put(node, R"("languages":["german"])").body, Contains("language tags, such as"));
  CHECK_THAT(put(node, R"("languages":["de","DE"])").body, Contains("de twice"));
  CHECK_THAT(put(node, R"("languages":["sv"])").body, Contains("translations.sv.messages"));
  CHECK_THAT(put(node, R"("languages":["de"],"translations":{"en":{}})").body, Contains("add it there"));
  CHECK_THAT(
      put(node, R"("languages":["de"],"translations":{"de":{"messages":"msgid \"Pay {amount}\"\nmsgstr \"x\""}})").body,
      Contains("line 1") && Contains("{amount}"));
  CHECK_THAT(put(node, R"("languages":["de"],"translations":{"de":{"names":{"Show":"a\nb"}}})").body,
             Contains("must not contain"));
  CHECK(node.get("/api/v1/events/show").status == 404);
}

} // namespace language_routes_test
