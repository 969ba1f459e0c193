// Best available and seats kept off sale, through the machines of an event.
#include "domain/seating/drawn_hall.hpp"
#include "formats/codec/event.hpp"
#include "formats/codec/seat_block.hpp"
#include "support/group.hpp"

#include <set>

namespace event_seating_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;
using test::drawn_block;
using test::hall_of;

namespace {

using ids = std::vector<std::string>;
using command = std::pair<entity_ref, test::any_message>;

const auto the_event = entity_ref::of_event(test::group::number);

struct theatre : test::group {
  explicit theatre(const std::vector<std::string>& rows) : file{hall_of({drawn_block("A", rows)})} {
    now.level = seating_level;
    define(file);
  }

  /// Of a new buyer.
  command wish(std::vector<wanted_part> parts, std::optional<best_wish> best) {
    auto user = "u" + std::to_string(++buyers);
    pass(1s);
    auto admission = admit(user);
    return {entity_ref::of_session(number, user),
            request_hold{{"key", {buyers, 1}}, admission, hold_named(buyers), std::move(parts), std::move(best)}};
  }

  command best(std::uint32_t quantity) { return wish({}, best_wish{quantity}); }

  command pick(seat_index seat) { return wish({seats(1, {seat})}, std::nullopt); }

  /// The ids of the held seats, or the refusal's code.
  ids outcome(const std::optional<reply>& r) {
    REQUIRE(r);
    if (const auto* why = std::get_if<refusal>(&*r))
      return {std::string{code_of(why->why)}};
    ids held;
    for (const auto& part : std::get<hold_reply>(*r).parts)
      for (const auto& seat : part.seats)
        held.push_back(the_event().head().placement.placed->blocks[part.block.value - 1].seats[seat.seat].id);
    return held;
  }

  ids result(const command& c) { return outcome(run(c.first, c.second)); }

  bool change(bool off_sale, ids which, std::string group_id = {}) {
    return get<event_reply>(event_seating_test::the_event,
                            set_off_sale{off_sale, std::move(which), std::move(group_id), "root"})
        .changed;
  }

  /// The last feed record about seats off sale, as "+id id" for withheld or "-id id" for released.
  std::string last_change() const {
    std::string text;
    for (const auto& f : facts)
      if (const auto* changed = std::get_if<off_sale_changed>(&f)) {
        text = changed->off_sale ? "+" : "-";
        for (const auto& id : changed->seats)
          text += (text.size() > 1 ? " " : "") + id;
      }
    return text;
  }

  event_phase phase() const {
    for (auto p = publications.rbegin(); p != publications.rend(); ++p)
      if (const auto* board = std::get_if<board_update>(&*p))
        return board->phase;
    return {};
  }

  void expire_holds() {
    pass(301s);
    pulse_all();
  }

  seat_definition& seat(std::size_t i) { return file.sections[0].blocks[0].rows[0].seats[i]; }

  event_definition file;
  std::uint8_t buyers = 0;
};

template <class Machine>
void reload(const entity_ref& ref, Machine& machine) {
  loaded_pieces pieces;
  for (const auto& piece : codec::save_all(machine))
    if (piece.bytes)
      pieces.emplace_back(piece.number, piece.bytes());
  machine = codec::load(ref, pieces, &machine);
}

} // namespace

TEST_CASE("best: an event tracks single seats only from the first request on", "[domain][seating]") {
  theatre g{{"oo", "oo"}};
  CHECK(g.result(g.pick(0)) == ids{"A1-1"});
  CHECK_FALSE(g.the_event().head().seats.is_tracking);
  CHECK_FALSE(g.block(1).state().tracked);
  CHECK(g.result(g.best(2)) == ids{"A2-1", "A2-2"});
  CHECK(g.block(1).state().tracked);
  CHECK(g.result(g.best(2)) == ids{"NOT_ENOUGH_SEATS"});
  g.expire_holds();
  CHECK(g.result(g.best(2)) == ids{"A1-1", "A1-2"});
}

TEST_CASE("best: buyers of one entry get different seats, also beside one who picks", "[domain][seating]") {
  theatre g{{"ooo", "oo", "oo", "oo", "oo", "oo"}};
  if (GENERATE(false, true))
    CHECK(g.result(g.best(8)) == ids{"NO_ADJACENT_SEATS"}); // starts tracking
  std::vector<command> entry{g.pick(1), g.best(2), g.best(2), g.best(2), g.best(2), g.best(2)};
  std::set<std::string> held;
  for (const auto& answer : g.run_entry(entry))
    for (const auto& id : g.outcome(answer))
      held.insert(id);
  CHECK(held.size() == 11);
  CHECK(g.block(1).counts().held == 11);
  CHECK(g.longest_entry < removal_steps);
}

TEST_CASE("best: seats of a refused hold can be chosen in the next entry", "[domain][seating]") {
  theatre g{{"oo", "o"}};
  CHECK(g.result(g.pick(2)) == ids{"A2-1"});
  CHECK(g.result(g.wish({g.seats(1, {2})}, best_wish{2})) == ids{"SEAT_NOT_AVAILABLE"});
  CHECK(g.result(g.best(2)) == ids{"A1-1", "A1-2"});
}

TEST_CASE("best: the free seats survive a checkpoint", "[domain][seating]") {
  theatre g{{"oo", "oo", "oo"}};
  CHECK(g.result(g.best(2)) == ids{"A1-1", "A1-2"});
  auto before = g.the_event().head().seats.free;
  reload(the_event, g.the_event());
  reload(entity_ref::of_seat_block(g.number, {1}), g.block(1));
  CHECK((g.the_event().head().seats.free == before));
  CHECK(g.result(g.best(2)) == ids{"A2-1", "A2-2"});
  CHECK(g.result(g.best(2)) == ids{"A3-1", "A3-2"});
}

TEST_CASE("best: it follows the event file's order and its changes", "[domain][seating]") {
  theatre g{{"ooo"}};
  CHECK(g.result(g.best(4)) == ids{"NOT_ENOUGH_SEATS"});
  auto& row = g.file.sections[0].blocks[0].rows[0].seats;
  row.insert(row.begin() + 1, seat_definition{"new", "1a", 0});
  row[1].aisle_after = true;
  g.file.sections.push_back({"t", "T", {drawn_block("B", {"ooo"})}});
  g.define(g.file);
  CHECK(g.result(g.best(3)) == ids{"B1-1", "B1-2", "B1-3"});
  CHECK(g.result(g.pick(1)) == ids{"A1-2"});
  CHECK(g.result(g.best(2)) == ids{"A1-1", "new"});
}

TEST_CASE("best: stopped blocks are passed over", "[domain][seating]") {
  theatre g{{"oo"}};
  g.file.sections.push_back({"t", "T", {drawn_block("B", {"oo"})}});
  g.define(g.file);
  note_mismatches doubt;
  doubt.found.stopped = {block_number{1}};
  g.run(the_event, doubt);
  CHECK(g.result(g.best(2)) == ids{"B1-1", "B1-2"});
  CHECK(g.result(g.best(2)) == ids{"SALE_STOPPED"});
  g.run(the_event, note_mismatches{});
  CHECK(g.result(g.best(2)) == ids{"A1-1", "A1-2"});
}

TEST_CASE("off sale: nobody gets house seats until they are released", "[domain][seating]") {
  theatre g{{"HH", "o"}};
  CHECK(g.last_change() == "+A1-1 A1-2");
  CHECK(g.block(1).counts() == stock_counts{1, 0, 0, 2});
  CHECK(g.result(g.pick(0)) == ids{"SEAT_NOT_AVAILABLE"});
  CHECK(g.result(g.best(2)) == ids{"NOT_ENOUGH_SEATS"});
  CHECK(g.change(true, {"A2-1"}));
  CHECK(g.phase() == event_phase::sold_out);
  CHECK(g.change(false, {}, "house"));
  CHECK(g.last_change() == "-A1-1 A1-2");
  CHECK_FALSE(g.change(false, {"A1-1"}));
  CHECK(g.phase() == event_phase::open);
  CHECK(g.result(g.best(2)) == ids{"A1-1", "A1-2"});
}

TEST_CASE("off sale: a buyer keeps a withheld seat, which is blocked when it comes back", "[domain][seating]") {
  theatre g{{"oo"}};
  CHECK(g.result(g.pick(0)) == ids{"A1-1"});
  CHECK(g.change(true, {"A1-1"}));
  CHECK(g.block(1).counts() == stock_counts{1, 1, 0, 0});
  g.expire_holds();
  CHECK(g.block(1).counts() == stock_counts{1, 0, 0, 1});
}

TEST_CASE("off sale: seats withheld in the same entry are not chosen", "[domain][seating]") {
  theatre g{{"oo", "oo"}};
  CHECK(g.result(g.best(3)) == ids{"NO_ADJACENT_SEATS"});
  auto answers = g.run_entry({g.best(2), {the_event, set_off_sale{true, {"A1-1"}, {}, "root"}}});
  CHECK(g.outcome(answers[0]) == ids{"A2-1", "A2-2"});
}

TEST_CASE("off sale: a later file changes only the seats whose listing it changes", "[domain][seating]") {
  theatre g{{"HHooH"}};
  g.change(false, {"A1-1"});
  g.change(true, {"A1-3"});
  g.file.name = "Renamed";
  g.seat(3).off_sale = 1;
  g.seat(4).off_sale = 0;
  g.define(g.file);
  std::string blocked;
  for (const auto& seat : g.block(1).state().seats)
    blocked += seat.status == seat_status::blocked ? 'H' : 'o';
  CHECK(blocked == "oHHHo");
  CHECK(g.last_change() == "-A1-5");
}

TEST_CASE("off sale: a forced file may renumber a held seat", "[domain][seating]") {
  theatre g{{"HHo", "oo"}};
  g.change(false, {"A1-1"});
  CHECK(g.result(g.pick(0)) == ids{"A1-1"});
  g.seat(0).number = "0";
  g.get<event_reply>(the_event, define_event{g.file, 42, "root", {}, true});
  REQUIRE(g.the_event().head().placement.placed->blocks[0].seats[0].kept);
  CHECK(g.result(g.best(2)) == ids{"A2-1", "A2-2"});
  CHECK(g.change(false, {}, "house"));
  CHECK(g.last_change() == "-A1-2");
  g.expire_holds();
  g.define(g.file);
  CHECK(g.last_change() == "+A1-1");
}

TEST_CASE("off sale: an unknown seat or group changes nothing", "[domain][seating]") {
  theatre g{{"Ho"}};
  CHECK(g.refused(the_event, set_off_sale{false, {"A1-1", "Z"}, {}, "root"}) == errc::seat_unknown);
  CHECK(g.refused(the_event, set_off_sale{false, {"A1-1"}, "press", "root"}) == errc::bad_value);
  CHECK(g.block(1).counts().blocked == 1);
}

TEST_CASE("off sale: an area of capacity 0 is sold out until the file gives it places", "[domain][seating]") {
  theatre g{{"H"}};
  g.file.areas.push_back({"floor", "Floor", 0, 0});
  g.define(g.file);
  CHECK(g.phase() == event_phase::sold_out);
  g.file.areas[0].capacity = 5;
  g.define(g.file);
  CHECK(g.phase() == event_phase::open);
  CHECK(g.result(g.wish({g.places(2, 5)}, std::nullopt)).empty());
  CHECK(g.the_area(2).counts().held == 5);
}

} // namespace event_seating_test
