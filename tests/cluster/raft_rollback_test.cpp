// A replica whose disk was rolled back to a snapshot: who can tell, and what it may still do.
#include "cluster/raft_fixture.hpp"

#include "cluster/raft/sighting_table.hpp"

#include <catch2/catch.hpp>

namespace raft_rollback_test {

using namespace sluice;
using namespace sluice::raft;
using namespace sluice::raft::test;

namespace {

/// Incarnations here are the count of starts times 100, plus a random part. This process is of the fifth start.
constexpr std::uint64_t own = 550;
constexpr std::uint64_t earlier = 420;

config numbered(std::uint32_t self) {
  auto c = settings_for(self);
  c.process = own_process{own, 500};
  return c;
}

/// In term 3, with a log that ends with entry 10 of that term.
start stored() {
  auto log = commands(1, 10, 3);
  log[0] = change(1, 3, voters({1, 2, 3}));
  return start_with(voters({1, 2, 3}), 3, log);
}

sighting processes(std::uint32_t node, std::uint64_t highest, std::uint64_t previous = 0) {
  return {.node = {node}, .incarnation = highest, .previous = previous};
}

sighting reached(std::uint32_t node, std::uint64_t by, log_term term, log_index index) {
  return {.node = {node}, .incarnation = by, .term = term, .index = index, .reached_by = by};
}

vote_request election_with(const sighting& s) {
  return {.term = 6, .last_index = 10, .last_term = 3, .sightings = {s}};
}

append_request heartbeat_with(std::vector<sighting> sightings) {
  auto m = append(3, 10, 3, {}, 10);
  m.sightings = std::move(sightings);
  return m;
}

sighting sighting_of(std::uint32_t node, const std::vector<sighting>& all) {
  auto found = std::find_if(all.begin(), all.end(), [node](const sighting& s) { return s.node.value == node; });
  return found == all.end() ? sighting{} : *found;
}

} // namespace

TEST_CASE("raft rollback: a replica that is shown what it has forgotten refuses that very vote", "[cluster][raft]") {
  auto proof = GENERATE(processes(2, 510),          // the same start, repeated
                        processes(2, 590),          // likewise, with a higher random part
                        processes(2, 730),          // a later start
                        processes(2, own, 510),     // the witness has heard this process already
                        reached(2, earlier, 3, 11), // the snapshot was taken while it ran
                        reached(2, earlier, 4, 2),  // a later term
                        reached(2, own, 3, 11));    // the process was rolled back too
  replica r{numbered(2), stored()};
  r.hear(1, election_with(proof));
  REQUIRE(sent_to<vote_reply>(r.out, 1).size() == 1);
  CHECK_FALSE(sent_to<vote_reply>(r.out, 1).front().granted);
  CHECK(r.status().rollback_witness == node_id{1});
  CHECK(r.status().highest_incarnation == proof.incarnation);
  REQUIRE(r.out.writes.size() == 1);
  CHECK(r.out.writes.front().state->rejoining);
  CHECK(r.status().last_index == 10); // what it has is still true
  r.time_out();
  CHECK(r.status().role == role::follower);
}

TEST_CASE("raft rollback: a restart is not one", "[cluster][raft]") {
  auto seen =
      GENERATE(processes(2, earlier, 310), processes(2, own, earlier), reached(2, earlier, 3, 10),
               reached(2, own, 3, 10), reached(2, earlier, 2, 40), // the leader of term 3 replaced those entries
               reached(3, 900, 5, 40));                            // of another node
  replica r{numbered(2), stored()};
  r.hear(1, election_with(seen));
  REQUIRE(sent_to<vote_reply>(r.out, 1).size() == 1);
  CHECK(sent_to<vote_reply>(r.out, 1).front().granted);
  CHECK_FALSE(r.status().rejoining);
  CHECK_FALSE(r.status().rollback_witness);
}

TEST_CASE("raft rollback: a later leader may have replaced acknowledged entries by older ones", "[cluster][raft]") {
  auto s = stored();
  s.durable.term = 5;
  replica r{numbered(2), s};
  r.hear(1, election_with(reached(2, earlier, 4, 11)));
  CHECK_FALSE(r.status().rejoining);
}

TEST_CASE("raft rollback: a term that it learned since its start hides nothing", "[cluster][raft]") {
  replica r{numbered(2), stored()};
  r.hear(3, vote_reply{5, false, true});
  REQUIRE(r.status().term == 5);
  r.hear(1, election_with(reached(2, earlier, 3, 11)));
  CHECK(r.status().rejoining);
}

TEST_CASE("raft rollback: a candidate does not count the vote of a witness", "[cluster][raft]") {
  replica r{numbered(2), stored()};
  r.time_out();
  r.hear(3, vote_reply{4, true, true});
  r.sync();
  REQUIRE(r.status().role == role::candidate);
  r.hear(1, vote_reply{.term = 4, .granted = true, .sightings = {reached(2, earlier, 3, 11)}});
  CHECK(r.status().role == role::follower);
  CHECK(r.status().rejoining);
}

TEST_CASE("raft rollback: it is readmitted like a replica that lost its log, and only once", "[cluster][raft]") {
  replica r{numbered(2), stored()};
  r.hear(1, heartbeat_with({}));
  CHECK(sent_to<append_reply>(r.out, 1).front().standing == standing::full);
  r.hear(1, heartbeat_with({processes(2, 730)}));
  auto reply = sent_to<append_reply>(r.out, 1).front();
  CHECK(reply.standing == standing::rejoining);
  CHECK(reply.emptied == 1); // takes back the response before
  auto asked = sent_to<read_request>(r.out, 1);
  REQUIRE(asked.size() == 1);
  r.sync();
  r.hear(1, read_reply{3, asked.front().id, 11, 11});
  r.hear(1, append(3, 10, 3, {command(11, 3), change(12, 3, voters({1, 3}, {2}))}, 12));
  r.sync();
  CHECK_FALSE(r.status().rejoining);
  r.hear(3, election_with(reached(2, 840, 3, 11)));
  CHECK_FALSE(r.status().rejoining);
  CHECK(r.status().highest_incarnation == 840); // the host numbers the next process above it
}

TEST_CASE("raft rollback: a leader passes on how far everybody has come durably", "[cluster][raft]") {
  auto r = leader_of_three(stored(), numbered(1));
  r.propose_text("x");
  r.hear(2, ack(4, 11, 12));
  r.wait(50ms);
  auto told = sent_to<append_request>(r.out, 3).back().sightings;
  CHECK(sighting_of(2, told) == reached(2, 1, 4, 12));
  CHECK(sighting_of(1, told).index == 11); // its own disk has not confirmed 12
  r.wait(50ms);
  CHECK(sent_to<append_request>(r.out, 3).back().sightings.empty()); // nothing has changed
}

TEST_CASE("raft rollback: a follower stays a witness over its own restart", "[cluster][raft]") {
  replica r{numbered(3), stored()};
  auto seen = reached(2, 730, 3, 10);
  r.hear(1, heartbeat_with({seen}));
  REQUIRE(r.out.writes.size() == 1);
  REQUIRE(r.out.writes.front().sightings);
  CHECK(held_by<append_reply>(r.out) == 0);
  auto again = stored();
  again.sightings = *r.out.writes.front().sightings;
  r.hear(1, heartbeat_with({reached(2, 730, 3, 11)}));
  CHECK(r.out.writes.empty()); // progress alone is not worth a sync
  r.give(snapshot_taken{checkpoint(10, 3, voters({1, 2, 3})), 1});
  REQUIRE(r.out.writes.size() == 1);
  CHECK(sighting_of(2, r.out.writes.front().sightings.value()).index == 11);

  replica restarted{numbered(3), again};
  restarted.time_out();
  REQUIRE(sent_to<vote_request>(restarted.out, 2).size() == 1);
  CHECK(sent_to<vote_request>(restarted.out, 2).front().sightings == std::vector<sighting>{seen});
  restarted.hear(2, vote_request{.term = 4, .last_index = 10, .last_term = 3, .pre_vote = true}, own);
  CHECK(restarted.out.writes.empty()); // an election waits for no sighting
  REQUIRE(sent_to<vote_reply>(restarted.out, 2).size() == 1);
  CHECK(sighting_of(2, sent_to<vote_reply>(restarted.out, 2).front().sightings).incarnation == 730);
}

TEST_CASE("raft rollback: a leader counts a new process only after showing it the sightings", "[cluster][raft]") {
  auto r = leader_of_three(stored(), numbered(1));
  r.propose_text("x");
  r.sync();
  r.hear(2, ack(4, 11, 12), 2);
  CHECK(r.status().commit_index == 11);
  r.wait(50ms);
  CHECK(sighting_of(2, sent_to<append_request>(r.out, 2).back().sightings).previous == 1);
  r.hear(2, ack(4, 12, 12), 2);
  CHECK(r.status().commit_index == 12);
}

TEST_CASE("raft rollback: a lower incarnation is heard once the higher one is silent", "[cluster][raft]") {
  auto r = leader_of_three(stored(), numbered(1));
  r.hear(2, ack(4, 11, 11), 730);
  append_reply behind{.term = 4, .rejected_prev = 11, .conflict_first = 5, .round = newest_round};
  r.hear(2, behind, own);
  CHECK(r.status().peers.front().match == 11); // it may be a late message
  for (int i = 0; i < 11; ++i) {
    r.wait(50ms);
    r.hear(3, ack(4, 11, 11));
  }
  r.hear(2, behind, own);
  CHECK(r.status().peers.front().match == 0);
  REQUIRE(sent_to<append_request>(r.out, 2).size() == 1);
  auto probe = sent_to<append_request>(r.out, 2).front();
  CHECK(probe.prev_index == 4);
  CHECK(sighting_of(2, probe.sightings).incarnation == 730);
}

TEST_CASE("raft rollback: sightings only rise, and are bounded", "[cluster][raft]") {
  sighting_table table;
  auto members = voters({1, 2, 3});
  for (const auto& s : {reached(2, 510, 3, 9), reached(2, 730, 2, 50), reached(2, 420, 3, 8), processes(2, 730)})
    table.merge(s, members);
  sighting highest{{2}, 730, 510, 3, 9, 510};
  CHECK(*table.find({2}) == highest);
  for (std::uint32_t stranger = 10; stranger < 1000; ++stranger)
    table.merge(processes(stranger, 1), members);
  CHECK(table.all().size() <= sighting_table::size_max);
  REQUIRE(table.find({2}));
  CHECK(*table.find({2}) == highest);
}

TEST_CASE("raft rollback: a message with invalid sightings is dropped", "[cluster][raft]") {
  replica r{numbered(2), stored()};
  r.hear(1, heartbeat_with({processes(0, 1)}));
  r.hear(1, heartbeat_with({reached(2, earlier, 4, 0)}));
  r.hear(1, heartbeat_with(std::vector<sighting>(sighting_table::size_max + 1, processes(2, 730))));
  CHECK(r.status().dropped_messages == 3);
  CHECK_FALSE(r.status().rejoining);
}

} // namespace raft_rollback_test
