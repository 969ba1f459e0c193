// Messages to holders, and what a new date or venue does to their tickets.
#include "reports/box_office_group.hpp"

namespace announcements_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

using users = std::vector<std::string>;

struct theatre : box_office_group {
  theatre() {
    now.level = announcements_level;
    file.notices = notice_languages::english;
    file.tickets = true;
    file.venue = "Playhouse";
    apply();
  }

  users reached_by(const std::string& place) {
    facts.clear();
    get<done>(queue, message_holders{"Doors", "They open at seven.", place, "root", "r" + std::to_string(++ids_made)});
    settles();
    users found;
    for (const auto& told : all<holder_messaged>())
      found.push_back(told.user);
    return found;
  }

  errc scan(const reservation_id& id) {
    return get<scan_reply>(session_of("ann"), check_in_ticket{id, {{1}, 0}, "s" + std::to_string(++ids_made), "door"})
        .why;
  }
};

} // namespace

TEST_CASE("messages: each holder gets one, however often they came", "[announcements]") {
  theatre g;
  g.buys("ann", {group::seats(1, {0})});
  g.buys("ann", {group::seats(2, {0})});
  g.refund("bob", g.buys("bob", {group::seats(1, {1})}), {});
  g.sells("guest", g.order({group::places(theatre::floor, 1)}));
  CHECK(g.reached_by("") == users{"ann", "guest"});
  CHECK(g.reached_by("B") == users{"ann"});
  CHECK(g.reached_by("floor") == users{"guest"});
  CHECK(g.refused(g.queue, message_holders{"Doors", "At seven.", "foyer", "root"}) == errc::block_unknown);
  g.get<done>(g.queue, cancel_event{"storm", "root"});
  CHECK(g.refused(g.queue, message_holders{"Sorry", "Come next week.", "", "root"}) == errc::action_not_allowed);
}

TEST_CASE("messages: those whose tickets a cancellation took can be written to", "[announcements]") {
  theatre g;
  g.now.level = former_holders_level;
  g.buys("ann", {group::seats(1, {0})});
  g.refund("bob", g.buys("bob", {group::seats(1, {1})}), {});
  g.sells("guest", g.order({group::places(theatre::floor, 1)}));
  SECTION("of an area") {
    g.get<done>(g.queue, cancel_area{"floor", "storm", "root"});
    g.settles();
    CHECK(g.reached_by("") == users{"ann"});
  }
  SECTION("of the event") {
    g.get<done>(g.queue, cancel_event{"storm", "root"});
    CHECK(g.reached_by("") == users{"ann", "guest"}); // while the refunds run
    CHECK(g.reached_by("") == users{"ann", "guest"});
  }
  CHECK(g.reached_by("floor") == users{"guest"});
}

TEST_CASE("messages: a repeated request sends nothing more", "[announcements]") {
  theatre g;
  g.buys("ann", {group::seats(1, {0})});
  for (int tries = 0; tries < 3; ++tries) {
    g.get<done>(g.queue, message_holders{"Doors", "They open at seven.", "", "root", "once"});
    g.settles();
  }
  CHECK(g.all<holder_messaged>().size() == 1);
}

TEST_CASE("announcements: the notice of a postponement says what the door will do", "[announcements]") {
  theatre g;
  auto id = g.buys("ann", {group::seats(1, {0})});
  REQUIRE(g.scan(id) == errc::ok);
  auto delay = GENERATE(1h, 48h);
  g.pass(1s);
  g.file.starts_at += delay;
  g.apply();
  g.settles();
  auto told = g.all<user_rescheduled>().at(0);
  CHECK(told.is_readmitted == (delay == 48h));
  CHECK(told.is_checked_in != told.is_readmitted);
  CHECK(g.scan(id) == (told.is_readmitted ? errc::ok : errc::already_checked_in));
}

TEST_CASE("announcements: holders hear of a new venue", "[announcements]") {
  theatre g;
  g.buys("ann", {group::seats(1, {0})});
  g.file.venue = "Town hall";
  g.apply();
  g.settles();
  auto told = g.all<user_rescheduled>();
  REQUIRE(told.size() == 1);
  CHECK(told[0].change.venue_before == "Playhouse");
  CHECK_FALSE(told[0].change.start_moved());
}

TEST_CASE("moved areas: their holders are told once, with all that they have booked", "[announcements]") {
  theatre g;
  g.area_at(g.lab).slots = {g.hours(9, 10)};
  g.apply();
  g.buys("ann", {g.one(g.lab)});
  g.buys("ann", {g.one(g.art)});
  g.buys("bob", {g.one(g.maths)});
  g.area_at(g.lab).slots = {g.hours(11, 12)};
  g.area_at(g.maths).description = "Room 2";
  g.apply();
  g.settles();
  auto told = g.all<areas_moved>();
  REQUIRE(told.size() == 1);
  CHECK(told[0].user == "ann");
  CHECK(told[0].moves == std::vector<area_move>{{{g.lab}, {g.hours(9, 10)}}});
  CHECK(told[0].booked == std::vector<block_number>{{g.lab}, {g.art}});
}

TEST_CASE("claims: every booking gets those of the latest join", "[announcements]") {
  theatre g;
  auto earlier = g.buys("ann", {g.one(g.lab)});
  const std::vector<claim_value> claims{{"department", "Physics"}, {"email", "ann@example.org"}};
  g.enter(join{.user = "ann", .claims = claims});
  auto later = g.book("ann", g.holds("ann", {g.one(g.art)}));
  auto noted = g.all<contact_noted>();
  REQUIRE(noted.size() == 2);
  CHECK(std::pair{*noted[0].reservation, noted[0].claims} == std::pair{earlier, claims});
  CHECK(std::pair{*noted[1].reservation, noted[1].claims} == std::pair{later, claims});
  CHECK(noted[0].email == "ann@example.org");
}

} // namespace announcements_test
