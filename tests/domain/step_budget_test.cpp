// No log entry uses more rows of the queue table than a budget, which is less than the crowd.
#include "support/group.hpp"

#include <functional>

namespace step_budget_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

constexpr std::uint32_t crowd = 220'000;
constexpr std::uint64_t budget = 200'000;
const auto queue = entity_ref::of_event(group::number);

struct crowded_sale : group {
  std::uint64_t costliest = 0;

  /// A raffle's entry has closed. Another phase follows in ten hours.
  crowded_sale() {
    now.level = stepped_draw_level;
    auto d = two_blocks_and_a_floor();
    d.admission.waiting_ttl_seconds = 7'200;
    d.phases = {{"first", {}, now.wall + 1h, now.wall + 10h, 3'600, true}, {"second", {}, now.wall + 11h}};
    d.sale_opens_at = d.phases.front().opens_at;
    define(d);
    effects out;
    for (std::uint32_t n = 0; n < crowd; ++n, out.clear())
      the_event().apply({now, index}, join{std::to_string(n), true, {}, {}, {}, {}, {1 + n / 256, n % 256}}, out);
    pass(1h);
    run(queue, pulse{});
  }

  std::optional<reply> measured(const any_message& command) {
    auto before = ticket_book::rows_used();
    auto answer = run(queue, command);
    costliest = std::max(costliest, ticket_book::rows_used() - before);
    facts.clear();
    publications.clear();
    return answer;
  }

  void pulse_until(const std::function<bool()>& is_done) {
    for (int pulses = 0; !is_done(); ++pulses, pass(100ms)) {
      REQUIRE(pulses < 1'000);
      measured(pulse{});
    }
  }

  std::uint32_t waiting() { return the_event().room().count().waiting; }

  void draw(std::uint32_t step) {
    measured(draw_places{"seed", "root", "first", step});
    pulse_until([&] { return waiting() < crowd; });
  }
};

} // namespace

TEST_CASE("step budget: no operation's cost grows with the crowd", "[domain][budget]") {
  static const auto drawn = [] {
    auto sale = std::make_unique<crowded_sale>();
    sale->draw(8'192);
    return sale;
  }();
  auto g = *drawn;
  SECTION("closing") {
    g.measured(control_event{event_action::close, {}, false, "root"});
    g.measured(pulse{});
  }
  SECTION("cancelling") {
    g.measured(cancel_event{"storm"});
    g.pulse_until([&] { return g.the_event().head().cancellation->progress.visited_all; });
  }
  SECTION("a new phase") {
    g.pass(9h);
    g.pulse_until([&] { return g.waiting() == 0; });
  }
  SECTION("mass expiry") {
    g.pass(3h);
    g.pulse_until([&] { return g.waiting() == 0; });
  }
  SECTION("asking for the largest clients, which the leader does every ten seconds") {
    auto before = ticket_book::rows_used();
    auto told = std::get<clients_reply>(g.the_event().ask(g.now, ask_clients{}));
    g.costliest = ticket_book::rows_used() - before;
    CHECK(told.clients.at(0).entries() == 256);
  }
  SECTION("removing a client") {
    remove_client command{{5}};
    auto before = g.waiting();
    do
      command.after = std::get<clients_reply>(*g.measured(command)).more_after;
    while (command.after);
    CHECK(before - g.waiting() > 250);
  }
  CHECK(g.costliest <= budget);
}

TEST_CASE("step budget: it finds the draw of feature level 7", "[domain][budget]") {
  crowded_sale g;
  g.draw(0);
  CHECK(g.costliest > budget);
}

} // namespace step_budget_test
