#include "domain/session/buyer_fixture.hpp"

#include <catch2/catch.hpp>

namespace visit_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;
using test::buyer_fixture;

TEST_CASE_METHOD(buyer_fixture, "active_visit: admits its own token until it expires", "[domain][session]") {
  begin_visit();
  CHECK(visit.admits(now.log + 10min - 1ms, {{1}}));
  CHECK_FALSE(visit.admits(now.log + 10min, {{1}}));
  CHECK_FALSE(visit.admits(now.log, {{2}}));
  CHECK_FALSE(visit.close({8}));
  CHECK(visit.close({7}));
  CHECK_FALSE(visit.is_running(now.log));
}

TEST_CASE_METHOD(buyer_fixture, "active_visit: a renewal keeps what the visit has done", "[domain][session]") {
  begin_visit();
  visit.mark_booked();
  next_entry(5min);
  begin_visit();
  CHECK(visit->booked);
  CHECK(visit.is_running(now.log + 9min));
  visit.open({{8}, {{2}}, now.log + 1min, {}}, now.level);
  CHECK_FALSE(visit->booked);
}

TEST_CASE_METHOD(buyer_fixture, "active_visit: reports only changes to the event", "[domain][session]") {
  begin_visit();
  for (bool is_holding : {false, true, true, false})
    visit.report_holding(ctx, is_holding);
  auto reports = told<event_message, holding_changed>();
  REQUIRE(reports.size() == 2);
  CHECK(reports[0].holds);
  CHECK_FALSE(reports[1].holds);
}

TEST_CASE_METHOD(buyer_fixture, "end_visit_if_done: waits for holds and payments, but not for offers",
                 "[domain][session]") {
  auto ends = [&] {
    next_entry();
    end_visit_if_done(ctx, buyer);
    return !told<event_message, visit_done>().empty();
  };
  begin_visit();
  CHECK_FALSE(ends());
  visit.mark_booked();
  CHECK(ends());
  add_hold(1, {places_in(1, 1)});
  CHECK_FALSE(ends());
  offers.add(hold_no(1), {});
  CHECK(ends());
  add_reservation(2, 2, reservation_state::paying);
  CHECK_FALSE(ends());
}

} // namespace visit_test
