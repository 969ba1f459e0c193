// Timeouts that run only while people could enter, changes of the schedule, and joining again.
#include "support/queue_sale.hpp"

namespace schedule_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

/// Room for one, whose visit is long; the others' timeouts are short.
struct small_room : queue_sale {
  small_room() {
    file.pre_queue_seconds = 60;
    file.admission.max_active_users = 1;
    file.admission.waiting_ttl_seconds = 60;
    file.admission.away_after_seconds = 5;
    file.admission.away_ttl_seconds = 20;
  }

  std::vector<std::string> changes() const {
    std::vector<std::string> words;
    for (const auto& change : all<event_changed>())
      words.push_back(change.what);
    return words;
  }
};

} // namespace

TEST_CASE("timeouts: waiting tickets keep their places while nobody can enter, and then start afresh",
          "[domain][schedule]") {
  small_room g;
  auto gather = [&] {
    g.apply();
    for (const char* user : {"first", "silent", "present"})
      g.joins(user);
    g.get<done>(g.queue, mark_away{{g.ticket_of("silent")}});
  };
  SECTION("before the opening") {
    g.file.sale_opens_at = g.now.wall + 60s;
    gather();
    g.file.sale_opens_at = g.now.wall + 100s;
    g.apply();
    CHECK(std::get<ticket_reply>(g.the_event().ask(g.now, ask_ticket{"present", {3}})).ends == g.now.wall + 160s);
    g.wait(100s);
  }
  SECTION("in a pause") {
    gather();
    g.claims("first");
    g.wait(19s);
    g.control(event_action::pause);
    g.wait(100s);
    g.control(event_action::resume);
  }
  SECTION("while a raffle waits for its value") {
    g.file.sale_opens_at = g.now.wall + 1s;
    g.file.raffle = true;
    g.file.raffle_value = "lottery";
    gather();
    g.wait(1s);
    g.wait(1h);
    g.control(event_action::draw, "42");
    g.get<done>(g.queue, draw_places{std::string(64, 'a'), {}});
  }
  SECTION("in a pause that began at feature level 4") {
    g.now.level = 4;
    gather();
    g.claims("first");
    g.control(event_action::pause);
    g.now.level = 5;
    g.wait(100s);
    g.control(event_action::resume);
  }
  const auto& count = g.the_event().room().count();
  g.wait(19s);
  CHECK(g.state("silent") == ticket_state::waiting);
  g.wait(1s);
  CHECK(g.state("silent") == ticket_state::expired);
  g.wait(39s);
  auto waiting = count.waiting;
  CHECK(waiting + g.the_event().room().active() == 2);
  g.wait(1s);
  CHECK(count.waiting == 0);
}

TEST_CASE("timeouts: below feature level 5 they run before the opening", "[domain][schedule]") {
  small_room g;
  g.now.level = 4;
  g.file.sale_opens_at = g.now.wall + 60s;
  g.apply();
  g.joins("ann");
  g.file.sale_opens_at = g.now.wall + 100s;
  g.apply();
  g.wait(60s);
  CHECK(g.state("ann") == ticket_state::expired);
}

TEST_CASE("timeouts: people admitted before a postponement get their whole time at the opening", "[domain][schedule]") {
  queue_sale g;
  g.file.notices = notice_languages::english;
  g.apply();
  g.enters("inside");
  g.joins("called");
  g.wait(100s);
  g.file.sale_opens_at = g.now.wall + 24h;
  g.apply();
  g.wait(23h);
  CHECK(g.refused(g.queue, g.claim_of("called")) == errc::event_not_open);
  CHECK(g.refused(g.queue, g.claim_of("inside")) == errc::event_not_open);
  g.wait(1h);
  REQUIRE(g.all<user_called>().size() == 1);
  CHECK(g.all<user_called>()[0].claim_before == g.now.wall + 120s);
  CHECK(g.claims("inside").expires == g.now.wall + 600s);
  g.wait(119s);
  CHECK(g.state("called") == ticket_state::admitted);
  CHECK(g.holds("inside", 1) == errc::ok);
  g.wait(1s);
  CHECK(g.state("called") == ticket_state::expired);
}

TEST_CASE("raffle: a pause lets nobody buy before the draw", "[domain][raffle]") {
  queue_sale g;
  g.apply();
  g.enters("inside");
  g.joins("called");
  g.file.raffle = true;
  g.file.pre_queue_seconds = 60;
  g.file.sale_opens_at = g.now.wall + 10s;
  g.apply();
  g.joins("entrant");
  g.control(event_action::pause);
  g.wait(10s);
  CHECK(g.holds("inside", 1) != errc::ok);
  CHECK(g.refused(g.queue, g.claim_of("called")) == errc::event_not_open);
  g.wait(1h);
  CHECK(g.state("called") == ticket_state::admitted);
}

TEST_CASE("timeouts: a turn runs out in a pause, and everything does once the sale is closed", "[domain][schedule]") {
  small_room g;
  g.apply();
  g.joins("called");
  g.joins("waits");
  g.control(event_action::pause);
  g.wait(120s);
  CHECK(g.state("called") == ticket_state::expired);
  CHECK(g.state("waits") == ticket_state::waiting);
  g.control(event_action::close);
  g.wait(1ms);
  CHECK(g.state("waits") == ticket_state::expired);
}

TEST_CASE("queue: with mode off, a pause stops newcomers, and they follow those who waited", "[domain][schedule]") {
  queue_sale g;
  g.file.admission.mode = admission_mode::off;
  g.apply();
  g.control(event_action::pause);
  auto early = g.joins("early");
  CHECK(g.state("early") == ticket_state::waiting);
  g.run_together(g.queue, {control_event{event_action::resume, {}, false, {}}, join{"late"}});
  CHECK(g.all<users_admitted>().at(0).tickets.at(0) == early);
  CHECK(g.state("late") == ticket_state::admitted);
}

TEST_CASE("schedule: everybody concerned is told once", "[domain][schedule]") {
  queue_sale g;
  g.file.notices = notice_languages::english;
  g.apply();
  for (const char* user : {"buyer", "again"}) {
    g.enters(user);
    REQUIRE(g.books(user, 1) == errc::ok);
  }
  g.enters("gone");
  g.leaves("gone");
  g.control(event_action::pause);
  g.joins("again");
  g.joins("waits");
  auto told = [&] {
    g.wait(1s);
    std::string text;
    for (const auto& r : g.all<user_rescheduled>())
      text += r.user + (r.ticket ? " queued" : "") + (r.reservation ? " booked" : "") + ";";
    return text;
  };
  auto start = g.file.starts_at;
  SECTION("the start moves") {
    g.file.starts_at += 24h;
    g.apply();
    CHECK(told() == "buyer booked;again queued booked;waits queued;");
  }
  SECTION("the opening moves") {
    g.file.sale_opens_at = g.now.wall + 1h;
    g.apply();
    CHECK(told() == "again queued;waits queued;");
  }
  SECTION("both move, one after the other") {
    g.file.starts_at += 24h;
    g.apply();
    g.file.sale_opens_at = g.now.wall + 1h;
    g.apply();
    CHECK(told() == "buyer booked;again queued booked;waits queued;");
    CHECK(g.all<user_rescheduled>()[0].change == schedule_change{start, start + 24h, {}, g.file.sale_opens_at});
  }
  SECTION("without notices, only the change is recorded") {
    g.file.notices = notice_languages::off;
    g.file.starts_at += 24h;
    g.apply();
    CHECK(told().empty());
    CHECK(g.all<event_changed>().back().what == "rescheduled");
  }
  CHECK_FALSE(g.the_event().head().announcement);
}

TEST_CASE("schedule: a long queue is told in bounded steps, and slowly while turns are given", "[domain][schedule]") {
  small_room g;
  g.file.notices = notice_languages::english;
  g.file.raffle = true;
  g.file.sale_opens_at = g.now.wall + 1s;
  g.apply();
  for (int i = 0; i < 110; ++i)
    g.joins("u" + std::to_string(i));
  g.leaves("u109");
  g.joins("u109");
  g.wait(1s);
  g.file.starts_at += 24h;
  g.apply();
  g.wait(1ms);
  CHECK(g.all<user_rescheduled>().size() == 100);
  g.get<done>(g.queue, draw_places{std::string(64, 'a'), {}});
  g.wait(schedule_announcement::step_interval);
  CHECK(g.all<user_rescheduled>().size() == 105);
  g.wait(schedule_announcement::step_interval);
  CHECK_FALSE(g.the_event().head().announcement);
  CHECK(g.all<user_rescheduled>().size() == 110); // u109 has three rows
}

TEST_CASE("raffle: avoiding the draw after entry has closed leaves a record", "[domain][raffle]") {
  small_room g;
  g.file.raffle = true;
  g.file.sale_opens_at = g.now.wall + 10s;
  g.apply();
  g.joins("ann");
  SECTION("not before it has closed") {
    g.file.raffle = false;
    g.apply();
    g.wait(10s);
    CHECK(g.changes().back() == "defined");
  }
  SECTION("removed") {
    g.wait(10s);
    g.file.raffle = false;
    g.apply();
    CHECK(g.changes().back() == "raffle_removed");
    CHECK(g.board().raffle_was_closed);
  }
  SECTION("reopened") {
    g.wait(10s);
    *g.file.sale_opens_at += 1h;
    g.apply();
    CHECK(g.changes().back() == "raffle_reopened");
    CHECK(g.board().raffle_was_closed);
  }
}

TEST_CASE("joining again: another access code or party is refused, the same one gives the same ticket",
          "[domain][queue]") {
  queue_sale g;
  g.file.lanes = {{"members", "Members", 2, {"SPRING", "SUMMER"}}};
  g.apply();
  g.control(event_action::pause);
  auto ann = g.joins("ann", {"bob", "cho"}, "SPRING");
  g.joins("dan");
  CHECK(g.joins("ann") == ann);
  CHECK(g.joins("ann", {"cho", "bob"}, "SUMMER") == ann);
  CHECK(g.refused(g.queue, join{"ann", false, {"bob"}}) == errc::already_queued);
  CHECK(g.refused(g.queue, join{"ann", false, {}, "WINTER"}) == errc::bad_value);
  CHECK(g.refused(g.queue, join{"dan", false, {}, "SPRING"}) == errc::already_queued);
  CHECK(g.refused(g.queue, join{"dan", false, {"eve"}}) == errc::already_queued);
  g.control(event_action::resume);
  CHECK(g.joins("ann", {"bob", "cho"}, "SPRING") == ann); // a repeat, after admission
}

} // namespace schedule_test
