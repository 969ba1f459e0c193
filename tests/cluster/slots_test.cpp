// A slot moves between two partitions.
#include "cluster/pair_of_partitions.hpp"

namespace slots_test {

using namespace sluice;
using namespace sluice::partition;
using namespace sluice::partition::test;

TEST_CASE("slots: a house with people, holds and deadlines moves, and goes on", "[cluster][partition][slots]") {
  pair_of_partitions p;
  p.part_bytes = GENERATE(64 * 1024, 200);
  p.b().pass(3h); // another clock
  open_house(p.a(), {"alice", "bob"});
  p.a().get<ticket_reply>(the_event, join{"carol"});
  p.a().get<hold_reply>(session_of("alice"), hold_of(1, 1, {1}));
  p.a().take_checkpoint();
  p.a().get<hold_reply>(session_of("bob"), hold_of(2, 2, {2}));
  for (int i = 0; i < 40; ++i)
    p.a().get<ticket_reply>(the_event, join{"carol"});
  auto told = p.a().publications.back().index;
  auto last = p.a().deliveries.back();

  p.move(p.a(), 2);
  CHECK(p.parts > (p.part_bytes == 200 ? 5 : 0));
  CHECK(p.a().core().status().moving_slots == 0);
  CHECK(p.b().core().status().moving_slots == 0);
  CHECK(p.a().left == std::vector<event_number>{the_number});
  CHECK_FALSE(p.a().is_active(the_event));

  // Who asks at the old place is told the new one.
  auto late = p.a().propose(the_event, join{"dave"});
  p.a().settle();
  REQUIRE(p.a().turned_away.size() == 1);
  CHECK(p.a().refusals.at(late) == errc::not_leader);
  CHECK(p.a().turned_away.front().moved->partition == partition_id{2});

  // The line goes on, the seats are held, the same hold has the same answer.
  CHECK(p.b().get<ticket_reply>(the_event, join{"dave"}).ticket.value == 4);
  CHECK(p.b().publications.back().index > told); // bridges drop what seems older than what they have
  CHECK(p.b().deliveries.back().as_of > last.as_of);
  CHECK(p.b().deliveries.back().now.log >= last.now.log);
  CHECK(p.b().deliveries.back().now.log < last.now.log + 10s);
  CHECK(p.b().get<ticket_reply>(the_event, join{"carol"}).ticket.value == 3);
  CHECK(p.b().get<refusal>(session_of("bob"), hold_of(2, 3, {1})).why == errc::seat_not_available);
  CHECK(p.b().get<hold_reply>(session_of("alice"), hold_of(1, 1, {1})).parts.size() == 1);

  // A hold lapses when it would have, by the group's own clock.
  p.b().pass(50s);
  CHECK(p.b().get<refusal>(session_of("bob"), hold_of(2, 4, {1})).why == errc::seat_not_available);
  p.b().pass(11s);
  CHECK(p.b().get<hold_reply>(session_of("bob"), hold_of(2, 5, {1})).parts.size() == 1);
}

TEST_CASE("slots: the work on a payment stops where its event leaves, and goes on where it comes",
          "[cluster][partition][slots]") {
  pair_of_partitions p;
  p.others_hear = GENERATE(true, false); // false: the move is not announced, and can be called off
  open_house(p.a(), {"alice"});
  p.a().get<hold_reply>(session_of("alice"), hold_of(1, 1, {1}));
  p.a().get<reservation_reply>(session_of("alice"), payment_of_alice());
  auto work = p.a().working_on;
  REQUIRE(work.size() == 1);
  p.move(p.a(), 2);
  CHECK(p.a().working_on.empty());
  if (!p.others_hear) {
    CHECK(p.b().working_on.empty());
    p.move(p.a(), 1);
  }
  auto& now = p.others_hear ? p.b() : p.a();
  CHECK(now.working_on == work);
  CHECK(now.effects.back().origin.is_resumed()); // the provider may know of it
  CHECK(now.opened.size() == (p.others_hear ? 1 : 0));
}

TEST_CASE("slots: a fenced proposal is refused after a move has started its effect again",
          "[cluster][partition][slots]") {
  pair_of_partitions p;
  open_house(p.a(), {"alice"});
  p.a().get<hold_reply>(session_of("alice"), hold_of(1, 1, {1}));
  p.a().get<reservation_reply>(session_of("alice"), payment_of_alice());
  auto fence = p.a().effects.at(0).origin;
  CHECK(p.a().passes(fence));
  p.others_hear = GENERATE(true, false); // false: the move is called off
  p.move(p.a(), 2);
  CHECK_FALSE(p.b().passes(fence));
  p.move(p.others_hear ? p.b() : p.a(), 1);
  REQUIRE(p.a().effects.size() == 2);
  CHECK_FALSE(p.a().passes(fence));
}

TEST_CASE("slots: what is asked while it is on its way is refused, and nothing of it is executed",
          "[cluster][partition][slots]") {
  pair_of_partitions p;
  open_house(p.a(), {"alice"});
  p.a().handle(move_slot{the_slot, {2}});
  p.a().settle();
  auto fenced = p.a().core().applied();
  auto delivered = p.a().deliveries.size();
  auto refused = p.a().propose(the_event, join{"late"});
  p.a().settle();
  CHECK(p.a().core().applied() == fenced); // nor does it fill the log, however often it is asked again
  CHECK(p.a().refusals.at(refused) == errc::not_leader);
  CHECK(p.a().deliveries.size() == delivered);
  CHECK(p.a().turned_away.empty()); // nobody has it yet
  p.carry(p.a());
  p.carry(p.a());
  auto early = p.b().propose(the_event, join{"early"});
  p.b().settle();
  CHECK(p.b().refusals.at(early) == errc::not_leader);
  p.settle();
  CHECK(p.b().get<ticket_reply>(the_event, join{"late"}).ticket.value == 2);
}

TEST_CASE("slots: a note for a slot on its way waits where it goes, or follows it", "[cluster][partition][slots]") {
  pair_of_partitions p;
  open_house(p.a(), {});
  auto note = [sequence = std::uint64_t{0}]() mutable {
    ++sequence;
    return proposal{the_event, {}, "", codec::encode(count_received{sequence}), note_source{{3}, sequence}, {}, false};
  };
  auto deliveries_at_b = [&] {
    return std::count_if(p.b().deliveries.begin(), p.b().deliveries.end(),
                         [](const auto& d) { return d.to == the_event; });
  };
  p.a().handle(move_slot{the_slot, {2}});
  p.a().settle();
  p.carry(p.a());
  p.a().handle(propose{{note()}}); // passed on
  p.a().settle();
  p.carry(p.a());
  CHECK(deliveries_at_b() == 0);
  p.settle();
  CHECK(deliveries_at_b() == 1);
  p.a().handle(propose{{note()}});
  p.a().settle();
  p.settle();
  CHECK(deliveries_at_b() == 2);
  CHECK(p.a().core().status().outbox == 0);
}

TEST_CASE("slots: a part that is not there yet is asked for again soon, one without any answer after a second",
          "[cluster][partition][slots]") {
  pair_of_partitions p;
  open_house(p.a(), {"alice"});
  p.a().handle(move_slot{the_slot, {2}});
  p.a().settle();
  for (int i = 0; i < 5 && p.b().pulls.empty(); ++i)
    p.carry(p.a());
  REQUIRE(p.b().pulls.size() == 1);
  auto asked_again = [&] {
    p.b().pulls.clear();
    milliseconds waited{};
    for (; p.b().pulls.empty() && waited < 5s; waited += 1ms)
      p.b().pass(1ms);
    return waited;
  };
  CHECK(asked_again() == 1s);
  const auto w = p.b().pulls.front();
  p.b().handle(slot_pulled{w.slot, w.fenced, w.position, {}});
  CHECK(asked_again() == 100ms);
}

// Found by simulation: a note of before it moved arrived behind one of after, and the catalogue listed what had been.
TEST_CASE("slots: what it told others has arrived before it is told of elsewhere", "[cluster][partition][slots]") {
  pair_of_partitions p;
  p.others_hear = false;
  open_house(p.a(), {}); // tells the catalogue
  p.move(p.a(), 2);
  CHECK(p.b().core().status().moving_slots == 0);
  CHECK(p.a().core().status().moving_slots == 1);
  p.a_.emplace(of_partition(1), disk{p.a().stored()}, true); // and is known after a restart
  p.others_hear = true;
  p.a().pass(1s);
  p.settle();
  CHECK(p.a().core().status().moving_slots == 0);
  CHECK(p.b().get<ticket_reply>(the_event, join{"late"}).ticket.value == 1);
}

TEST_CASE("slots: it comes back, and nothing old shows through", "[cluster][partition][slots]") {
  pair_of_partitions p;
  open_house(p.a(), {"alice", "bob"});
  p.a().get<hold_reply>(session_of("alice"), hold_of(1, 1, {1}));
  p.a().take_checkpoint();
  p.move(p.a(), 2);
  p.b().pass(61s); // the hold lapses there
  CHECK(p.b().get<hold_reply>(session_of("bob"), hold_of(2, 2, {1})).parts.size() == 1);
  p.move(p.b(), 1);
  CHECK(p.b().core().status().moving_slots == 0);
  CHECK(p.a().get<refusal>(session_of("alice"), hold_of(1, 3, {1})).why == errc::seat_not_available);
  CHECK(p.a().get<hold_reply>(session_of("alice"), hold_of(1, 4, {2})).parts.size() == 1);
  CHECK(p.a().core().slots().find(the_slot)->stays.size() == 2);
  auto asked = p.b().propose(the_event, join{"x"});
  p.b().settle();
  CHECK(p.b().refusals.at(asked) == errc::not_leader);
  CHECK(p.b().turned_away.back().moved->partition == partition_id{1});
}

TEST_CASE("slots: both ends restart anywhere on the way, from checkpoint or from the whole log",
          "[cluster][partition][slots]") {
  auto steps = GENERATE(range(0, 12));
  auto from_checkpoint = GENERATE(false, true);
  pair_of_partitions p;
  p.part_bytes = 300;
  open_house(p.a(), {"alice"});
  p.a().get<hold_reply>(session_of("alice"), hold_of(1, 1, {1}));
  p.a().handle(move_slot{the_slot, {2}});
  p.a().settle();
  for (int i = 0; i < steps; ++i) {
    p.carry(p.a());
    p.pull(p.b(), {2});
    if (i % 3 == 2)
      p.b().take_checkpoint();
    p.a().pass(10ms);
    p.b().pass(10ms);
  }
  p.b_.emplace(of_partition(2), disk{p.b().stored()}, from_checkpoint);
  p.a_.emplace(of_partition(1), disk{p.a().stored()}, from_checkpoint);
  for (int i = 0; i < 10; ++i) {
    p.settle();
    p.a().pass(1s); // what was under way is sent again
    p.b().pass(1s);
  }
  CHECK(p.a().core().status().moving_slots == 0);
  CHECK(p.b().core().status().moving_slots == 0);
  CHECK(p.b().get<ticket_reply>(the_event, join{"late"}).ticket.value == 2);
  CHECK(p.b().get<hold_reply>(session_of("alice"), hold_of(1, 1, {1})).parts.size() == 1);
}

TEST_CASE("slots: what cannot be moved says why", "[cluster][partition][slots]") {
  using kind = slot_prospect::kind;
  pair_of_partitions p;
  CHECK(p.a().core().prospect(the_slot, {2}).why == "partition 1 does not have it");
  open_house(p.a(), {});
  CHECK(p.a().core().prospect(the_slot, {1}).is == kind::done);
  CHECK(p.a().core().prospect(the_slot, {2}).is == kind::possible);
  p.a().handle(move_slot{the_slot, {2}});
  p.a().settle();
  CHECK(p.a().core().prospect(the_slot, {2}).is == kind::under_way);
  CHECK(p.a().core().prospect(the_slot, {3}).why == "it is already moving to another partition");
  p.settle();
  CHECK(p.a().core().prospect(the_slot, {3}).is == kind::elsewhere);
  CHECK(p.a().core().prospect(the_slot, {3}).where == partition_id{2});
  CHECK(p.b().core().prospect(the_slot, {2}).is == kind::done);
}

// What it told the others has not arrived, and perhaps never will.
TEST_CASE("slots: a move is called off as long as nobody was told of it", "[cluster][partition][slots]") {
  auto from_checkpoint = GENERATE(false, true);
  pair_of_partitions p;
  p.others_hear = false;
  open_house(p.a(), {"alice", "bob"});
  p.a().get<hold_reply>(session_of("alice"), hold_of(1, 1, {1}));
  p.move(p.a(), 2);
  REQUIRE(p.a().core().prospect(the_slot, {1}).is == slot_prospect::kind::possible);
  p.a().pass(50s);
  if (from_checkpoint)
    p.a_.emplace(of_partition(1), disk{p.a().stored()}, true);
  p.a().pass(50s);
  p.move(p.a(), 1);
  CHECK(p.a().core().prospect(the_slot, {1}).is == slot_prospect::kind::done);
  CHECK(p.a().core().status().moving_slots == 0);

  // No time has passed for it: the hold lapses a minute after it was made.
  CHECK(p.a().get<ticket_reply>(the_event, join{"late"}).ticket.value == 3);
  p.a().pass(50s);
  CHECK(p.a().get<refusal>(session_of("bob"), hold_of(2, 1, {1})).why == errc::seat_not_available);
  p.a().pass(11s);
  CHECK(p.a().get<hold_reply>(session_of("bob"), hold_of(2, 2, {1})).parts.size() == 1);

  // And it may leave again.
  p.others_hear = true;
  p.a().pass(1s);
  p.move(p.a(), 2);
  CHECK(p.b().core().status().moving_slots == 0);
  CHECK(p.b().get<ticket_reply>(the_event, join{"late"}).ticket.value == 3);
  CHECK(p.b().get<refusal>(session_of("alice"), hold_of(1, 2, {1})).why == errc::seat_not_available);
}

TEST_CASE("slots: once it is announced a move goes its way", "[cluster][partition][slots]") {
  pair_of_partitions p;
  open_house(p.a(), {"alice"});
  p.settle();
  p.a().handle(move_slot{the_slot, {2}});
  p.a().settle();
  CHECK(p.a().core().prospect(the_slot, {1}).why == "it is already moving to another partition");
  p.a().handle(move_slot{the_slot, {1}});
  p.settle();
  CHECK(p.b().core().prospect(the_slot, {2}).is == slot_prospect::kind::done);
  CHECK(p.b().get<ticket_reply>(the_event, join{"late"}).ticket.value == 2);
}

} // namespace slots_test
