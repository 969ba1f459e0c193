#include "domain/event/catalogue/ranking_reporter.hpp"
#include "domain/event/component_fixture.hpp"
#include "domain/event/privacy/retention_tracker.hpp"
#include "domain/event/sales_totals.hpp"

#include <catch2/catch.hpp>

namespace totals_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;
using test::component_fixture;

TEST_CASE_METHOD(component_fixture,
                 "sales_totals: the average purchase counts from the fifth, and without the box office",
                 "[domain][event]") {
  sales_totals sales;
  for (int i = 0; i < 4; ++i)
    sales.add(next_entry(), sale_settled{4, 400});
  sales.add(next_entry(), sale_settled{50, 0, {}, 1, true});
  CHECK(sales.seats_per_buyer(10) == 2);
  sales.add(next_entry(), sale_settled{4, 400});
  CHECK(sales.seats_per_buyer(10) == 4);
  CHECK(sales.seats_per_buyer(3) == 3);
  CHECK(sales.sold() == 70);
}

TEST_CASE_METHOD(component_fixture, "ranking_reporter: one note is in flight at a time", "[domain][event]") {
  sales_totals sales;
  ranking_reporter ranking;
  auto notes_sent = [&] {
    ranking.flush(next_entry(), sales);
    return count<note>();
  };
  CHECK(notes_sent() == 0);
  ranking.mark_changed();
  CHECK(notes_sent() == 1);
  ranking.mark_changed();
  CHECK(notes_sent() == 0);
  ranking.acknowledge(1);
  CHECK(notes_sent() == 1);
}

TEST_CASE_METHOD(component_fixture, "retention_tracker: a later join makes the retention due again",
                 "[domain][event]") {
  definition.starts_at = now.wall - 48h;
  definition.retention_seconds = 86'400;
  retention_tracker retention;
  CHECK(retention.due(definition, {3}, {}) == now.wall - 24h);
  note_retention applied;
  applied.last_entry = {3};
  retention.record_applied(next_entry(), applied, {3}, {});
  CHECK_FALSE(retention.due(definition, {3}, {}));
  CHECK(retention.due(definition, {4}, {}) == now.wall + 24h);
}

} // namespace totals_test
