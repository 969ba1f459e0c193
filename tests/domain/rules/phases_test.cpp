// A sale in phases: who can join when, what ends with a phase, and a draw for each.
#include "domain/event/schedule/sale_schedule.hpp"
#include "support/listed_sale.hpp"

namespace phases_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

/// Seniors have the first hour. After an hour's break and half an hour of pre-queue, juniors have an hour. Then everybody.
struct registration : listed_sale {
  const wall_time start = now.wall;

  registration() {
    now.level = registration_level;
    file.buyer_groups = {{"seniors"}, {"juniors"}, {"club", {}, {"CLUB"}}};
    file.phases = {{"first", "Seniors", start, start + 1h, 0, false, {"seniors", "club"}},
                   {"second", "Juniors", start + 150min, start + 210min, 1'800, true, {"juniors", "club"}},
                   {"all", "Everybody", start + 4h, start + 5h, 1'800, true}};
    apply_phases();
  }

  void apply_phases() {
    file.sale_opens_at = file.phases.front().opens_at;
    file.sale_closes_at = file.phases.back().closes_at;
    apply();
  }

  void advance_to(milliseconds since_start) {
    pass(start + since_start - now.wall);
    pulse_all();
  }

  static join as(const std::string& user, const char* group) { return {user, false, {}, {}, {group}}; }

  std::string sent_to(const entity_ref& to, const any_message& command) {
    auto why = get<refusal>(to, command);
    REQUIRE(why.why == errc::event_not_open);
    REQUIRE(why.rule);
    return why.rule->id;
  }

  ticket_state state_of_entry(ticket_number t) { return the_event().room().book().state_of(t); }

  std::vector<ticket_number> juniors_join() {
    std::vector<ticket_number> entries;
    entries.reserve(5);
    for (int i = 0; i < 5; ++i)
      entries.push_back(get<ticket_reply>(queue, as("j" + std::to_string(i), "juniors")).ticket);
    return entries;
  }
};

} // namespace

TEST_CASE_METHOD(registration, "phases: somebody in the wrong one is told their own", "[domain][phases]") {
  CHECK(sent_to(queue, as("jo", "juniors")) == "second");
  CHECK(sent_to(queue, join{"guest"}) == "all");
  get<ticket_reply>(queue, as("sue", "seniors"));
  advance_to(1h);
  CHECK(phase() == event_phase::scheduled);
  CHECK(sent_to(queue, as("sue", "seniors")) == "all");
  CHECK(sent_to(queue, as("jo", "juniors")) == "second");
  advance_to(2h);
  CHECK(phase() == event_phase::prequeue);
  CHECK(sent_to(queue, join{"sue"}) == "all"); // the claims of an earlier join do not count
  file.phases.pop_back();
  apply_phases();
  CHECK(refused(queue, as("sue", "seniors")) == errc::not_eligible);
}

TEST_CASE_METHOD(registration, "phases: a grant and an earlier access code open one", "[domain][phases]") {
  get<done>(session_of("jo"), set_group_grant{"seniors", true});
  get<ticket_reply>(queue, as("jo", "juniors"));
  get<ticket_reply>(queue, join{"max", false, {}, "CLUB"});
  CHECK(refused(queue, join{"eve", false, {}, "WRONG"}) == errc::bad_value);
  advance_to(2h);
  CHECK(get<ticket_reply>(queue, join{"max"}).state == ticket_state::waiting);
}

TEST_CASE_METHOD(registration, "phases: entries, visits and holds end, and the rest goes on", "[domain][phases]") {
  file.hold_ttl_seconds = file.offer_seconds = 86'400;
  file.admission.max_active_users = 2;
  apply();
  enter(as("sue", "seniors"));
  auto booking_id = book("sue", holds("sue", {one(lab), one(maths)}));
  holds("sue", {one(art)});
  enter(as("sam", "seniors"));
  auto for_lab = lists("sam", {"lab"});
  auto for_maths = lists("sam", {"maths"});
  auto waiting = get<ticket_reply>(queue, as("sid", "seniors")).ticket;
  refund("sue", booking_id, {one(lab)});
  settles();

  advance_to(1h);
  CHECK(state_of_entry(waiting) == ticket_state::expired);
  CHECK(the_event().room().active() == 0);
  CHECK(the_area(art).counts().held == 0);
  pays(for_lab);
  get<reservation_reply>(session_of("sue"), giving_back(booking_id, {one(maths)}));
  settles();
  CHECK(state(for_lab) == waiting_state::accepted);
  CHECK(state(for_maths) == waiting_state::waiting);
  advance_to(150min);
  settles();
  CHECK(state(for_maths) == waiting_state::offered);
}

TEST_CASE_METHOD(registration, "phases: an exchange or a waiting list is no way into another", "[domain][phases]") {
  enter(as("sue", "seniors"));
  auto id = book("sue", holds("sue", {one(lab)}));
  for (auto time : {60min, 150min}) {
    advance_to(time);
    CHECK(sent_to(session_of("sue"), swap(id, {one(lab)}, {one(art)})) == "all");
    CHECK(sent_to(session_of("sue"), listing({"maths"})) == "all");
  }
  get<reservation_reply>(session_of("sue"), swap(id, {one(lab)}, {one(art)}, refund_source::admin));
  advance_to(4h);
  get<reservation_reply>(session_of("sue"), swap(id, {one(art)}, {one(lab)}));
}

TEST_CASE_METHOD(registration, "phases: each has one draw of its own", "[domain][phases]") {
  advance_to(2h);
  auto entries = juniors_join();
  advance_to(150min);
  get<done>(queue, draw_places{"a", {}, "second"});
  advance_to(210min);
  auto later = juniors_join();
  advance_to(4h);
  get<done>(queue, draw_places{"a", {}, "second"}); // a late repeat
  CHECK(phase() == event_phase::prequeue);
  get<done>(queue, draw_places{"b", {}, "all"});
  auto draws = all<places_drawn>();
  REQUIRE(draws.size() == 2);
  CHECK(std::ranges::is_permutation(draws[0].tickets, entries));
  CHECK(std::ranges::is_permutation(draws[1].tickets, later));
  CHECK(is_terminal(std::get<ticket_reply>(the_event().ask(now, ask_ticket{"j0", entries[0]})).state));
  auto published = std::ranges::find_if(publications.rbegin(), publications.rend(),
                                        [](const auto& p) { return std::holds_alternative<tickets_drawn>(p); });
  for (std::uint32_t place = 0; place < 5; ++place)
    CHECK(std::get<tickets_drawn>(*published).tickets.at(draws[1].tickets[place].value - 1).value == 16 + place);

  SECTION("also if it returns, since its secret is public") {
    get<done>(queue, control(event_action::close));
    file.phases = {{"second", {}, now.wall + 1h, std::nullopt, 3'600, true}};
    apply_phases();
    juniors_join();
    pass(1h);
    pulse_all();
    CHECK(is_admitting(phase()));
  }
}

TEST_CASE_METHOD(registration, "phases: one that ends before its draw says so", "[domain][phases]") {
  advance_to(2h);
  juniors_join();
  advance_to(150min);
  advance_to(210min);
  CHECK(std::ranges::count(all<event_changed>(), "raffle_removed", &event_changed::what) == 1);
}

TEST_CASE_METHOD(registration, "phases: a long queue ends in steps, before anybody can join", "[domain][phases]") {
  file.phases[1] = {"second", {}, start + 1h, start + 2h};
  apply_phases();
  get<done>(queue, control(event_action::pause));
  std::vector<any_message> joins;
  for (std::size_t i = 0; i < 3 * waiting_room::lapses_max; ++i)
    joins.emplace_back(as("s" + std::to_string(i), "seniors"));
  run_together(queue, joins);
  pass(1h);
  CHECK(sent_to(queue, join{"early"}) == "second");
  CHECK(the_event().next_deadline(now) == now.log);
  pulse_all();
  CHECK(phase() == event_phase::paused);
  CHECK(get<ticket_reply>(queue, join{"early"}).state == ticket_state::waiting);
  CHECK(the_event().room().count().waiting == 1);
}

TEST_CASE_METHOD(registration, "phases: an edit ends a queue only by closing its phase", "[domain][phases]") {
  auto entry = get<ticket_reply>(queue, as("sue", "seniors")).ticket;
  auto renamed = file;
  renamed.phases[0].id = "seniors";
  CHECK(refused(queue, define_event{renamed, 0, "root"}) == errc::event_in_sale);
  pass(1min);
  file.phases[0].closes_at = now.wall;
  apply_phases();
  CHECK(state_of_entry(entry) == ticket_state::expired);
}

TEST_CASE_METHOD(registration, "phases: what operators do by hand", "[domain][phases]") {
  SECTION("a drain and an early opening end with their phase") {
    get<done>(queue, control(event_action::open));
    get<done>(queue, control(event_action::drain));
    advance_to(2h);
    CHECK(phase() == event_phase::prequeue);
    get<ticket_reply>(queue, as("jo", "juniors"));
  }
  SECTION("a closed sale stays closed, and reopening it skips no pre-queue") {
    get<done>(queue, control(event_action::close));
    advance_to(2h);
    CHECK(phase() == event_phase::closed);
    get<done>(queue, control(event_action::open));
    CHECK(phase() == event_phase::prequeue);
    get<done>(queue, control(event_action::open));
    get<done>(queue, control(event_action::close));
    get<done>(queue, control(event_action::open));
    CHECK(phase() == event_phase::open);
  }
  SECTION("a pause outlasts a phase that is ended early") {
    get<done>(queue, control(event_action::pause));
    pass(1min);
    file.phases[0].closes_at = now.wall;
    apply_phases();
    advance_to(150min);
    CHECK(phase() == event_phase::paused);
  }
}

} // namespace phases_test
