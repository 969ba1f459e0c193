// A chair has one owner, whatever the next version of the event file says about it.
#include "support/group.hpp"

namespace edited_seats_test {

using namespace sluice;
using namespace sluice::domain;
using test::group;

namespace {

const auto to_event = entity_ref::of_event(group::number);

/// Blocks A (number 1) and B (2) with seats A-1 … A-10 and B-1 … B-10 in a row each, and the floor (3).
struct hall : group {
  event_definition file = two_blocks_and_a_floor();
  admission_id alice;
  admission_id bob;

  hall() {
    now.level = 4;
    define(file);
    alice = admit("alice");
    bob = admit("bob");
  }

  std::vector<seat_definition>& row(std::size_t block) { return file.sections[0].blocks[block].rows[0].seats; }

  /// The same seat in the other block, with its label or another one.
  void move(std::size_t from, std::size_t seat, const std::string& number) {
    auto moved = row(from)[seat];
    row(from).erase(row(from).begin() + static_cast<std::ptrdiff_t>(seat));
    moved.number = number;
    row(1 - from).push_back(moved);
  }

  std::string why_refused(bool force = false) {
    auto r = run(to_event, define_event{file, 1, "test", {}, force});
    REQUIRE(r);
    const auto* no = std::get_if<refusal>(&*r);
    return no ? std::string{code_of(no->why)} + ": " + no->detail : "applied";
  }

  errc wish(const std::string& user, std::uint8_t n, std::uint32_t in, seat_index seat) {
    auto r = hold(user, user == "alice" ? alice : bob, n, {seats(in, {seat})});
    REQUIRE(r);
    const auto* no = std::get_if<refusal>(&*r);
    return no ? no->why : errc::ok;
  }

  const placed_seat& placed(std::uint32_t in, seat_index seat) {
    return the_event().head().placement.placed->blocks[in - 1].seats[seat];
  }
};

} // namespace

TEST_CASE("edited seats: what is somebody's is not taken from them", "[domain][event][edits]") {
  hall h;
  REQUIRE(h.wish("alice", 1, 1, 0) == errc::ok);
  std::string begins =
      "EVENT_IN_SALE: 1 seat is held or sold and would be taken from its owner: 'A-1' (row 1, seat 1: ";

  SECTION("moved to another block") {
    h.move(0, 0, "11");
    CHECK(h.why_refused() == begins + "moved to 'B')");
  }
  SECTION("left out") {
    h.row(0).erase(h.row(0).begin());
    CHECK(h.why_refused() == begins + "left out)");
  }
  SECTION("back under another id") {
    h.row(0)[0].id = "NEW-1";
    CHECK(h.why_refused() == begins + "left out)");
  }
  SECTION("its place given to another one") {
    std::swap(h.row(0)[0].number, h.row(0)[1].number);
    CHECK(h.why_refused() == begins + "would be row 1, seat 2)");
  }
  SECTION("printed otherwise, whoever gets its place") {
    h.row(0)[0].number = "1a";
    CHECK(h.why_refused() == begins + "would be row 1, seat 1a)");
  }
  SECTION("its row called otherwise") {
    h.file.sections[0].blocks[0].rows[0].id = "R";
    CHECK(h.why_refused() == begins + "would be row R, seat 1)");
  }
  SECTION("with its whole block") {
    h.file.sections[0].blocks.erase(h.file.sections[0].blocks.begin());
    CHECK(h.why_refused() == begins + "left out)");
  }
  SECTION("nor the others") {
    CHECK(h.wish("bob", 2, 1, 2) == errc::ok);
    for (std::uint8_t n = 0; n < 6; ++n)
      CHECK(h.wish("bob", static_cast<std::uint8_t>(3 + n), 2, n) == errc::ok);
    h.file.sections.clear();
    auto why = h.why_refused();
    CHECK(why.find("8 seats are held or sold") != std::string::npos);
    CHECK(why.find(" and 3 more") != std::string::npos);
  }
  // Refused, nothing changed: neither for the owner nor for those who come.
  CHECK(h.wish("bob", 100, 1, 0) == errc::seat_not_available);
  CHECK(h.wish("bob", 101, 1, 9) == errc::ok);
  CHECK_FALSE(h.the_event().mid_entry());
}

TEST_CASE("edited seats: what is free moves, and is sold where it is", "[domain][event][edits]") {
  hall h;
  REQUIRE(h.wish("alice", 1, 1, 0) == errc::ok);
  h.move(0, 5, "11");                                // A-6
  std::swap(h.row(0)[1].number, h.row(0)[2].number); // free ones
  CHECK(h.why_refused() == "applied");
  CHECK(h.wish("bob", 2, 1, 5) == errc::seat_not_available);
  CHECK(h.wish("bob", 3, 2, 10) == errc::ok);
  CHECK_FALSE(has_conflicts(*h.the_event().head().placement.placed));
}

TEST_CASE("edited seats: by force a seat stays with its owner, and its twin is sold to nobody",
          "[domain][event][edits]") {
  hall h;
  REQUIRE(h.wish("alice", 1, 1, 0) == errc::ok);
  std::uint32_t twin_block = 1;
  seat_index twin = 0;
  auto edit = GENERATE(as<std::string>{}, "moved", "renamed", "swapped", "cut anew, renamed");
  INFO(edit);
  if (edit == "moved") {
    h.move(0, 0, "11");
    twin_block = 2;
    twin = 10;
  } else if (edit == "renamed") {
    h.row(0)[0].id = "NEW-1";
    twin = 10;
  } else if (edit == "swapped") {
    std::swap(h.row(0)[0].number, h.row(0)[1].number);
    twin = 1;
  } else {
    auto cut = h.row(0)[0];
    cut.id = "NEW-1";
    h.row(0).erase(h.row(0).begin());
    h.file.sections[0].blocks.push_back({"C", "C", {{"1", {cut}}}});
    twin_block = 4;
  }
  CHECK(h.why_refused(true) == "applied");
  CHECK(h.placed(1, 0).kept);
  CHECK(h.placed(1, 0).number == "1");
  CHECK(h.placed(twin_block, twin).withheld);
  CHECK(h.wish("bob", 2, twin_block, twin) == errc::seat_not_available);
  CHECK(std::any_of(h.facts.begin(), h.facts.end(), [](const fact& f) {
    const auto* e = std::get_if<event_changed>(&f);
    return e != nullptr && e->detail.starts_with("by force: 1 seat stays with its owner as it was: A-1; 1 not on sale");
  }));

  SECTION("nor does a later file sell it, though it need not be forced again") {
    CHECK(h.why_refused() == "applied"); // the same one
    h.file.categories[0].price += 1;
    CHECK(h.why_refused() == "applied");
    CHECK(h.placed(1, 0).kept);
    CHECK(h.wish("bob", 3, twin_block, twin) == errc::seat_not_available);
  }
  SECTION("it is paid for as it was held") {
    h.pay("alice", h.alice, 1, 1);
    h.settle("alice", charge_step::authorise, charge_outcome::done);
    h.settle("alice", charge_step::capture, charge_outcome::done);
    CHECK(h.state_of("alice", 1) == reservation_state::confirmed);
  }
  SECTION("once it is free, the same file applied again puts the twin on sale") {
    h.run(entity_ref::of_session(group::number, "alice"), release_hold{h.alice, group::hold_named(1)});
    CHECK(h.wish("bob", 4, 1, 0) == errc::seat_not_available);
    CHECK(h.why_refused() == "applied");
    CHECK_FALSE(has_conflicts(*h.the_event().head().placement.placed));
    CHECK(h.wish("bob", 5, twin_block, twin) == errc::ok);
  }
}

TEST_CASE("edited seats: by force, whatever may be a kept chair is sold to nobody", "[domain][event][edits]") {
  hall h;
  REQUIRE(h.wish("alice", 1, 1, 4) == errc::ok); // row 1, seat 5
  auto& blocks = h.file.sections[0].blocks;
  auto is_withheld = [&](const std::string& id) {
    for (const auto& block : h.the_event().head().placement.placed->blocks)
      for (const auto& seat : block.seats)
        if (!seat.retired && seat.id == id)
          return seat.withheld;
    FAIL("there is no seat " << id);
    return false;
  };

  SECTION("ids counted anew, the hall cut into other blocks") {
    for (std::size_t i = 0; i < 10; ++i)
      blocks[0].rows[0].seats[i].id = "A-" + std::to_string(i + 3); // A-5 is seat 3 now
    blocks.push_back({"C", "C", {{"1", {blocks[0].rows[0].seats.begin() + 4, blocks[0].rows[0].seats.end()}}}});
    blocks[0].rows[0].seats.resize(4);
    CHECK(h.why_refused().find("'A-5' (row 1, seat 5: would be row 1, seat 3)") != std::string::npos);
    CHECK(h.why_refused(true) == "applied");
    CHECK(is_withheld("A-7")); // row 1, seat 5
    CHECK_FALSE(is_withheld("A-8"));
    CHECK_FALSE(is_withheld("B-5"));
  }
  SECTION("the row called otherwise, and its seats after it") {
    blocks[0].rows[0].id = "R";
    for (auto& seat : blocks[0].rows[0].seats)
      seat.id = "A-R-" + seat.number;
    blocks.push_back({"C", "C", {{"1", {{"C-5", "5", 0}}}}}); // and a new block, whose row 1 is another one
    CHECK(h.why_refused(true) == "applied");
    CHECK(is_withheld("A-R-5"));
    CHECK_FALSE(is_withheld("A-R-4"));
  }
  SECTION("back and forth: the twin stays withheld, the seat itself is an ordinary one at its old place") {
    auto first = h.file;
    auto second = first;
    second.sections[0].blocks[0].id = "A2";
    for (auto& seat : second.sections[0].blocks[0].rows[0].seats)
      seat.id = "x" + seat.number;
    auto third = second;
    auto& seats = third.sections[0].blocks[0].rows[0].seats;
    seats.erase(seats.begin() + 4);
    for (const auto& [file, force] : {std::pair{second, true}, {third, false}, {second, false}}) {
      h.file = file;
      CHECK(h.why_refused(force) == "applied");
    }
    CHECK(is_withheld("x5"));
    h.file = first;
    CHECK(h.why_refused() == "applied");
    CHECK_FALSE(has_conflicts(*h.the_event().head().placement.placed));
    CHECK(h.wish("bob", 2, 1, 4) == errc::seat_not_available);
  }
  SECTION("a chair nobody recognises is named, and rows behind it are on sale") {
    blocks[0].rows[0].seats.erase(blocks[0].rows[0].seats.begin() + 4);
    blocks[0].rows.push_back({"2", {{"A-25", "5", 0}}});
    CHECK(h.why_refused(true) == "applied");
    CHECK(
        describe_conflicts(*h.the_event().head().placement.placed) ==
        "1 seat stays with its owner as it was: A-5; no other seat of the file was recognised as A-5 (A, row 1, seat 5): see "
        "that nobody else gets its chair");
  }
}

TEST_CASE("edited seats: a chair in a renamed row stays off sale when the file comes again", "[domain][event][edits]") {
  hall h;
  REQUIRE(h.wish("alice", 1, 1, 0) == errc::ok);
  auto& row = h.file.sections[0].blocks[0].rows[0];
  row.id = "R";
  for (auto& seat : row.seats)
    seat.id = "R-" + seat.number;
  REQUIRE(h.why_refused(true) == "applied");
  constexpr seat_index twin = 10; // behind the ten seats of before
  REQUIRE(h.placed(1, twin).number == "1");
  CHECK(h.placed(1, twin).withheld);
  CHECK(h.why_refused() == "applied");
  CHECK(h.placed(1, twin).withheld);
  h.file.venue = "elsewhere";
  CHECK(h.why_refused() == "applied");
  CHECK(h.placed(1, twin).withheld);
  CHECK(h.wish("bob", 2, 1, twin) == errc::seat_not_available);
  CHECK(h.wish("bob", 3, 1, twin + 1) == errc::ok);
}

TEST_CASE("edited names: what one ticket says is sold to nobody else", "[domain][event][edits]") {
  hall h;
  auto& blocks = h.file.sections[0].blocks;
  blocks[0].name = "Left";
  blocks[1].name = "Right";
  REQUIRE(h.why_refused() == "applied");
  std::string says = "EVENT_IN_SALE: 1 seat is held or sold and would be taken from its owner: 'A-1' (row 1, seat 1: '";

  SECTION("nobody bought anything") {
    std::swap(blocks[0].name, blocks[1].name);
    CHECK(h.why_refused() == "applied");
  }
  SECTION("names that no other seat bears") {
    REQUIRE(h.wish("alice", 1, 1, 0) == errc::ok);
    blocks[0].name = "Leeft";
    h.file.sections[0].name = "Stalls";
    CHECK(h.why_refused() == "applied");
    blocks[0].name = "Left";
    blocks[0].rows.push_back({"2", {{"A-21", "1", 0}}});
    CHECK(h.why_refused() == "applied");
    CHECK_FALSE(has_conflicts(*h.the_event().head().placement.placed));
  }
  SECTION("two blocks change names") {
    REQUIRE(h.wish("alice", 1, 1, 0) == errc::ok);
    std::swap(blocks[0].name, blocks[1].name);
    CHECK(h.why_refused() == says + "B-1' would have the same ticket)");
    CHECK(h.why_refused(true) == "applied");
    CHECK(h.placed(2, 0).withheld);
    CHECK_FALSE(h.placed(1, 0).kept);
    CHECK(h.wish("bob", 2, 2, 0) == errc::seat_not_available);
    CHECK(h.wish("bob", 3, 2, 1) == errc::ok);
    h.file.venue = "another";
    CHECK(h.why_refused() == "applied"); // no force again
    CHECK(h.placed(2, 0).withheld);
  }
  SECTION("a name that was given up before comes back with another block, or with a row of it") {
    REQUIRE(h.wish("alice", 1, 1, 0) == errc::ok);
    blocks[0].name = "Links";
    CHECK(h.why_refused() == "applied");
    blocks.push_back({"C", "Left ", {{"2", {{"C-2", "1", 0}}}}});
    CHECK(h.why_refused() == "applied");
    blocks[2].rows.push_back({"1", {{"C-1", "1", 0}}});
    CHECK(h.why_refused() == says + "C-1' would have the same ticket)");
  }
  SECTION("sections in another order, blocks and seats counted anew") {
    h.file.sections = {{"z1", "Stalls", {{"z1-1", "rows 1 to 2", {{"1", {{"s1", "1", 0}}}, {"2", {{"s2", "1", 0}}}}}}},
                       {"z2", "Circle", {{"z2-1", "rows 1 to 1", {{"1", {{"s3", "1", 0}}}}}}}};
    REQUIRE(h.why_refused() == "applied");
    REQUIRE(h.wish("alice", 1, 4, 0) == errc::ok); // Stalls, row 1
    h.file.sections = {{"z1", "Circle", {{"z1-1", "rows 1 to 1", {{"1", {{"s1", "1", 0}}}}}}},
                       {"z2", "Stalls", {{"z2-1", "rows 1 to 3", {{"1", {{"s2", "1", 0}}}, {"2", {{"s3", "1", 0}}}}}}}};
    CHECK(h.why_refused().find("'s1' (row 1, seat 1: 's2' would have the same ticket)") != std::string::npos);
    CHECK(h.why_refused(true) == "applied");
    CHECK(h.wish("bob", 2, 5, 1) == errc::seat_not_available);
  }
}

TEST_CASE("edited seats: two blocks whose tickets would read the same are refused at set-up",
          "[domain][event][edits]") {
  auto d = group::two_blocks_and_a_floor();
  d.sections[0].blocks[0].name = "Left";
  d.sections[0].blocks[1].name = " Left";
  auto mistakes = check(d);
  REQUIRE(mistakes.size() == 10);
  CHECK(mistakes[0].detail.find("tickets for it and 'B-1' would read the same, S,  Left, row 1, seat 1") !=
        std::string::npos);
  d.sections[0].blocks[1].rows[0].id = "2";
  CHECK(check(d).empty());
}

TEST_CASE("edited areas: places are not taken from their owners, nor sold twice", "[domain][event][edits]") {
  hall h;
  auto take = [&](const admission_id& id, std::uint8_t n, std::uint32_t in, std::uint32_t quantity) {
    auto r = *h.hold(id == h.alice ? "alice" : "bob", id, n, {group::places(in, quantity)});
    return std::holds_alternative<hold_reply>(r);
  };
  auto& floor = h.file.areas[0];
  floor.capacity = 10;
  h.file.limit_per_user = 20;
  REQUIRE(h.why_refused() == "applied");

  SECTION("a hold and a smaller area in one entry") {
    REQUIRE(take(h.alice, 1, 3, 5));
    floor.capacity = 5;
    auto to_bob = entity_ref::of_session(group::number, "bob");
    request_hold wish{{"k", {1, 1}}, h.bob, group::hold_named(2), {group::places(3, 1)}};
    bool first = GENERATE(true, false);
    std::vector<std::pair<entity_ref, test::any_message>> entry{{to_event, define_event{h.file, 1, "test"}},
                                                                {to_bob, wish}};
    if (first)
      std::swap(entry[0], entry[1]);
    auto r = h.run_entry(entry);
    bool is_sold = std::holds_alternative<hold_reply>(*r[first ? 0 : 1]);
    bool is_smaller = std::holds_alternative<event_reply>(*r[first ? 1 : 0]);
    CHECK(is_sold != is_smaller);
  }
  SECTION("below what is taken: refused, and by force once") {
    REQUIRE(take(h.alice, 1, 3, 4));
    floor.capacity = 3;
    CHECK(h.why_refused() == "EVENT_IN_SALE: area 'floor' has 4 places held or sold; its capacity cannot be lower");
    CHECK(h.why_refused(true) == "applied");
    CHECK(describe_conflicts(*h.the_event().head().placement.placed) ==
          "1 places of 'floor' stay with their owners beyond what the file has");
    h.file.name = "Another name";
    CHECK(h.why_refused() == "applied");
    CHECK_FALSE(take(h.bob, 2, 3, 1));
  }
  SECTION("what is sold counts as what is held does") {
    REQUIRE(take(h.alice, 1, 3, 4));
    h.pay("alice", h.alice, 1, 1, payment_method::free);
    REQUIRE(h.state_of("alice", 1) == reservation_state::confirmed);
    REQUIRE(take(h.bob, 2, 3, 4));
    floor.capacity = 7;
    CHECK(h.why_refused() == "EVENT_IN_SALE: area 'floor' has 8 places held or sold; its capacity cannot be lower");
  }
  SECTION("left out, and another one in its room") {
    REQUIRE(take(h.alice, 1, 3, 4));
    floor.id = "floor2";
    CHECK(h.why_refused() == "EVENT_IN_SALE: 'floor' has seats held or sold and cannot be removed");
    CHECK(h.why_refused(true) == "applied");
    CHECK_FALSE(take(h.bob, 2, 4, 7));
    CHECK(take(h.bob, 3, 4, 2));
    h.file.name = "Another name";
    CHECK(h.why_refused() == "applied");
    floor.id = "floor3";
    CHECK(h.why_refused(true) == "applied");
    CHECK_FALSE(take(h.bob, 4, 5, 5));
    CHECK(take(h.bob, 5, 5, 4));
    h.run(entity_ref::of_session(group::number, "alice"), release_hold{h.alice, group::hold_named(1)});
    CHECK(h.why_refused() == "applied");
    CHECK(take(h.alice, 6, 5, 4));
    CHECK_FALSE(take(h.alice, 7, 5, 1));
  }
  SECTION("left out, and its room comes back later, as two areas") {
    REQUIRE(take(h.alice, 1, 3, 4));
    h.file.areas.clear();
    CHECK(h.why_refused(true) == "applied");
    h.file.areas = {{"front", "Front", 1, 5}, {"back", "Back", 1, 5}};
    CHECK(h.why_refused() == "applied");
    CHECK_FALSE(take(h.bob, 2, 4, 2));
    CHECK(take(h.bob, 3, 4, 1));
    CHECK(take(h.bob, 4, 5, 5));
    CHECK(
        describe_conflicts(*h.the_event().head().placement.placed) ==
        "4 places of 'floor' stay with their owners beyond what the file has; 'front' sells 4 places fewer, as it may be "
        "the same room");
  }
  SECTION("two areas change names") {
    h.file.areas.push_back({"lawn", "Lawn", 1, 10});
    REQUIRE(h.why_refused() == "applied");
    REQUIRE(take(h.alice, 1, 3, 4));
    std::swap(h.file.areas[0].name, h.file.areas[1].name);
    CHECK(h.why_refused(true) ==
          "EVENT_IN_SALE: 'lawn' cannot be called 'Floor': places of 'floor' are held or sold under that name");
  }
}

TEST_CASE("edited seats: holds and definitions of one entry meet in order", "[domain][event][edits]") {
  hall h;
  auto moved = h.file;
  h.move(0, 0, "11");
  std::swap(moved, h.file);
  auto define = define_event{moved, 1, "test"};
  auto hold = [&](const admission_id& id, std::uint8_t n, std::uint32_t block, seat_index seat) {
    return request_hold{{"k" + std::to_string(n), {n, 1}}, id, group::hold_named(n), {group::seats(block, {seat})}};
  };
  auto to_bob = entity_ref::of_session(group::number, "bob");

  SECTION("the definition first: whoever wants the seat hears that it is gone") {
    auto r = h.run_entry({{to_event, define}, {to_bob, hold(h.bob, 1, 1, 0)}});
    CHECK(std::holds_alternative<event_reply>(*r[0]));
    CHECK(std::get<refusal>(*r[1]).why == errc::seat_not_available);
    CHECK(h.wish("alice", 2, 2, 10) == errc::ok);
  }
  SECTION("refused for another's seat: whoever waited gets theirs") {
    REQUIRE(h.wish("alice", 2, 1, 1) == errc::ok);
    define.definition.sections[0].blocks[0].rows[0].seats.erase(
        define.definition.sections[0].blocks[0].rows[0].seats.begin());
    auto r = h.run_entry({{to_event, define}, {to_bob, hold(h.bob, 1, 1, 0)}});
    CHECK(std::get<refusal>(*r[0]).why == errc::event_in_sale);
    CHECK(std::holds_alternative<hold_reply>(*r[1]));
  }
  SECTION("several definitions: one after the other, each with its own answer") {
    auto back = define_event{h.file, 1, "test"};
    auto r = h.run_entry({{to_event, define}, {to_event, back}, {to_event, define}, {to_event, back}});
    CHECK(std::get<event_reply>(*r[0]).revision == 2);
    CHECK(std::get<event_reply>(*r[1]).revision == 3);
    CHECK(std::get<event_reply>(*r[2]).revision == 4);
    CHECK(std::get<refusal>(*r[3]).why == errc::action_not_allowed);
    CHECK_FALSE(h.the_event().mid_entry());
  }
  SECTION("the same one twice: once") {
    define.request_id = "r1";
    auto r = h.run_entry({{to_event, define}, {to_event, define}});
    CHECK(std::get<event_reply>(*r[0]).revision == 2);
    CHECK_FALSE(r[1]); // the same asker
    CHECK(h.get<event_reply>(to_event, define).revision == 2);
  }
}

TEST_CASE("edited terms: the next hold has them, whoever is inside already", "[domain][event][edits]") {
  hall h;
  auto reply_to = [&](std::uint8_t n, std::vector<wanted_part> parts) { return *h.hold("alice", h.alice, n, parts); };

  SECTION("a currency put right") {
    h.file.currency = "JPY";
    CHECK(h.why_refused() == "applied");
    CHECK(std::get<hold_reply>(reply_to(1, {group::seats(1, {0}), group::places(3, 1)})).currency == "JPY");
    h.file.currency = "EUR";
    CHECK(h.why_refused(true) == "EVENT_IN_SALE: the currency cannot change once seats are held or sold");
    h.run(entity_ref::of_session(group::number, "alice"), release_hold{h.alice, group::hold_named(1)});
    CHECK(h.why_refused() == "applied");
    CHECK(std::get<hold_reply>(reply_to(2, {group::places(3, 1)})).currency == "EUR");
  }
  SECTION("a currency put right while somebody takes a place in the same entry") {
    h.file.currency = "JPY";
    auto to_alice = entity_ref::of_session(group::number, "alice");
    request_hold wish{{"k", {1, 1}}, h.alice, group::hold_named(1), {group::places(3, 1), group::seats(2, {0})}};
    bool first = GENERATE(true, false);
    std::vector<std::pair<entity_ref, test::any_message>> entry{{to_event, define_event{h.file, 1, "test"}},
                                                                {to_alice, wish}};
    if (first)
      std::swap(entry[0], entry[1]);
    auto r = h.run_entry(entry);
    const auto& held = std::get<hold_reply>(*r[first ? 0 : 1]);
    CHECK(held.currency == h.the_event().head().placement.placed->definition.currency);
  }
  SECTION("a limit raised") {
    h.file.limit_per_user = 9;
    CHECK(h.why_refused() == "applied");
    CHECK(std::holds_alternative<hold_reply>(reply_to(1, {group::places(3, 9)})));
  }
  SECTION("a limit lowered") {
    REQUIRE(h.wish("alice", 1, 1, 0) == errc::ok);
    h.file.limit_per_user = 2;
    CHECK(h.why_refused() == "applied");
    CHECK(std::get<refusal>(reply_to(2, {group::seats(1, {1, 2})})).detail == "at most 2 per user");
    CHECK(h.wish("alice", 3, 1, 1) == errc::ok);
  }
}

TEST_CASE("edited seats: below feature level 4 all is as it was", "[domain][event][edits]") {
  group g;
  auto file = group::two_blocks_and_a_floor();
  file.sections[0].blocks[0].rows[0].seats[1].number = "1"; // twice, as two tickets would read
  g.define(file);
  auto id = g.admit("alice");
  g.hold("alice", id, 1, {group::seats(1, {2})});
  auto moved = file.sections[0].blocks[0].rows[0].seats[2];
  file.sections[0].blocks[0].rows[0].seats.erase(file.sections[0].blocks[0].rows[0].seats.begin() + 2);
  moved.number = "11";
  file.sections[0].blocks[1].rows[0].seats.push_back(moved);
  CHECK(g.define(file).changed);
  CHECK(std::holds_alternative<hold_reply>(*g.hold("alice", id, 2, {group::seats(2, {10})}))); // sold once more
  g.run(entity_ref::of_session(group::number, "alice"), release_hold{id, group::hold_named(2)});
  CHECK(std::none_of(g.facts.begin(), g.facts.end(),
                     [](const fact& f) { return std::holds_alternative<seats_named>(f); }));

  SECTION("from then on the event itself finds taken seats, wherever they were left") {
    g.now.level = 4;
    g.run(to_event, pulse{});
    CHECK(std::get<refusal>(*g.hold("alice", id, 3, {group::seats(2, {10})})).why == errc::seat_not_available);
    CHECK(
        describe_conflicts(*g.the_event().head().placement.placed) ==
        "1 seat stays with its owner as it was: A-3; 1 not on sale while that lasts, as it may be the same chair: A-3 in B");
    file.sections[0].blocks[0].rows[0].seats[1].number = "2";
    CHECK(g.define(file).changed);
    CHECK(std::get<refusal>(*g.hold("alice", id, 4, {group::seats(2, {10})})).why == errc::seat_not_available);
  }
}

} // namespace edited_seats_test
