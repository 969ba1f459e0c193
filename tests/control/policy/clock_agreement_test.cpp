// Which time a node uses, and when its clock counts as wrong.
#include "control/policy/clock_model.hpp"

#include <catch2/catch.hpp>

#include <initializer_list>

namespace clock_agreement_test {

using namespace clock_model;

bool is_near(milliseconds seen, milliseconds expected, milliseconds within = 10ms) {
  return std::chrono::abs(seen - expected) <= within;
}

/// Runs the cluster, and returns whether these nodes used the true time throughout.
bool keep_true_time(cluster& c, milliseconds duration, std::initializer_list<std::uint32_t> nodes,
                    milliseconds within = 10ms) {
  bool kept = true;
  c.run(duration, [&] {
    for (auto n : nodes)
      kept = kept && is_near(c.time_error(n), 0ms, within);
  });
  return kept;
}

bool is_quiet(const clock_status& s) {
  return s.error == 0ms && s.held_jump == 0ms && !s.disputed_with && !s.is_comparing;
}

TEST_CASE("clock_agreement: one clock of three jumps", "[control][clock]") {
  auto jump = GENERATE(as<milliseconds>{}, 8h, -2min, 4s, -4s, -24h * 365 * 30);
  cluster c{3};
  c.start_all();
  c[2].wrong_by = jump;
  CHECK(keep_true_time(c, 2s, {1, 2, 3}));
  CHECK(is_near(c.status(2).error, jump));
  CHECK(keep_true_time(c, 15s, {1, 2, 3}));
  CHECK(is_quiet(c.status(1)));
  CHECK(is_quiet(c.status(3)));
  SECTION("it is corrected") {
    c[2].wrong_by = 0s;
    CHECK(keep_true_time(c, 1s, {1, 2, 3}));
    CHECK(is_quiet(c.status(2)));
  }
  SECTION("another node fails") {
    c.stop(3);
    CHECK(keep_true_time(c, 15s, {1, 2}));
    CHECK(is_near(c.status(2).error, jump));
    CHECK(c.status(1).error == 0ms);
  }
  SECTION("it is cut off") {
    c[2].is_cut_off = true;
    CHECK(keep_true_time(c, 15s, {1, 2, 3}));
    CHECK(is_near(c.status(2).held_jump, jump));
  }
}

TEST_CASE("clock_agreement: a small difference is corrected without an error", "[control][clock]") {
  cluster c{3};
  c.start_all();
  c[1].wrong_by = 2'500ms;
  CHECK(keep_true_time(c, 15s, {1, 2, 3}));
  CHECK(is_quiet(c.status(1)));
}

TEST_CASE("clock_agreement: a node starts with a wrong clock", "[control][clock]") {
  auto wrong_by = GENERATE(as<milliseconds>{}, 8h, -8h);
  bool is_third_up = GENERATE(true, false);
  cluster c{3};
  c.start_all();
  if (!is_third_up)
    c.stop(3);
  c[1].wrong_by = wrong_by;
  c.start(1);
  CHECK(c.status(1).is_comparing);
  CHECK_FALSE(c[1].process->has_compared_with({2}));
  CHECK(keep_true_time(c, 2 * cluster::tick, {2}));
  CHECK(c[1].process->has_compared_with({2}));
  CHECK(is_near(c.time_error(1), 0ms));
  CHECK(is_near(c.status(1).error, wrong_by));
  CHECK(keep_true_time(c, 15s, {1, 2}));
}

TEST_CASE("clock_agreement: a node that starts alone waits for no one, but has compared with no one",
          "[control][clock]") {
  cluster c{3};
  c.start(1);
  c.run(clock_agreement::first_answer_wait + 1s);
  CHECK(is_quiet(c.status(1)));
  CHECK_FALSE(c[1].process->has_compared_with({2}));
}

TEST_CASE("clock_agreement: two nodes start with different clocks", "[control][clock]") {
  cluster c{3};
  c[1].wrong_by = 8h;
  c.start(1);
  c.run(15s);
  c.start(2);
  c.run(1s);
  CHECK(keep_true_time(c, 15s, {1, 2})); // the earlier one
  CHECK(c.status(1).error == 0ms);
  CHECK(c.status(2).error == 0ms);
  CHECK(c.status(2).disputed_with == node_id{1});
  CHECK(is_near(c.status(2).dispute, -8h));
  c.start(3);
  c.run(1s);
  CHECK(is_near(c.status(1).error, 8h));
  CHECK(is_quiet(c.status(2)));
}

TEST_CASE("clock_agreement: of two running nodes, the one whose clock jumped is wrong", "[control][clock]") {
  auto jump = GENERATE(as<milliseconds>{}, 8h, -8h);
  cluster c{GENERATE(2U, 3U)};
  c.start(1);
  c.start(2);
  c.run(1s);
  c[1].wrong_by = jump;
  CHECK(keep_true_time(c, 15s, {1, 2}));
  CHECK(is_near(c.status(1).error, jump));
  CHECK(c.status(2).error == 0ms);
}

TEST_CASE("clock_agreement: all clocks are stepped together", "[control][clock]") {
  auto jump = GENERATE(as<milliseconds>{}, 1h, -1h);
  cluster c{3};
  c.start_all();
  bool had_error = false;
  auto watch = [&] {
    for (auto n : {1U, 2U, 3U})
      had_error = had_error || c.status(n).error != 0ms;
  };
  for (auto n : {1U, 2U, 3U}) {
    c[n].wrong_by = jump;
    c.run(200ms, watch);
  }
  SECTION("for a moment") {
    CHECK(keep_true_time(c, 1s, {1, 2, 3}));
    c[1].wrong_by = c[2].wrong_by = c[3].wrong_by = 0s;
    CHECK(keep_true_time(c, 15s, {1, 2, 3}));
  }
  SECTION("for good") {
    c.run(5s, watch);
    for (auto n : {1U, 2U, 3U}) {
      CHECK(is_near(c.time_error(n), jump));
      CHECK(is_quiet(c.status(n)));
    }
  }
  CHECK_FALSE(had_error);
}

TEST_CASE("clock_agreement: wrong clocks are corrected one after the other", "[control][clock]") {
  cluster c{3};
  c[1].wrong_by = c[2].wrong_by = c[3].wrong_by = 1h;
  c.start_all();
  c[1].wrong_by = 0s;
  c.run(15s);
  CHECK(is_near(c.status(1).error, -1h));
  c[2].wrong_by = 0s;
  c.run(5s);
  CHECK(keep_true_time(c, 15s, {1, 2, 3}));
  CHECK(is_quiet(c.status(1)));
  CHECK(is_near(c.status(3).error, 1h));
}

TEST_CASE("clock_agreement: a single node follows only a jump that lasts", "[control][clock]") {
  auto jump = GENERATE(as<milliseconds>{}, 8h, -8h);
  cluster c{1};
  c.start(1);
  CHECK(is_quiet(c.status(1)));
  c[1].wrong_by = jump;
  CHECK(keep_true_time(c, clock_agreement::long_hold - 1s, {1}, 0ms));
  CHECK(c.status(1).held_jump == jump);
  CHECK(c.status(1).error == 0ms);
  SECTION("it ends in time, and the next one counts from its own start") {
    c[1].wrong_by = 0s;
    CHECK(keep_true_time(c, 1s, {1}, 0ms));
    c[1].wrong_by = jump;
    CHECK(keep_true_time(c, clock_agreement::long_hold - 1s, {1}, 0ms));
  }
  SECTION("it lasts, and is undone later") {
    c.run(2s);
    CHECK(c.time_error(1) == jump);
    CHECK(is_quiet(c.status(1)));
    c[1].wrong_by = 0s;
    c.run(clock_agreement::short_hold + 1s);
    CHECK(c.time_error(1) == 0ms);
  }
}

TEST_CASE("clock_agreement: a virtual machine resumes with both clocks behind", "[control][clock]") {
  cluster c{3};
  c.start_all();
  c[1].is_frozen = true;
  CHECK(keep_true_time(c, 1min, {2, 3}));
  c[1].is_frozen = false;
  c[1].wrong_by -= 1min;
  c[1].steady_shift -= 1min;
  CHECK(keep_true_time(c, 1s, {2, 3}));
  CHECK(is_near(c.time_error(1), 0ms));
  CHECK(is_near(c.status(1).error, -1min));
  c[1].wrong_by = 0s;
  CHECK(keep_true_time(c, 1s, {1, 2, 3}));
  CHECK(is_quiet(c.status(1)));
}

TEST_CASE("clock_agreement: a drifting clock is replaced, and later reported", "[control][clock]") {
  auto sign = GENERATE(1, -1);
  cluster c{3};
  c.start_all();
  c[3].drift_ppm = sign * 10'000;
  CHECK(keep_true_time(c, 250s, {1, 2, 3}, 250ms));
  CHECK(is_quiet(c.status(3)));
  CHECK(keep_true_time(c, 100s, {1, 2, 3}, 20ms));
  CHECK(is_near(c.status(3).error, sign * 3'500ms, 20ms));
  c[3].drift_ppm *= -1;
  c.run(100s);
  CHECK(is_near(c.status(3).error, sign * 2'500ms, 20ms)); // an error ends later than it begins
  c.run(100s);
  CHECK(is_quiet(c.status(3)));
}

TEST_CASE("clock_agreement: bridges follow the members and do not vote", "[control][clock]") {
  cluster c{3};
  c[2].is_bridge = c[3].is_bridge = true;
  c[2].wrong_by = c[3].wrong_by = 8h;
  c.start_all();
  CHECK(keep_true_time(c, 15s, {1, 2, 3}));
  CHECK(is_quiet(c.status(1)));
  CHECK(is_near(c.status(2).error, 8h));
  SECTION("a bridge waits as long as a single member does") {
    c[1].wrong_by = 1h;
    CHECK(keep_true_time(c, clock_agreement::long_hold - 1s, {1, 2, 3}));
    c.run(3s);
    CHECK(is_near(c.time_error(2), 1h));
  }
  SECTION("a member that takes a bridge for a member learns better from its report") {
    clock_reading now{host_time{1s}, precise_wall_time{24h}};
    clock_agreement member{now, true, {node_id{2}}};
    member.on_answer(now, {2}, now.steady, clock_report{precise_wall_time{1h}, precise_wall_time{1h}, true, false});
    CHECK(member.time_at(now.steady) == now.wall);
    CHECK(member.status().is_confirmed);
  }
}

TEST_CASE("clock_agreement: useless answers change nothing", "[control][clock]") {
  clock_reading now{host_time{1h}, precise_wall_time{24h}};
  clock_agreement node{now, true, {node_id{2}}};
  clock_report other{precise_wall_time{2h}, precise_wall_time{2h}, true, true};
  node.on_answer(now, {9}, now.steady, other);
  node.on_answer(now, {2}, now.steady + 1s, other);
  node.on_answer(now, {2}, now.steady - clock_agreement::sample_lifetime - 1ms, other);
  node.on_answer(now, {2}, now.steady, clock_report{precise_wall_time::min(), precise_wall_time::max(), true, true});
  CHECK(node.time_at(now.steady) == now.wall);
  CHECK(is_quiet(node.status()));
  node.on_answer(now, {2}, now.steady, other);
  CHECK(node.status().error == 22h);
}

// ---- seeded faults ---------------------------------------------------------------------------------------------------

/// Freezes, cuts off, or restores a random node, and changes the network's delay.
void disturb(cluster& c, std::uint32_t size, std::mt19937_64& random) {
  auto& m = c[1 + static_cast<std::uint32_t>(random() % size)];
  m.is_frozen = random() % 4 == 0;
  m.is_cut_off = random() % 4 == 0;
  c.delay_max = random() % 3 == 0 ? 3s : 2ms;
}

void heal(cluster& c, std::uint32_t size) {
  for (std::uint32_t n = 1; n <= size; ++n)
    c[n].is_frozen = c[n].is_cut_off = false;
  c.delay_max = 2ms;
}

milliseconds random_jump(std::mt19937_64& random) {
  milliseconds size = random() % 2 == 0 ? 8h : milliseconds{5'000 + static_cast<std::int64_t>(random() % 100'000)};
  return random() % 2 == 0 ? size : -size;
}

TEST_CASE("clock_agreement: a minority of wrong clocks moves no time and accuses no other node", "[control][clock]") {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    INFO("seed " << seed);
    std::mt19937_64 random{seed};
    std::uint32_t size = seed % 2 == 0 ? 3 : 5;
    auto faulty = static_cast<std::uint32_t>(random() % (size / 2 + 1)); // nodes 1 to this
    cluster c{size, seed};
    c.start_all();
    bool is_time_true = true;
    bool is_innocent_accused = false;
    auto check = [&] {
      for (std::uint32_t n = 1; n <= size; ++n) {
        is_time_true = is_time_true && c.time_error(n) == 0ms;
        is_innocent_accused = is_innocent_accused || (n > faulty && c.status(n).error != 0ms);
      }
    };
    for (int round = 0; round < 20; ++round) {
      disturb(c, size, random);
      if (faulty > 0)
        c[1 + static_cast<std::uint32_t>(random() % faulty)].wrong_by = random() % 3 == 0 ? 0ms : random_jump(random);
      c.run(milliseconds{static_cast<std::int64_t>(random() % 8'000)}, check);
    }
    heal(c, size);
    c.run(3s, check);
    CHECK(is_time_true);
    CHECK_FALSE(is_innocent_accused);
    for (std::uint32_t n = 1; n <= size; ++n)
      CHECK(c.status(n).error == c[n].wrong_by);
  }
}

TEST_CASE("clock_agreement: after any faults, right clocks give the true time within seconds", "[control][clock]") {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    INFO("seed " << seed);
    std::mt19937_64 random{seed};
    auto size = 1 + static_cast<std::uint32_t>(seed % 5);
    cluster c{size, seed};
    c[size].is_bridge = size > 1 && random() % 3 == 0;
    c.start_all();
    for (int round = 0; round < 20; ++round) {
      disturb(c, size, random);
      auto n = 1 + static_cast<std::uint32_t>(random() % size);
      c[n].wrong_by = random_jump(random);
      if (random() % 4 == 0)
        c.start(n);
      c.run(milliseconds{static_cast<std::int64_t>(random() % 8'000)});
    }
    heal(c, size);
    for (std::uint32_t n = 1; n <= size; ++n)
      c[n].wrong_by = 0s;
    c.run(clock_agreement::long_hold + 2s);
    for (std::uint32_t n = 1; n <= size; ++n) {
      CHECK(c.time_error(n) == 0ms);
      CHECK(is_quiet(c.status(n)));
    }
  }
}

} // namespace clock_agreement_test
