// Waiting lists: who gets returned stock, and what an offer is.
#include "formats/codec/event.hpp"
#include "support/listed_sale.hpp"

namespace waiting_list_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;
using parts = std::vector<wanted_part>;
using enum waiting_state;

struct at_each_level : listed_sale {
  at_each_level() { now.level = GENERATE(waiting_list_level, screening_level); }
};

TEST_CASE_METHOD(at_each_level, "waiting list: stock that returns in any way is offered first", "[domain][waitlist]") {
  apply();
  enter("ann");
  auto h = holds("ann", {one(lab)});
  auto bob = lists("bob", {"lab"});
  auto cho = lists("cho", {"lab"});
  CHECK(entry(cho).position == 2);
  SECTION("a release") {
    release("ann", h.hold);
  }
  SECTION("a refund") {
    refund("ann", book("ann", h), {});
  }
  SECTION("an exchange") {
    get<hold_reply>(session_of("ann"), swap_held("ann", h.hold, {one(lab)}, {one(art)}));
  }
  SECTION("a higher capacity") {
    area_at(lab).capacity = 2;
    apply();
  }
  SECTION("a hold that expires in the entry of the next request") {
    pass(301s);
    enter("fast");
    CHECK(is_refused("fast", {one(lab)}).why == errc::seat_not_available);
    run(entity_ref::of_area(number, {lab}), pulse{});
  }
  enter("fast");
  CHECK(is_refused("fast", {one(lab)}).why == errc::reserved_for_waiting_list);
  settles();
  CHECK(wanted_of(offer(bob).parts) == parts{one(lab)});
  CHECK(entry(cho).position == 1);
  CHECK(is_refused("fast", {one(lab)}).why == errc::seat_not_available);
}

TEST_CASE("waiting list: stock that goes away during a pass is no longer reserved", "[domain][waitlist]") {
  const list_id lab{block_number{1}};
  waiting_lists lists;
  lists.define({{lab, {lab}}});
  waiting_entry entry;
  entry.user = "ann";
  entry.list = lab;
  entry.wish.quantity = 1;
  lists.add(entry);
  lists.set_available(lab, 12);
  REQUIRE(lists.reserved(screening_level) == 12);
  lists.set_available(lab, 1);
  CHECK(lists.reserved(screening_level) == 1); // more would hide other areas' places, and the event would seem sold out
}

// The 498 places that went away while bob's offer was being made counted as reserved, and hid the rest of the event.
TEST_CASE_METHOD(listed_sale, "waiting list: a capacity that falls during an offer sells nothing out",
                 "[domain][waitlist]") {
  now.level = GENERATE(waiting_list_level, screening_level, exact_reserve_level);
  apply();
  buys("ann", {one(lab)});
  auto bob = lists("bob", {"lab"});
  area_at(lab).capacity = 500;
  apply();
  area_at(lab).capacity = 2;
  pass(100ms);
  publications.clear();
  run_together(queue, {pulse{}, define_event{file, 42, "test"}});
  REQUIRE(state(bob) == offered);
  REQUIRE(head().waitlists.lists.reserved(screening_level) == 498);
  CHECK(head().waitlists.lists.reserved(exact_reserve_level) == 0);
  for (const auto& published : publications)
    if (const auto* board = std::get_if<board_update>(&published))
      CHECK(board->phase != event_phase::sold_out);
  auto joined = run(queue, join{"cho"});
  CHECK(std::holds_alternative<ticket_reply>(joined.value_or(refusal{})));
}

TEST_CASE_METHOD(at_each_level, "waiting list: an offer goes on when it expires or is declined", "[domain][waitlist]") {
  apply();
  auto id = buys("ann", {one(lab)});
  std::vector<entry_number> e;
  for (const char* user : {"b", "c", "d", "e", "f", "g"})
    e.push_back(lists(user, {"lab"}));
  CHECK(refused(queue, leave_waiting_list{"c", e[0]}) == errc::not_found);
  get<done>(queue, leave_waiting_list{"b", e[0]});
  refund("ann", id, {});
  settles();
  CHECK(offer(e[1]).is_offer);
  pass(std::chrono::seconds{file.offer_seconds});
  settles();
  get<done>(session_of("d"), release_hold{{}, offer(e[2]).hold});
  settles();
  get<done>(queue, leave_waiting_list{{}, e[3], "root"});
  settles();
  pays(e[4]);
  settles();
  std::vector<waiting_state> states;
  states.reserve(e.size());
  for (auto n : e)
    states.push_back(state(n));
  CHECK(states == std::vector{left, expired, declined, removed, accepted, waiting});
  CHECK(head().sales.sold == 1);
}

TEST_CASE_METHOD(at_each_level, "waiting list: an offer outlasts the visit and a declined card", "[domain][waitlist]") {
  area_at(lab).category = 0;
  apply();
  auto id = buys("ann", {one(lab)});
  enter("bob");
  auto bob = lists("bob", {"lab"});
  refund("ann", id, {});
  settles();
  auto h = offer(bob);
  auto session = session_of("bob");
  CHECK(refused(session, extend_hold{visits.at("bob").id, h.hold, "more"}) == errc::extension_limit);
  CHECK(refused(session, swap_held("bob", h.hold, {one(lab)}, {one(art)})) == errc::not_exchangeable);
  leave("bob");
  pays(bob);
  CHECK(refused(queue, leave_waiting_list{"bob", bob}) == errc::payment_running);
  settle("bob", charge_step::authorise, charge_outcome::refused);
  CHECK(offer(bob).expires == h.expires);
  pays(bob);
  settle("bob", charge_step::authorise, charge_outcome::done);
  settle("bob", charge_step::capture, charge_outcome::done);
  CHECK(state(bob) == accepted);
}

TEST_CASE_METHOD(at_each_level, "waiting list: who cannot use the stock keeps the position", "[domain][waitlist]") {
  area_at(lab).slots = area_at(art).slots = {hours(9, 10)};
  apply();
  auto id = buys("ann", {one(lab)});
  auto clash = buys("cho", {one(art)});
  auto pair = lists("bob", {"lab", {}, 2});
  auto cho = lists("cho", {"lab"});
  refund("ann", id, {});
  settles();
  CHECK(entry(pair).position == 1);
  CHECK(entry(cho).entry.skipped_for == errc::time_clash);
  CHECK_FALSE(head().waitlists.lists.due(true));
  SECTION("the rest is public") {
    enter("dan");
    CHECK(refused(session_of("dan"), listing({"lab"})) == errc::still_available);
    holds("dan", {one(lab)});
  }
  SECTION("until the rule no longer refuses") {
    get<reservation_reply>(session_of("cho"), giving_back(clash, {one(art)}));
    enter("dan");
    CHECK(is_refused("dan", {one(lab)}).why == errc::reserved_for_waiting_list);
    settles();
    CHECK(state(cho) == offered);
  }
}

TEST_CASE_METHOD(at_each_level, "waiting list: a quota that somebody else frees counts too", "[domain][waitlist]") {
  file.ticket_types = {{.id = "adult"}, {.id = "child"}};
  file.ticket_types[1].quota = 1;
  apply();
  auto place = buys("ann", {one(lab)});
  auto quota = buys("bob", {typed(one(art), {"child"})});
  auto cho = lists("cho", {"lab", {}, 1, "child"});
  refund("ann", place, {});
  settles();
  CHECK(entry(cho).entry.skipped_for == errc::ticket_type_sold_out);
  refund("bob", quota, {});
  settles();
  CHECK(wanted_of(offer(cho).parts) == parts{typed(one(lab), {"child"})});
}

TEST_CASE_METHOD(at_each_level, "waiting list: entries that give a course are exchanged in a chain",
                 "[domain][waitlist]") {
  file.limit_per_user = 1;
  apply();
  auto first = buys("ann", {one(lab)});
  auto second = buys("bob", {one(maths)});
  auto third = buys("cho", {one(art)});
  CHECK(refused(session_of("bob"), listing({"lab", {}, 1, {}, second, {one(art)}})) == errc::item_not_owned);
  auto bob = lists("bob", {"lab", {}, 1, {}, second, {one(maths)}});
  auto cho = lists("cho", {"maths", {}, 1, {}, third, {one(art)}});
  SECTION("both still have what they give") {
    refund("ann", first, {});
    settles();
    CHECK(booked("cho", third) == parts{one(maths)});
    CHECK(state(cho) == exchanged);
  }
  SECTION("who does not gets an ordinary offer") {
    refund("cho", third, {});
    refund("ann", first, {});
    settles();
    CHECK(state(cho) == offered);
  }
  CHECK(state(bob) == exchanged);
  CHECK(booked("bob", second) == parts{one(lab)});
}

TEST_CASE_METHOD(at_each_level, "waiting list: a category's list gets seats, and places of its areas",
                 "[domain][waitlist]") {
  file.categories[0].waiting_list = true;
  area_at(lab).category = 0;
  file.off_sale = {{"house", "House seats"}};
  file.sections[0].blocks[0].rows[0].seats[9].off_sale = 1;
  apply();
  auto id = buys("ann", {seats(1, {0, 1, 2, 3, 4, 5, 6, 7, 8}), one(lab)});
  auto bob = lists("bob", {{}, "front", 2});
  auto cho = lists("cho", {{}, "front"});
  auto dan = lists("dan", {"lab"});
  auto eve = lists("eve", {{}, "front"});
  refund("ann", id, {seats(1, {0, 4}), one(lab)});
  enter("fast");
  CHECK(is_refused("fast", {seats(1, {0})}).why == errc::reserved_for_waiting_list);
  CHECK(is_refused("fast", {}, best_wish{1, "front"}).why == errc::reserved_for_waiting_list);
  settles();
  CHECK(wanted_of(offer(bob).parts) == parts{seats(1, {0, 4})});
  CHECK(wanted_of(offer(cho).parts) == parts{one(lab)});
  CHECK(state(dan) == waiting);
  set_off_sale house;
  house.group = "house";
  get<event_reply>(queue, house);
  CHECK(is_refused("fast", {seats(1, {9})}).why == errc::reserved_for_waiting_list);
  settles();
  CHECK(wanted_of(offer(eve).parts) == parts{seats(1, {9})});
}

TEST_CASE_METHOD(at_each_level, "waiting list: a sold-out event stays so, and takes newcomers", "[domain][waitlist]") {
  file.sections.clear();
  file.areas = {area_at(lab)};
  file.admission.admit_by_stock = GENERATE(false, true);
  apply();
  auto id = buys("ann", {one(1)});
  REQUIRE(phase() == event_phase::sold_out);
  auto waits = get<ticket_reply>(queue, join{"bob"}).ticket;
  auto bob = lists("bob", {"lab"});
  publications.clear();
  refund("ann", id, {});
  settles();
  CHECK(state(bob) == offered);
  for (const auto& p : publications)
    if (const auto* board = std::get_if<board_update>(&p))
      CHECK(board->phase == event_phase::sold_out);
  CHECK(the_event().room().book().state_of(waits) == ticket_state::waiting);
  SECTION("also when an offer is declined, expires or is booked") {
    lists("cho", {"lab"});
    auto dan = lists("dan", {"lab"});
    get<done>(queue, leave_waiting_list{"bob", bob});
    settles();
    pass(std::chrono::seconds{file.offer_seconds});
    settles();
    pays(dan);
    CHECK(all<users_admitted>().size() == 1); // ann
  }
  SECTION("what nobody wants reopens the queue") {
    get<done>(queue, leave_waiting_list{"bob", bob});
    settles();
    CHECK(the_event().room().book().state_of(waits) == ticket_state::admitted);
  }
  SECTION("a cancelled event refunds somebody who never had a visit") {
    auto booked_offer = pays(bob);
    auto cho = lists("cho", {"lab"});
    get<done>(queue, cancel_event{"storm"});
    settles();
    CHECK(booking("bob", booked_offer).state == reservation_state::cancelled);
    CHECK(state(cho) == closed);
  }
}

TEST_CASE_METHOD(at_each_level, "waiting list: a party's member gets no offer during its visit", "[domain][waitlist]") {
  file.party_size = 2;
  file.limit_per_user = 1;
  apply();
  auto id = buys("ann", {one(lab)});
  auto bob = lists("bob", {"lab"});
  enter(join{"cho", false, {"bob"}});
  refund("ann", id, {});
  settles();
  CHECK(entry(bob).entry.skipped_for == errc::in_a_party);
  leave("cho");
  settles();
  CHECK(state(bob) == offered);
}

TEST_CASE_METHOD(at_each_level, "waiting list: who can join", "[domain][waitlist]") {
  file.admission.max_active_users = 1;
  apply();
  buys("ann", {one(lab)});
  auto ann = session_of("ann");
  CHECK(refused(ann, listing({"art"})) == errc::no_waiting_list);
  CHECK(refused(ann, listing({"lab", "free"})) == errc::bad_value);
  CHECK(refused(ann, listing({"lab", {}, 21})) == errc::limit_per_user);
  CHECK(refused(ann, listing({"lab", {}, 1, "dog"})) == errc::ticket_type_unknown);
  auto first = lists("ann", {"lab"});
  CHECK(lists("ann", {"lab"}) == first);
  CHECK(refused(ann, listing({"lab", {}, 2})) == errc::already_listed);
  enter("bob");
  get<ticket_reply>(queue, join{"cho"});
  CHECK(refused(session_of("cho"), listing({"lab"})) == errc::not_admitted);
  lists("bob", {"lab"});
  get<done>(queue, control(event_action::close));
  CHECK(refused(session_of("cho"), listing({"lab"})) == errc::event_closed);
}

TEST_CASE_METHOD(at_each_level, "waiting list: offers wait while nothing can be sold", "[domain][waitlist]") {
  apply();
  auto id = buys("ann", {one(lab)});
  auto bob = lists("bob", {"lab"});
  test::any_message resume = control(event_action::open);
  SECTION("paused") {
    get<done>(queue, control(event_action::pause));
  }
  SECTION("closed") {
    get<done>(queue, control(event_action::close));
    CHECK(std::get<waiting_list_reply>(the_event().ask(now, ask_waiting_list{"bob"})).entries.at(0).entry.state ==
          closed);
  }
  SECTION("stopped") {
    mismatches found;
    found.count = 1;
    found.stopped = {{lab}};
    get<done>(queue, note_mismatches{found});
    resume = note_mismatches{};
  }
  refund("ann", id, {});
  settles();
  CHECK(state(bob) == waiting);
  CHECK(the_event().next_deadline(now).value_or(log_time::max()) > now.log);
  get<done>(queue, resume);
  settles();
  CHECK(state(bob) == offered);
}

TEST_CASE_METHOD(at_each_level, "waiting list: survives a checkpoint, and ends with its setting",
                 "[domain][waitlist]") {
  apply();
  auto id = buys("ann", {one(lab)});
  auto bob = lists("bob", {"lab"});
  auto cho = lists("cho", {"lab"});
  refund("ann", id, {});
  loaded_pieces pieces;
  for (const auto& piece : codec::save_all(the_event()))
    if (piece.bytes)
      pieces.emplace_back(piece.number, piece.bytes());
  the_event() = codec::load(queue, pieces, static_cast<const event*>(nullptr));
  enter("fast");
  CHECK(is_refused("fast", {one(lab)}).why == errc::reserved_for_waiting_list);
  settles();
  area_at(lab).waiting_list = false;
  apply();
  settles();
  CHECK(state(cho) == closed);
  pays(bob);
  CHECK(state(bob) == accepted);
}

TEST_CASE("waiting lists: a person's ended entries make room for new ones", "[domain][waitlist]") {
  waiting_lists lists;
  for (std::uint32_t area = 1; area <= waiting_lists::entries_per_user; ++area)
    lists.add({{}, "ann", {{area}}, {}, {}});
  CHECK_FALSE(lists.has_room_for("ann"));
  lists.end({3}, left);
  REQUIRE(lists.has_room_for("ann"));
  lists.add({{}, "ann", {{3}}, {}, {}});
  CHECK(lists.find({3}) == nullptr);
  auto page = lists.ask({.after = {18}, .limit = 2});
  CHECK(page.entries.size() == 2);
  CHECK(page.has_more);
}

TEST_CASE_METHOD(listed_sale, "waiting list: a blocked user is skipped, and keeps their position",
                 "[domain][waitlist]") {
  now.level = revocation_level;
  apply();
  auto id = buys("ann", {one(lab)});
  auto bob = lists("bob", {"lab"});
  auto cho = lists("cho", {"lab"});
  lists("dee", {"lab"});
  get<done>(queue, pause_offers{"bob", wall_time_from_ms(4'000'000'000'000)});
  refund("ann", id, {});
  settles();
  auto declined = offer(cho).hold;
  get<done>(queue, pause_offers{"bob", {}});
  get<done>(session_of("cho"), release_hold{{}, declined});
  settles();
  CHECK(offer(bob).is_offer);
}

} // namespace waiting_list_test
