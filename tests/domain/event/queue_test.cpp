#include "domain/event/component_fixture.hpp"
#include "domain/event/queue/event_queue.hpp"
#include "domain/event/queue/queue_raffle.hpp"

#include <catch2/catch.hpp>

namespace queue_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;
using test::component_fixture;

TEST_CASE_METHOD(component_fixture, "stock_admission: seats are reserved for the people inside", "[domain][event]") {
  waiting_room room;
  room.configure(now.log, definition.admission);
  queue_conditions sale;
  CHECK(people_to_admit(room, sale, now.level) == waiting_room::everybody);
  sale.supply = seat_supply{5, 2};
  CHECK(people_to_admit(room, sale, now.level) == 3);
  room.join("ann", now.log, false);
  REQUIRE(room.promote(now.log + 1min).size() == 1);
  CHECK(people_to_admit(room, sale, now.level) == 2);
  room.note_served({1}, 1);
  CHECK(people_to_admit(room, sale, now.level) == 3);
}

TEST_CASE_METHOD(component_fixture, "event_queue: the conditions decide who joins and who is admitted",
                 "[domain][event]") {
  event_queue queue;
  event_waitlists waitlists;
  queue.configure(next_entry());
  queue_conditions sale;
  sale.phase = event_phase::closed;
  queue.on(next_entry(), sale, join{"ann", true});
  CHECK(queue.book().last() == ticket_number{});

  sale.phase = event_phase::paused;
  queue.on(next_entry(), sale, join{"ann", true});
  queue.admit(next_entry(1min), sale, waitlists);
  CHECK(queue.book().state_of({1}) == ticket_state::waiting);

  sale.phase = event_phase::queueing;
  queue.admit(next_entry(), sale, waitlists);
  CHECK(queue.book().state_of({1}) == ticket_state::admitted);
}

TEST_CASE_METHOD(component_fixture, "queue_raffle: entry closes when the sale opens, and there is one draw",
                 "[domain][event]") {
  definition.raffle = true;
  event_queue queue;
  queue.configure(next_entry());
  queue_conditions sale;
  sale.phase = event_phase::prequeue;
  for (const char* user : {"ann", "bob"})
    queue.on(next_entry(), sale, join{user, true});
  queue_raffle raffle;
  auto phase = phases_of(definition).front();
  CHECK_FALSE(raffle.set_public_value(phase, sale.phase, "7").empty());
  raffle.follow_schedule(next_entry(), phase, true, queue.room());
  REQUIRE(raffle.is_closed());

  SECTION("a postponed sale reopens it, on the record") {
    raffle.follow_schedule(next_entry(), phase, false, queue.room());
    CHECK_FALSE(raffle.is_closed());
    CHECK(raffle.state().was_closed);
    CHECK(count<fact>() == 1);
  }
  SECTION("a repeated draw changes nothing") {
    CHECK(raffle.set_public_value(phase, sale.phase, "7").empty());
    for (int i = 0; i < 2; ++i)
      raffle.draw(next_entry(), phase, draw_places{"seed", "root"}, queue);
    CHECK_FALSE(raffle.is_pending(phase));
    CHECK(queue.book().last() == ticket_number{4});
  }
}

} // namespace queue_test
