#include "base/json/times.hpp"
#include "domain/model/event/event_messages.hpp"
#include "formats/event_file/event_file.hpp"

#include <catch2/catch.hpp>

namespace event_file_test {

using namespace sluice;
using namespace sluice::event_file;
using namespace sluice::json;

namespace {

const char* small = R"({
  "id": "demo", "name": "Demo", "startsAt": "2026-12-24T19:30", "timeZone": "Asia/Seoul", "currency": "EUR",
  "sale": {"opensAt": "2026-11-01T10:00:00+09:00"},
  "categories": [{"id": "a", "price": 1000}, {"id": "b", "price": 0}],
  "sections": [{"id": "s", "blocks": [
    {"id": "A", "category": "a", "rows": 2, "seatsPerRow": 3},
    {"id": "B", "category": "a", "rows": [
      {"id": "x", "seats": "5-7", "category": "b"},
      {"id": "y", "seats": [{"number": "1", "id": "special"}, {"number": "2", "category": "b"}]}]}]}],
  "areas": [{"id": "f", "category": "b", "capacity": 10}],
  "admission": {"usersPerMinute": 1200}})";

domain::event_definition read(const std::string& text, std::vector<document_error>& errors) {
  auto d = parse_json(text);
  REQUIRE(d);
  return read_event_file(*d, errors);
}

std::string replaced(std::string text, const std::string& from, const std::string& to) {
  auto at = text.find(from);
  REQUIRE(at != std::string::npos);
  return text.replace(at, from.size(), to);
}

} // namespace

TEST_CASE("event_file: short forms are written out, and the long form reads back the same", "[codec][event_file]") {
  std::vector<document_error> errors;
  auto d = read(small, errors);
  REQUIRE(errors.empty());
  CHECK(d.capacity() == 6 + 3 + 2 + 10);
  CHECK(d.sections[0].blocks[0].rows[1].seats[2].id == "A-2-3");
  CHECK(d.sections[0].blocks[1].rows[0].seats[0].number == "5");
  CHECK(d.sections[0].blocks[1].rows[0].seats[0].category == 1);
  CHECK(d.sections[0].blocks[1].rows[1].seats[0].category == 0);
  CHECK(to_text(d.starts_at) == "2026-12-24T10:30:00.000Z");
  CHECK(d.local_date == "2026-12-24");
  CHECK(d.admission.users_per_minute == 1200);
  CHECK(d.admission.max_active_users == 1000);
  auto again = read(write_event_file(d), errors);
  CHECK(errors.empty());
  CHECK(again == d);
}

TEST_CASE("event_file: the concert's date is that of its own time zone", "[codec][event_file]") {
  std::vector<document_error> errors;
  auto d = read(replaced(small, "\"2026-12-24T19:30\"", "\"2026-12-24T18:00:00Z\""), errors);
  CHECK(d.local_date == "2026-12-25"); // three in the morning in Seoul
}

TEST_CASE("event_file: mistakes are pointed at", "[codec][event_file]") {
  struct mistake {
    const char* from;
    const char* to;
    const char* pointer;
  };

  for (const auto& m : std::initializer_list<mistake>{
           {"\"name\": \"Demo\", ", "", "/name"},
           {"\"Asia/Seoul\"", "\"Mars/Olympus\"", "/timeZone"},
           {"\"2026-12-24T19:30\"", "\"tomorrow\"", "/startsAt"},
           {"\"price\": 1000", "\"price\": -1", "/categories/0/price"},
           {"\"price\": 1000", "\"price\": 10.5", "/categories/0/price"},
           {"\"rows\": 2, ", "\"rows\": 2, \"colour\": 1, ", "/sections/0/blocks/0/colour"},
           {"\"seatsPerRow\": 3", "\"x\": 3", "/sections/0/blocks/0/seatsPerRow"},
           {"\"5-7\"", "\"7-5\"", "/sections/0/blocks/1/rows/0/seats"},
           {"\"special\"", "\"A-1-1\"", "/sections/0/blocks/1/rows/1/seats/0/id"},
           {"\"capacity\": 10", "\"capacity\": 10000001", "/areas/0/capacity"},
           {"\"id\": \"f\", \"category\": \"b\"", "\"id\": \"f\", \"category\": \"z\"", "/areas/0/category"},
           {"\"usersPerMinute\": 1200", "\"usersPerMinute\": 0", "/admission/usersPerMinute"},
           {"\"usersPerMinute\": 1200", "\"usersPerSecond\": 5", "/admission/usersPerSecond"}}) {
    std::vector<document_error> errors;
    read(replaced(small, m.from, m.to), errors);
    INFO(m.from << " -> " << m.to);
    REQUIRE_FALSE(errors.empty());
    std::string pointers;
    for (const auto& e : errors)
      pointers += e.pointer + " ";
    CHECK(pointers.find(std::string{m.pointer} + " ") != std::string::npos);
  }
}

TEST_CASE("times: with the year first, slashes are as good as dashes", "[codec][times]") {
  CHECK(time_from("2027/12/03 19:30", "Europe/Berlin") == time_from("2027-12-03T18:30:00Z", "UTC"));
  CHECK_FALSE(time_from("03/12/2027 19:30", "Europe/Berlin")); // of two days one is meant
}

TEST_CASE("times: RFC 3339 in and out", "[codec][times]") {
  CHECK(to_text(wall_time_from_ms(0)) == "1970-01-01T00:00:00.000Z");
  CHECK(to_text(wall_time_from_ms(1'800'000'000'123)) == "2027-01-15T08:00:00.123Z");
  CHECK(time_from("2027-01-15T09:00:00.123+01:00", "UTC") == wall_time_from_ms(1'800'000'000'123));
  CHECK(time_from("2027-01-15 09:00", "Europe/Berlin") == wall_time_from_ms(1'800'000'000'000));
  CHECK_FALSE(time_from("2027-02-30T00:00:00Z", "UTC"));
  CHECK_FALSE(time_from("", "UTC"));
}

TEST_CASE("event_file: names with controls are refused of people, and read of a node that has them",
          "[codec][event_file]") {
  std::vector<document_error> errors;
  auto file = *parse_json(replaced(small, "\"Demo\"", R"("De\u001bmo")"));
  read_event_file(file, errors);
  REQUIRE(errors.size() == 1);
  CHECK(errors[0].pointer == "/name");
  CHECK(errors[0].code == errc::definition_invalid);
  errors.clear();
  CHECK(read_event_file(file, errors, file_of::node).name == "De\x1bmo");
  CHECK(errors.empty());
}

TEST_CASE("event_file: cancelUntil is a time, a duration or never", "[codec][event_file]") {
  std::vector<document_error> errors;
  auto with = [&](const std::string& value) {
    return read(replaced(small, R"("name": "Demo")", R"("name": "Demo", "cancelUntil": )" + value), errors);
  };
  auto deadline = [&](const std::string& value) {
    auto d = with(value);
    CHECK(read(write_event_file(d), errors) == d);
    CHECK(errors.empty());
    auto at = d.cancel_deadline();
    return at ? to_text(*at) : "never";
  };
  CHECK(deadline("null") == "2026-12-24T10:30:00.000Z");
  CHECK(deadline(R"("startsAt")") == "2026-12-24T10:30:00.000Z");
  CHECK(deadline(R"("36h")") == "2026-12-22T22:30:00.000Z");
  CHECK(deadline(R"("2026-12-20T12:00")") == "2026-12-20T03:00:00.000Z"); // in the event's time zone
  CHECK(deadline(R"("2026-12-20T12:00:00Z")") == "2026-12-20T12:00:00.000Z");
  CHECK(deadline(R"("never")") == "never");
  CHECK(write_event_file(with(R"("startsAt")")).find("cancelUntil") == std::string::npos); // for an older sluicectl
  for (const char* wrong : {"48", "1.5", "false", "[]", "{}", R"("")", R"("soon")", R"("-2h")", R"("367d")"}) {
    CAPTURE(wrong);
    errors.clear();
    with(wrong);
    REQUIRE(errors.size() == 1);
    CHECK(errors.front().pointer == "/cancelUntil");
    CHECK(errors.front().detail.find("never") != std::string::npos);
  }
}

TEST_CASE("event_file: payment, checkoutUrl and checkoutSeconds", "[codec][event_file]") {
  std::vector<document_error> errors;
  auto with = [&](const std::string& fields) {
    return read(replaced(small, R"("name": "Demo")", R"("name": "Demo", )" + fields), errors);
  };
  auto usual = with(R"("payment": "default", "checkoutSeconds": 600)");
  CHECK(usual == read(small, errors));
  for (const char* name : {"\"payment\"", "checkout"}) // an older sluicectl rejects them
    CHECK(write_event_file(usual).find(name) == std::string::npos);
  for (const char* fields : {R"("payment": "stripe")", R"("checkoutSeconds": 10)",
                             R"("payment": "External", "checkoutUrl": "https://shop.example/pay?from=queue")",
                             R"("payment": "external", "checkoutUrl": "http://127.0.0.1:3000/pay")"}) {
    CAPTURE(fields);
    auto d = with(fields);
    CHECK(read(write_event_file(d), errors) == d);
    CHECK(errors.empty());
    CHECK_FALSE(domain::difference(usual, d).empty());
    d.fair_share = false;
    CHECK(domain::define_event{d, 0, {}}.level() == domain::accounts_level);
  }
  const std::string external = R"("payment": "external", "checkoutUrl": )";
  const std::vector<std::pair<std::string, std::string>> mistakes{
      {R"("payment": "my account")", "/payment"},
      {R"("checkoutSeconds": 1801)", "/checkoutSeconds"},
      {R"("checkoutUrl": "https://shop.example")", "/checkoutUrl"},
      {external + R"("http://shop.example")", "/checkoutUrl"},
      {external + R"("http://127.0.0.1.shop.example")", "/checkoutUrl"},
      {external + R"("https://user@shop.example")", "/checkoutUrl"},
      {external + R"("javascript:pay")", "/checkoutUrl"}};
  for (const auto& mistake : mistakes) {
    CAPTURE(mistake.first);
    errors.clear();
    with(mistake.first);
    REQUIRE(errors.size() == 1);
    CHECK(errors.front().pointer == mistake.second);
  }
}

TEST_CASE("event_file: times for editing have no offset, and a stale offset is a warning", "[codec][event_file]") {
  auto text = [](const char* utc) { return editable_text(*time_from(utc, "UTC"), "Europe/Berlin"); };
  CHECK(text("2030-06-21T18:00") == "2030-06-21T20:00");
  CHECK(text("2030-06-21T18:00:30") == "2030-06-21T20:00:30");
  CHECK(text("2030-10-27T01:30") == "2030-10-27T02:30:00+01:00"); // the second 02:30 of that night
  auto doubts_of = [](const std::string& offset) {
    std::vector<document_error> errors;
    std::vector<domain::definition_error> doubts;
    read_event_file(*parse_json(replaced(small, "+09:00", offset)), errors, file_of::people, &doubts);
    return doubts;
  };
  CHECK(doubts_of("+09:00").empty());
  CHECK(doubts_of("Z").empty());
  CHECK_THAT(doubts_of("+08:00").at(0).detail, Catch::Contains("2026-11-01 11:00 Asia/Seoul"));
}

TEST_CASE("event_file: a price in won with a point says what to write", "[codec][event_file]") {
  std::vector<document_error> errors;
  read(replaced(replaced(small, "1000}", "30.000}"), "EUR", "KRW"), errors);
  REQUIRE(errors.size() == 1);
  CHECK_THAT(errors[0].detail, Catch::EndsWith("write 30000"));
}

TEST_CASE("event_file: nothing is expanded beyond the limit of seats", "[codec][event_file]") {
  std::string blocks;
  for (int i = 0; i < 10; ++i)
    blocks += R"({"id": "big", "category": "a", "rows": 1, "seatsPerRow": 20000},)";
  for (int i = 0; i < 100; ++i)
    blocks += R"({"id": "tall", "category": "a", "rows": 20000, "seatsPerRow": 1},)";
  std::vector<document_error> errors;
  auto d = read(replaced(small, R"({"id": "A")", blocks + R"({"id": "A")"), errors);
  REQUIRE(errors.size() == 1);
  CHECK(errors[0].detail == "have more than 200000 seats");
  CHECK(d.sections[0].blocks[50].rows.empty());
}

} // namespace event_file_test
