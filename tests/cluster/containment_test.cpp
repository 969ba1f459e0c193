// A replica before a faulty entry: when it retries, when it waits, and what a suspension keeps for the release.
#include "cluster/partition_fixture.hpp"

namespace containment_test {

using namespace sluice;
using namespace sluice::partition;
using namespace sluice::partition::test;

namespace {

/// Alice is paying, and the last entry is in the log but not executed.
disk after_faults(std::uint32_t level, int attempts, bool may_have_completed = false) {
  replica r;
  r.level = level;
  open_house(r, {"alice"});
  r.get<hold_reply>(session_of("alice"), hold_of(1, 1, {1}));
  r.get<reservation_reply>(session_of("alice"), payment_of_alice());
  r.entities_stall = true;
  r.propose(the_event, join{"faulty"});
  r.settle();
  auto found = r.stored();
  auto index = r.core().applied() + 1;
  REQUIRE(found.log.rbegin()->first == index);
  for (; attempts > 0; --attempts)
    add_fault(found.faults, {index, the_event, "cause"}, {}, may_have_completed ? index : index - 1);
  return found;
}

config upgraded() {
  config c;
  c.build = "newer";
  return c;
}

std::uint32_t next_queue_number(replica& r) {
  return r.get<ticket_reply>(the_event, join{"bob"}).ticket.value;
}

} // namespace

TEST_CASE("containment: an entry that has failed once is executed again", "[cluster][partition]") {
  replica r{{}, after_faults(suspension_level, 1)};
  CHECK(next_queue_number(r) == 3);
}

TEST_CASE("containment: the second fault suspends the event until its release", "[cluster][partition]") {
  replica first{GENERATE(config{}, upgraded()), after_faults(suspension_level, 2)}; // a promise outlasts an upgrade
  replica r{{}, first.stored(), GENERATE(true, false)};
  auto suspended = r.core().status().suspensions.at(0);
  CHECK(suspended.cause == "cause");
  CHECK(r.refusals.at(r.propose(the_event, join{"bob"})) == errc::event_suspended);
  CHECK(r.core().prospect(the_slot, {0}).is == slot_prospect::kind::impossible);
  r.handle(partition::propose{{release_of({suspended.index - 1, the_event})}}); // of an earlier suspension
  r.pass(1s);
  CHECK(r.effects.empty());
  CHECK((r.deliveries.empty() || r.deliveries.back().index < suspended.index));

  effect_origin before_release{{1}, r.core().applied()};
  r.handle(partition::propose{{release_of(suspended)}});
  r.pass(100ms);
  CHECK(r.effects.size() == 1);
  CHECK(r.refusals.at(r.propose(the_event, join{"bob"}, before_release)) == errc::not_leader);
  CHECK(next_queue_number(r) == 2);
}

TEST_CASE("containment: no time passes for a suspended event", "[cluster][partition]") {
  replica first{{}, after_faults(suspension_level, 2)};
  auto before = first.core().status().time.log;
  replica r{{}, first.stored(), GENERATE(true, false)};
  r.pass(1min);
  r.deliveries.clear();
  r.handle(partition::propose{{release_of(r.core().status().suspensions.at(0))}});
  r.settle();
  r.pass(100ms);
  CHECK(std::ranges::any_of(r.deliveries, [](const auto& d) { return d.to == the_event; })); // for its schedule
  CHECK(next_queue_number(r) == 2);
  CHECK(r.core().status().time.log - before > 1min);
  CHECK(r.deliveries.back().now.log - before < 1s);
}

TEST_CASE("containment: an entry that must not change waits for another build", "[cluster][partition]") {
  auto found = GENERATE(true, false) ? after_faults(suspension_level - 1, 2) : after_faults(suspension_level, 2, true);
  config forcing;
  forcing.forced_suspension = found.faults.front().fault.index;
  replica stalled{forcing, found};
  stalled.pass(10s);
  CHECK(stalled.core().status().stalled.value().stage == fault_stage::stalled);
  CHECK(stalled.refusals.at(stalled.propose(the_event, join{"bob"})) == errc::not_leader);
  replica r{upgraded(), stalled.stored()};
  CHECK(next_queue_number(r) == 3);
}

TEST_CASE("containment: a decision needs every voter's promise", "[cluster][partition]") {
  const std::set<node_id> voters{{1}, {2}, {3}};
  entry_fault fault{9, the_event};
  stall s{{1}, {fault, fault_stage::promised}, {}};
  s.hear({2}, {{9, entity_ref::of_ranking()}, fault_stage::promised});
  s.hear({3}, {{8, the_event}, fault_stage::promised});
  CHECK(s.decision(voters, host_time{1h}).empty());
  CHECK(s.take_successor(voters, host_time{1h}) == node_id{3});
  SECTION("it covers the faults of all") {
    s.hear({3}, {fault, fault_stage::promised});
    CHECK(s.decision(voters, {}).size() == 2);
  }
  SECTION("an operator can waive a silent voter, but not one that objects") {
    s.hear({2}, {fault, fault_stage::forced});
    CHECK(s.decision(voters, {}).empty());
    CHECK(s.decision(voters, host_time{1h}).size() == 1);
    s.hear({3}, {fault, GENERATE(fault_stage::stalled, fault_stage::completed)});
    CHECK(s.decision(voters, host_time{1h}).empty());
  }
  SECTION("a replica gives up its data only if a majority can do without it") {
    s.hear({3}, {fault, fault_stage::checkpointed, 12});
    CHECK_FALSE(s.is_completed_elsewhere(11));
    CHECK(s.is_completed_elsewhere(12));
    s.give_up();
    CHECK_FALSE(s.can_be_replaced(voters));
    s.hear({2}, {fault, fault_stage::checkpointed, 12});
    CHECK(s.can_be_replaced(voters));
  }
}

} // namespace containment_test
