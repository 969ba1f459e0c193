// When a date of a series is over.
#include "domain/model/definition/past_date.hpp"

#include <catch2/catch.hpp>

namespace past_date_test {

using namespace sluice::domain;
using namespace std::chrono_literals;

TEST_CASE("past dates: one that still sells lasts a day, and its file can close it afterwards", "[domain]") {
  event_definition current;
  auto start = current.starts_at;
  CHECK_FALSE(is_past_date(current, start + 100h));
  current.series.id = "fair";
  CHECK_FALSE(is_past_date(current, start + 12h));
  auto date = current;
  date.sale_closes_at = start + 48h;
  CHECK_FALSE(is_past_date(date, start + 47h));
  date.sale_closes_at = start;
  date.venue = "Elsewhere";
  CHECK(leave_past_date(date, current, start + 22h));
  CHECK(date.venue.empty());
  CHECK(date.sale_closes_at == start);
  current = date;
  date.sale_closes_at = start + 900h; // the end of the run reopens nothing
  CHECK(leave_past_date(date, current, start + 22h));
  CHECK(date == current);
}

} // namespace past_date_test
