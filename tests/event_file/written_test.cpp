// What people write into files: times, seats, names, misspelt keys.
#include "base/core/text/text_id.hpp"
#include "base/json/times.hpp"
#include "formats/event_file/event_file.hpp"
#include "formats/event_file/made_id.hpp"
#include "formats/event_file/seat_numbers.hpp"

#include <catch2/catch.hpp>

namespace written_test {

using namespace sluice;
using namespace sluice::event_file;
using namespace sluice::json;

TEST_CASE("times: a local time the clocks skip is told, a year of two digits is none", "[codec][times]") {
  auto skipped = read_time("2030-03-31T02:30", "Europe/Berlin");
  REQUIRE(skipped);
  CHECK(skipped->is_skipped);
  CHECK(local_text(skipped->at, "Europe/Berlin") == "Sun 2030-03-31 03:30 Europe/Berlin");
  auto usual = read_time("2030-06-21 20:00:00+02:00", "UTC");
  REQUIRE(usual);
  CHECK_FALSE(usual->is_local);
  CHECK(to_text(usual->at) == "2030-06-21T18:00:00.000Z");
  CHECK(read_time("21.06.2030 20:00", "Europe/Berlin")->at == usual->at);
  CHECK(read_time("2030-06-21T20:00:00.250", "Europe/Berlin")->at == usual->at + milliseconds{250});
  for (const char* wrong :
       {"30-06-21T20:00", "infinite-future", "0030-06-21T20:00", "2030-13-01T20:00", "", "tomorrow"}) {
    CAPTURE(wrong);
    CHECK_FALSE(read_time(wrong, "Europe/Berlin"));
  }
  CHECK(time_zone_named("europe/berlin") == "Europe/Berlin");
  CHECK(time_zone_named("AMERICA/NEW_YORK") == "America/New_York");
  CHECK(time_zone_named("utc") == "UTC");
  CHECK(time_zone_named("Mars/Olympus").empty());
}

TEST_CASE("seat_numbers: ranges and lists as typed", "[codec]") {
  using list = std::vector<std::string>;
  CHECK(seat_numbers("1-3", 100) == list{"1", "2", "3"});
  CHECK(seat_numbers("1 \u2013 3", 100) == list{"1", "2", "3"});
  CHECK(seat_numbers("1-2, 4; 6a", 100) == list{"1", "2", "4", "6a"});
  for (const char* wrong : {"", "3-1", "1-1000", "a-b", "1 2", "1--3", ","})
    CHECK_FALSE(seat_numbers(wrong, 100));
  CHECK(seat_numbers("1-100", 100)->size() == 100);
}

TEST_CASE("made_id: names in any script get an id, the same one each time", "[codec]") {
  CHECK(made_id("A-1") == "A-1");
  for (const char* name : {"Reihe 1", "가", "ряд 7", "a/b", "..", "row\xC2\xA0"}) {
    CAPTURE(name);
    CHECK(is_valid_name(made_id(name)));
    CHECK(made_id(name) == made_id(name));
  }
  CHECK(made_id("Reihe 1") != made_id("Reihe-1"));
  CHECK(made_id("가") != made_id("나"));
  CHECK(is_valid_name(made_id(std::string(500, 'x'))));
}

TEST_CASE("event_file: one mistake gives one message, with the key that was meant", "[codec][event_file]") {
  auto told = [](const std::string& text) {
    std::vector<document_error> errors;
    read_event_file(*parse_json(text), errors);
    std::string all;
    for (const auto& e : errors)
      all += e.pointer + " " + e.detail + "\n";
    return all;
  };
  const std::string stock =
      R"("startsAt": "2030-01-01T20:00", "areas": [{"id": "f", "category": "a", "capacity": 1}]})";
  const std::string rest = R"("timeZone": "UTC", )" + stock;
  CHECK(told(R"({"id": "x", "name": "X", "timezone": "UTC", "categories": [{"id": "a", "price": 1}], )" + stock) ==
        "/timezone is not known here; did you mean timeZone?\n");
  CHECK(told(R"({"id": "x", "name": "X", "categories": [{"id": "a", "Price": 100}], )" + rest) ==
        "/categories/0/Price is not known here; did you mean price?\n");
  CHECK(told(R"({"id": "x", "name": "X", "colour": 1, "categories": [{"id": "a", "price": 1}], )" + rest) ==
        "/colour is not known here\n");
  for (const std::string per_row :
       {R"(, "seatsPerRow": 0)", R"(, "seatsPerRow": "many")", R"(, "seatsPerRow": null)", ""}) {
    std::string text = R"({"id": "x", "name": "X", "categories": [{"id": "a", "price": 1}], )"
                       R"("sections": [{"id": "s", "blocks": [{"id": "A", "category": "a", "rows": 2)";
    auto all = told(text.append(per_row).append("}]}], ").append(rest));
    CAPTURE(all);
    CHECK(all.starts_with("/sections/0/blocks/0/seatsPerRow "));
    CHECK(all.find('\n') == all.size() - 1);
  }
}

TEST_CASE("event_file: prices may be money, but a program's 49.9 is refused", "[codec][event_file]") {
  auto price = [](const std::string& written) -> std::optional<std::int64_t> {
    std::vector<document_error> errors;
    auto d = read_event_file(
        *parse_json(
            R"({"id": "x", "name": "X", "timeZone": "UTC", "startsAt": "2030-01-01T20:00", "categories": [{"id": "a", "price": )" +
            written + R"(}], "areas": [{"id": "f", "category": "a", "capacity": 1}]})"),
        errors);
    return errors.empty() ? std::optional{d.categories.at(0).price} : std::nullopt;
  };
  CHECK(price("8900") == 8'900);
  CHECK(price("89.00") == 8'900);
  CHECK(price("\"89,00 EUR\"") == 8'900);
  CHECK_FALSE(price("49.9"));
  CHECK_FALSE(price("\"89 USD\""));
  CHECK_FALSE(price("-1"));
}

} // namespace written_test
