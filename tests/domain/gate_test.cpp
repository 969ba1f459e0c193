#include "formats/codec/event.hpp"
#include "support/group.hpp"

namespace gate_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;
using test::group;

namespace {

const auto the_event = entity_ref::of_event(group::number);

event_definition line_alone(gate_mode gate) {
  event_definition d;
  d.id = "shop";
  d.name = "The shop";
  d.local_date = "2027-03-01";
  d.gate = gate;
  d.admission.active_ttl_seconds = 60;
  d.admission.max_active_users = 2;
  d.admission.users_per_minute = 60'000;
  return d;
}

ticket_number enter(group& g, const std::string& user) {
  auto t = g.get<ticket_reply>(the_event, join{user}).ticket;
  g.get<visit_reply>(the_event, claim_turn{user, t, {}});
  return t;
}

/// As gates know it.
std::set<ticket_number> inside(const group& g) {
  std::set<ticket_number> tickets;
  for (const auto& p : g.publications)
    if (const auto* b = std::get_if<board_update>(&p)) {
      tickets.insert(b->entered.begin(), b->entered.end());
      for (auto t : b->exited)
        tickets.erase(t);
    }
  return tickets;
}

} // namespace

TEST_CASE("gate: a line in front of another site needs nothing to sell", "[domain][event]") {
  group g;
  CHECK(g.refused(the_event, define_event{line_alone(gate_mode::off), 1, ""}) == errc::definition_invalid);
  auto d = line_alone(gate_mode::fixed);
  d.admission.admit_by_stock = true;
  g.define(d);
  enter(g, "alice");
  enter(g, "bob");
  CHECK(g.get<ticket_reply>(the_event, join{"cleo"}).state == ticket_state::waiting);
}

TEST_CASE("gate: a visit ends when its time is over, or when the site was unused for so long", "[domain][event]") {
  auto gate = GENERATE(gate_mode::fixed, gate_mode::renewed);
  bool is_renewed = gate == gate_mode::renewed;
  group g;
  g.define(line_alone(gate));
  auto alice = enter(g, "alice");
  auto bob = enter(g, "bob");
  CHECK(inside(g) == std::set{alice, bob});
  g.pass(50s);
  g.get<done>(the_event, renew_visits{{alice, {99}}});
  g.pass(50s);
  g.pulse_all();
  CHECK(inside(g) == (is_renewed ? std::set{alice} : std::set<ticket_number>{}));
  g.get<done>(the_event, renew_visits{{alice, bob}}); // too late for bob
  g.pass(60s);
  g.pulse_all();
  CHECK(inside(g).empty());
  CHECK(g.the_event().room().active() == 0);
}

TEST_CASE("gate: no renewal makes a visit longer than its limit", "[domain][event]") {
  group g;
  g.now.level = visit_limit_level;
  auto d = line_alone(gate_mode::renewed);
  auto use_for = [&g](ticket_number t, std::chrono::seconds time) {
    for (; time > 0s; time -= 10s) {
      g.get<done>(the_event, renew_visits{{t}});
      g.pass(10s);
      g.pulse_all();
    }
  };
  ticket_number alice;
  SECTION("from its beginning") {
    d.admission.max_visit_seconds = 200;
    g.define(d);
    alice = enter(g, "alice");
  }
  SECTION("from the first renewal after the limit was set") {
    g.define(d);
    alice = enter(g, "alice");
    use_for(alice, 1'000s);
    set_admission limit;
    limit.patch.set<&admission_settings::max_visit_seconds>(200);
    g.run(the_event, limit);
  }
  use_for(alice, 190s);
  CHECK(inside(g) == std::set{alice});
  use_for(alice, 10s);
  CHECK(inside(g).empty());
  CHECK(g.the_event().room().book().state_of(alice) == ticket_state::expired);
}

TEST_CASE("gate: a visit that the site ends lasts until its last page has loaded", "[domain][event]") {
  group g;
  g.now.level = visit_limit_level;
  g.define(line_alone(GENERATE(gate_mode::fixed, gate_mode::renewed)));
  auto alice = enter(g, "alice");
  auto bob = enter(g, "bob");
  auto cleo = g.get<ticket_reply>(the_event, join{"cleo"}).ticket;
  g.get<done>(the_event, end_visits{{alice, cleo, {99}}});
  g.pass(end_visits::grace - 1s);
  g.get<done>(the_event, renew_visits{{alice}});
  g.get<done>(the_event, end_visits{{alice}}); // a repeat gives no more time
  CHECK(inside(g) == std::set{alice, bob});
  g.pass(1s);
  g.pulse_all();
  CHECK(inside(g) == std::set{bob});
  CHECK(g.the_event().room().book().state_of(alice) == ticket_state::completed);
  CHECK(g.the_event().room().book().state_of(cleo) == ticket_state::admitted);
}

TEST_CASE("gate: seats can be held for as long as the visit is renewed", "[domain][event]") {
  group g;
  auto d = group::two_blocks_and_a_floor();
  d.gate = gate_mode::renewed;
  d.admission.active_ttl_seconds = 60;
  g.define(d);
  auto t = g.get<ticket_reply>(the_event, join{"alice"}).ticket;
  auto visit = g.get<visit_reply>(the_event, claim_turn{"alice", t, {}});
  g.pass(50s);
  g.get<done>(the_event, renew_visits{{t}});
  g.pass(50s);
  auto again = g.get<visit_reply>(the_event, claim_turn{"alice", t, {}});
  CHECK(again.expires == visit.expires + 50s);
  g.get<hold_reply>(entity_ref::of_session(group::number, "alice"),
                    request_hold{{"key", {1, 1}}, visit.id, group::hold_named(1), {group::seats(1, {0})}});
}

TEST_CASE("gate: one that is switched on knows who entered before the event was passivated", "[domain][event]") {
  group g;
  auto d = group::two_blocks_and_a_floor();
  g.define(d);
  auto alice = enter(g, "alice");
  loaded_pieces stored;
  for (auto& piece : codec::save_all(g.the_event()))
    if (piece.bytes)
      stored.emplace_back(piece.number, piece.bytes());
  g.the_event() = codec::load(the_event, stored, static_cast<const event*>(nullptr));
  REQUIRE(inside(g).empty());
  d.gate = gate_mode::fixed;
  g.define(d);
  CHECK(inside(g) == std::set{alice});
}

} // namespace gate_test
