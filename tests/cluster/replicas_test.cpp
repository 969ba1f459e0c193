// Three replicas of one partition: what changes hands with the leadership, and what a replica does that differs or was away.
#include "cluster/three_replicas.hpp"

namespace replicas_test {

using namespace sluice;
using namespace sluice::partition;
using namespace sluice::partition::test;

TEST_CASE("replicas: only the leader answers, publishes and charges; its successor goes on", "[cluster][partition]") {
  three_replicas three;
  auto& first = three.leader();
  open_house(first, {"alice"});
  first.get<hold_reply>(session_of("alice"), hold_of(1, 1, {1}));
  first.get<reservation_reply>(session_of("alice"), payment_of_alice());
  three.pass(100ms);
  REQUIRE(first.effects.size() == 1);
  CHECK_FALSE(first.effects[0].origin.is_resumed());
  CHECK_FALSE(first.publications.empty());
  for (auto* other : three.followers()) {
    CHECK(other->core().state_hash() == first.core().state_hash());
    CHECK(other->answers.empty());
    CHECK(other->publications.empty());
    CHECK(other->effects.empty());
    CHECK(other->notes.empty());
    CHECK(other->refusals.at(other->propose(the_event, join{"bob"})) == errc::not_leader);
    CHECK(other->refusals.at(other->ask(the_event, ask_ticket{"alice", {1}})) == errc::not_leader);
  }

  three.cut_off = &first;
  auto lost = first.propose(the_event, join{"carol"}); // in its log, and in no other
  first.settle();
  std::vector<std::uint64_t> waiting;
  for (int i = 0; i < 5; ++i)
    waiting.push_back(first.propose(the_event, join{"user" + std::to_string(i)}));
  auto question = first.ask(the_event, ask_ticket{"alice", {1}});
  three.pass(2s);
  CHECK_FALSE(first.core().leading());
  CHECK(first.working_on.empty());
  CHECK(first.refusals.at(question) == errc::not_leader);
  CHECK(first.refusals.at(waiting.back()) == errc::not_leader);
  CHECK_FALSE(first.answers.contains(lost));

  auto& next = three.leader();
  REQUIRE(&next != &first);
  REQUIRE(next.effects.size() == 1);
  CHECK(next.effects[0].origin.is_resumed()); // the first may have asked the provider already
  CHECK(next.effects[0].body == first.effects[0].body);
  CHECK(next.get<ticket_reply>(the_event, join{"dave"}).ticket.value == 2); // carol's join is not executed anywhere
  three.cut_off = nullptr;
  three.pass(1s);
  CHECK(first.core().state_hash() == next.core().state_hash());
  CHECK_FALSE(first.answers.contains(lost));
}

TEST_CASE("replicas: a fenced proposal is refused after another replica has led", "[cluster][partition]") {
  three_replicas three;
  auto& first = three.leader();
  open_house(first, {"alice"});
  first.get<hold_reply>(session_of("alice"), hold_of(1, 1, {1}));
  first.get<reservation_reply>(session_of("alice"), payment_of_alice());
  auto fence = first.effects.at(0).origin;
  CHECK(first.passes(fence));

  auto& second = *three.followers().front();
  for (auto* next : {&second, &first}) {
    three.leader().handle(transfer{next->self()});
    three.pass(1s);
    REQUIRE(&three.leader() == next);
    CHECK_FALSE(next->passes(fence));
  }
}

TEST_CASE("replicas: one that differs from the majority ends, and its data is not used again", "[cluster][partition]") {
  three_replicas three;
  open_house(three.leader(), {"alice"});
  three.leader().get<hold_reply>(session_of("alice"), hold_of(1, 1, {1}));
  three.compare = false;
  three.leader().get<reservation_reply>(session_of("alice"), payment_of_alice());
  three.pass(100ms);
  auto& wrong = GENERATE(true, false) ? three.leader() : *three.followers().front();
  auto index = wrong.core().applied();
  auto hash = wrong.core().state_hash();
  wrong.may_end = true;
  wrong.handle(compare_state{{wrong.self().value % 3 + 1}, index, hash + 1});
  CHECK_FALSE(wrong.ended); // one against one
  SECTION("two against one") {
    wrong.handle(compare_state{{(wrong.self().value + 1) % 3 + 1}, index, hash + 1});
    REQUIRE(wrong.ended);
    CHECK(wrong.is_untrue);
    CHECK(wrong.ended->find("index=" + std::to_string(index)) != std::string::npos);
    CHECK(wrong.ended->find("data is wrong") != std::string::npos);
    CHECK(wrong.core().status().halted);
  }
  SECTION("three that all differ: nobody knows what was sold, and the partition stands still") {
    auto question = wrong.ask(the_event, ask_ticket{"alice", {1}});
    wrong.propose(the_event, join{"bob"}); // on its way to the others
    auto waiting = wrong.propose(the_event, join{"carol"});
    wrong.handle(compare_state{{(wrong.self().value + 1) % 3 + 1}, index, hash + 2});
    CHECK_FALSE(wrong.ended); // other partitions of this process go on
    REQUIRE(wrong.halted);
    CHECK(wrong.halted->find("no majority") != std::string::npos);
    CHECK(wrong.core().status().halted);
    CHECK_FALSE(wrong.core().status().consensus.leader);
    CHECK(wrong.refusals.at(question) == errc::not_leader);
    CHECK(wrong.refusals.at(waiting) == errc::not_leader);
    CHECK(wrong.refusals.at(wrong.propose(the_event, join{"dave"})) == errc::not_leader);
    CHECK(wrong.refusals.at(wrong.ask(the_event, ask_ticket{"alice", {1}})) == errc::not_leader);
    CHECK(wrong.working_on.empty());
  }
}

// Replica 1 restarts with the voters 1 and 2. The entries that it lacks add voter 3, which agrees with it.
TEST_CASE("replicas: one that is behind does not halt on a tie among outdated voters", "[cluster][partition]") {
  replica first{{}, {}, true, {{1}, {2}}};
  auto append = [&](const raft::entry& e, log_index commit) {
    first.handle(received{{{2}, 1, raft::append_request{1, e.index - 1, e.index - 1, commit, 0, {e}}}});
    first.settle();
  };
  bool is_behind = GENERATE(true, false);
  append({1, 1, raft::entry_kind::noop, {}, {}}, is_behind ? 2 : 1);
  REQUIRE(first.core().applied() == 1);
  auto hash = first.core().state_hash();
  first.handle(compare_state{{2}, 1, hash + 1});
  REQUIRE(first.halted.has_value() == !is_behind);
  if (!is_behind)
    return;
  SECTION("a third voter decides") {
    first.handle(compare_state{{3}, 1, hash});
    auto three = std::make_shared<const raft::membership>(raft::membership{{{1}, {2}, {3}}, {}});
    append({2, 1, raft::entry_kind::members, {}, three}, 2);
    CHECK(first.core().applied() == 2);
    CHECK_FALSE(first.halted);
  }
  SECTION("there is no third voter, so it halts before it executes more") {
    append({2, 1, raft::entry_kind::noop, {}, {}}, 2);
    CHECK(first.core().applied() == 1);
    CHECK(first.halted);
  }
}

TEST_CASE("replicas: one that was away for long takes over a checkpoint, with all that belongs to it",
          "[cluster][partition]") {
  config settings;
  settings.kept_entries = 2;
  settings.founding = 2;
  three_replicas three{settings};
  auto& leader = three.leader();
  open_house(leader, {"alice"});
  auto& away = *three.followers().front();
  three.cut_off = &away;
  leader.get<hold_reply>(session_of("alice"), hold_of(1, 1, {1}));
  leader.get<reservation_reply>(session_of("alice"), payment_of_alice());
  for (int i = 0; i < 5; ++i)
    leader.get<ticket_reply>(the_event, join{"user" + std::to_string(i)});
  proto::PartitionStep claim; // of a slot that went from here to partition 3
  claim.set_slot(the_slot.value + 1);
  claim.mutable_claimed()->set_by(3);
  claim.mutable_claimed()->set_moves(1);
  leader.handle(propose{{{{}, {}, "", claim.SerializeAsString(), note_source{{3}, 1}, {}, true}}});
  leader.settle();
  three.pass(100ms);
  leader.take_checkpoint();
  leader.get<ticket_reply>(the_event, join{"late"});
  CHECK(away.resets == 0);
  three.cut_off = nullptr;
  three.pass(1s);
  CHECK(away.resets == 1);
  REQUIRE(away.core().applied() == three.leader().core().applied());
  CHECK(away.core().state_hash() == three.leader().core().state_hash());
  auto ours = away.core().status();
  auto theirs = three.leader().core().status();
  CHECK(away.core().slots().homes().size() == 1); // and its router was told
  CHECK(ours.founding == 2);
  CHECK(ours.open_effects == 1);
  CHECK(ours.outbox == theirs.outbox);
  CHECK(ours.time == theirs.time);
  CHECK(ours.last_event == the_number);
  CHECK(ours.checkpoint_index == away.stored().commit->index);
}

TEST_CASE("replicas: a question that waits while a checkpoint is taken over wakes nobody from the state of before",
          "[cluster][partition]") {
  config settings;
  settings.kept_entries = 2;
  three_replicas three{settings};
  auto& former = three.leader();
  open_house(former, {"alice"});
  former.entities_stall = true;
  former.propose(the_event, join{"bob"});
  three.pass(20ms);
  auto question = former.ask(the_event, ask_ticket{"alice", {1}});
  three.pass(20ms);
  three.cut_off = &former;
  three.pass(2s);
  for (int i = 0; i < 8; ++i)
    three.leader().get<ticket_reply>(the_event, join{"user" + std::to_string(i)});
  three.leader().take_checkpoint();
  three.cut_off = nullptr;
  three.pass(1s);
  REQUIRE_FALSE(former.refusals.contains(question));
  former.entities_stall = false;
  three.pass(1s);
  REQUIRE(former.resets == 1);
  REQUIRE(former.asked.empty());
  CHECK(former.refusals.at(question) == errc::not_leader);
}

TEST_CASE("replicas: only a leader that a majority confirms passes a read barrier", "[cluster][partition]") {
  three_replicas three;
  auto& paused = three.leader();
  open_house(paused, {"alice"});
  auto in_time = paused.barrier(the_event);
  auto of_follower = three.followers().front()->barrier(the_event);
  three.pass(20ms);
  CHECK(paused.answers.contains(in_time));
  CHECK(three.followers().front()->refusals.at(of_follower) == errc::not_leader);
  paused.ended = "paused"; // its clock stands still, and it hears nothing
  three.pass(2s);
  three.leader().get<ticket_reply>(the_event, join{"bob"});
  paused.ended.reset();
  REQUIRE(paused.core().leading());
  auto too_late = paused.barrier(the_event);
  three.pass(1s);
  CHECK(paused.refusals.at(too_late) == errc::not_leader);
}

} // namespace replicas_test
