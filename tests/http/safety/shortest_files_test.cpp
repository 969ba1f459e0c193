// The shortest file that a live cluster accepts, for each kind of sale, is safe.
#include "base/json/times.hpp"
#include "formats/codec/fact.hpp"
#include "http/safety/live_node.hpp"
#include "services/delivery/delivery_policy.hpp"
#include "support/fake_provider.hpp"
#include "support/machine_host.hpp"

#include <random>

namespace shortest_files_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;
using Catch::Contains;

namespace {

struct sale_kind {
  const char* name;
  const char* stock; // YAML, with the category `c`
  const char* hold;  // JSON, for one place
  bool is_series = false;
  bool is_keyed = false; // the shop's server joins for its buyers
};

const sale_kind kinds[] = {
    {"standing", "areas: [{id: floor, category: c, capacity: 9}]", R"({"area":"floor","quantity":1})"},
    {"seated", "sections: [{id: s, blocks: [{id: A, category: c, rows: 1, seatsPerRow: 9}]}]",
     R"({"best":{"quantity":1}})"},
    {"series", "areas: [{id: floor, category: c, capacity: 9}]", R"({"area":"floor","quantity":1})", true},
    {"phases", "areas: [{id: floor, category: c, capacity: 9}]\nsale: {phases: [{id: all, opensAt: 1d}]}",
     R"({"area":"floor","quantity":1})"},
    {"courses", "wording: courses\nareas: [{id: art, category: c, capacity: 9, credits: 3}]",
     R"({"area":"art","quantity":1})", false, true},
    {"shop", "areas: [{id: shirt, category: c, capacity: 9}]", R"({"area":"shirt","quantity":1})", false, true},
};

struct money {
  const char* currency;
  const char* fraction; // as typed after the whole number
  std::int64_t units;
  std::int64_t minor;
};

constexpr money monies[] = {
    {"EUR", ".00", 100, 0}, {"USD", ".95", 100, 95}, {"KRW", "", 1, 0}, {"KWD", ".500", 1'000, 500}};

struct visitor {
  visitor(live_node& at, const std::string& event) : node{at}, api{"/api/v1/events/" + event} {}

  http_response join(const std::string& body, const std::string& key) { return node.post(api + "/queue", body, key); }

  void enter(const std::string& body, const std::string& key) {
    token = join(body, key).text("/token");
    node.pass(300ms);
    admission = node.post(api + "/queue/admission", "{}", token).text("/admissionToken");
  }

  http_response hold(const std::string& body) {
    return node.post(api + "/holds", body, admission, {{"Idempotency-Key", "hold"}});
  }

  live_node& node;
  std::string api;
  std::string token = {};
  std::string admission = {};
};

} // namespace

TEST_CASE("shortest files: a stranger gets nothing, the price is as typed, mail goes out, and the sale ends",
          "[http][safety]") {
  auto seed = GENERATE(range(0U, 24U));
  std::mt19937 random{seed};
  const auto& kind = kinds[seed % std::size(kinds)];
  const auto& price = monies[random() % std::size(monies)];
  std::string zone = std::array{"Europe/Berlin", "Asia/Seoul", "America/New_York"}[random() % 3];
  auto whole = 1 + static_cast<std::int64_t>(random() % 500);
  bool asks_address = random() % 2 == 0;

  live_node node;
  node.complete_setup();
  auto start = wall_time_from_ms(node.now()) + 2min;
  auto local_start = json::editable_text(start, zone);
  auto file = "id: sale\nname: Sale\ntimeZone: " + zone + "\ncurrency: " + price.currency + '\n' +
              (kind.is_series ? "dates: [{id: first, startsAt: " + local_start + "}]" : "startsAt: " + local_start) +
              "\ncategories: [{id: c, price: " + std::to_string(whole) + price.fraction + "}]\n" + kind.stock +
              (kind.is_keyed ? "\nidentity: keyed" : "") + (asks_address ? "\ncontact: required" : "");
  CAPTURE(seed, file);
  REQUIRE(node.apply(file).status / 100 == 2);
  std::string event = kind.is_series ? "first" : "sale";
  std::vector<domain::fact> records;
  node.machines().feed = [&](auto, auto, const std::string& bytes) {
    records.push_back(codec::decode_fact(bytes).value());
  };

  const std::string as_ann = R"({"userId":"ann@example.org"})";
  auto key = kind.is_keyed ? node.admin("POST", "/keys", R"({"name":"shop","role":"caller"})").text("/key") : "";
  visitor ann{node, event};
  ann.enter(kind.is_keyed ? as_ann : "{}", key);
  auto payment = std::string{R"({"method":"card","card":"4242424242424242")"} +
                 (asks_address ? R"(,"email":"ann@example.org"})" : "}");
  auto booking = node.post(ann.hold(kind.hold).field("Location") + "/payment", payment, ann.admission,
                           {{"Idempotency-Key", "pay"}})
                     .field("Location");
  REQUIRE(node.within(10s, [&] { return node.get(booking, ann.token).text("/state") == "CONFIRMED"; }));
  CHECK(node.provider().seen.front().amount == whole * price.units + price.minor);

  visitor stranger{node, event};
  auto known_id = node.admin("GET", booking.substr(std::string_view{"/api/v1"}.size())).text("/userId");
  for (const auto& body : {as_ann, R"({"userId":")" + known_id + "\"}"})
    CHECK(stranger.join(body, {}).status / 100 == 4);
  stranger.enter(kind.is_keyed ? R"({"userId":"eve"})" : "{}", key);
  CHECK(node.get(booking, stranger.token).status == 404);
  CHECK(node.send("DELETE", booking, {}, stranger.token).status == 404);

  domain::consumer_terms server;
  server.types = {"notice"};
  server.url = "smtp://mail.example";
  server.sender = "tickets@example.org";
  auto plan = node.services().models.find(event)->plan();
  auto is_mailed = [&](const domain::fact& record) {
    delivery::feed_line line{{}, event, {}, {}, {}, delivery::notice_of(record, plan->placed())};
    return line.for_customer && line.for_customer->reservation && line.for_customer->asks_contact &&
           delivery::disposition_of(line, server, wall_time_from_ms(node.now()), false).what ==
               delivery::handling::send;
  };
  CHECK(std::ranges::any_of(records, is_mailed) == asks_address);
  if (asks_address)
    CHECK(node.get(booking + "/tickets", ann.token).text("/email") == "ann@example.org");

  node.pass(start - wall_time_from_ms(node.now()) + 1s, 1s);
  CHECK(stranger.hold(kind.hold).status / 100 == 4);
  CHECK_THAT(visitor(node, event).join(kind.is_keyed ? R"({"userId":"late"})" : "{}", key).problem(),
             Contains("EVENT_CLOSED"));
}

} // namespace shortest_files_test
