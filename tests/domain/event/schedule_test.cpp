#include "domain/event/component_fixture.hpp"
#include "domain/event/schedule/sale_schedule.hpp"
#include "domain/event/schedule/schedule_announcement.hpp"

#include <catch2/catch.hpp>

namespace event_schedule_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;
using test::component_fixture;

TEST_CASE_METHOD(component_fixture, "sale_schedule: the phase follows the dates", "[domain][event]") {
  definition.sale_opens_at = now.wall + 60s;
  definition.pre_queue_seconds = 10;
  definition.sale_closes_at = now.wall + 120s;
  sale_schedule schedule;
  CHECK(schedule.phase(definition, now.wall, {}) == event_phase::scheduled);
  CHECK(schedule.next_deadline(definition, now) == now.log + 50s);
  CHECK(schedule.phase(definition, now.wall + 50s, {}) == event_phase::prequeue);
  CHECK(schedule.phase(definition, now.wall + 60s, {}) == event_phase::open);
  CHECK(schedule.phase(definition, now.wall + 60s, {.awaits_warm_up = true}) == event_phase::prequeue);
  CHECK(schedule.phase(definition, now.wall + 60s, {.has_queue = true}) == event_phase::queueing);
  CHECK(schedule.phase(definition, now.wall + 60s, {.is_sold_out = true, .has_queue = true}) == event_phase::sold_out);
  CHECK(schedule.phase(definition, now.wall + 120s, {}) == event_phase::closed);
}

TEST_CASE_METHOD(component_fixture, "sale_schedule: a drain continues after a pause, and a cancelled sale stays closed",
                 "[domain][event]") {
  sale_schedule schedule;
  auto after = [&](event_action action) {
    REQUIRE(schedule.control(next_entry(), {action, {}, false, {}}, {}).empty());
    return schedule.phase(definition, now.wall, {});
  };
  CHECK(after(event_action::drain) == event_phase::draining);
  CHECK(after(event_action::pause) == event_phase::paused);
  CHECK(after(event_action::resume) == event_phase::draining);
  CHECK(after(event_action::resume) == event_phase::open);
  CHECK_FALSE(schedule.control(next_entry(), {event_action::open, {}, false, {}}, {.is_cancelled = true}).empty());
}

TEST_CASE_METHOD(component_fixture, "sale_schedule: a closed sale stays closed until it is opened", "[domain][event]") {
  now.level = GENERATE(lasting_close_level - 1, lasting_close_level);
  bool lasts = now.level >= lasting_close_level;
  definition.sale_opens_at = now.wall + 60s;
  sale_schedule schedule;
  auto act = [&](event_action action) { REQUIRE(schedule.control(next_entry(), {action, {}, false, {}}, {}).empty()); };
  act(event_action::close);
  CHECK(schedule.phase(definition, now.wall + 60s, {}) == (lasts ? event_phase::closed : event_phase::open));
  auto before = definition;
  definition.sale_opens_at = now.wall + 90s;
  schedule.follow_definition(next_entry(), before);
  CHECK(schedule.phase(definition, now.wall + 90s, {}) == (lasts ? event_phase::closed : event_phase::open));
  act(event_action::open); // it only ends the close
  CHECK(schedule.phase(definition, now.wall, {}) == (lasts ? event_phase::scheduled : event_phase::open));
  CHECK(schedule.phase(definition, now.wall + 90s, {}) == event_phase::open);
  act(event_action::open);
  CHECK(schedule.phase(definition, now.wall, {}) == event_phase::open);
}

TEST_CASE_METHOD(component_fixture, "schedule_announcement: a new date reaches a bounded number of people in each step",
                 "[domain][event]") {
  definition.notices = static_cast<notice_languages>(1);
  waiting_room room;
  for (int i = 0; i < 150; ++i)
    room.join("user " + std::to_string(i), now.log, false);
  raffle_state no_raffle;
  owner_directory owners;
  waiting_lists lists;
  schedule_announcement::sources from{event_phase::paused, false, true, room, no_raffle, owners, lists};
  auto before = definition;
  definition.starts_at += 24h;
  schedule_announcement announcement;
  announcement.follow_definition(next_entry(), before, "admin", room.book().last());
  announcement.advance(next_entry(1ms), from);
  CHECK(told_users().size() == 100);
  announcement.advance(next_entry(schedule_announcement::step_interval), from);
  CHECK(told_users().size() == 50);
  CHECK_FALSE(announcement.next_deadline());
}

} // namespace event_schedule_test
