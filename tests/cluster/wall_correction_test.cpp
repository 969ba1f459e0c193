// A wrong wall time has reached the log, and the clock is corrected.
#include "cluster/pair_of_partitions.hpp"

namespace wall_correction_test {

using namespace sluice;
using namespace sluice::partition;
using namespace sluice::partition::test;

namespace {

constexpr wall_time start{1'800'000'000s};

event_phase shown_by(const replica& r) {
  event_phase last{};
  for (const auto& p : r.publications)
    if (const auto* board = std::get_if<board_update>(&actors::unbox(p.body)))
      last = board->phase;
  return last;
}

/// A sale that is open for an hour on either side of the start.
void open_sale(replica& r, std::uint32_t level) {
  r.level = level;
  auto d = two_blocks();
  d.sale_opens_at = start - 1h;
  d.sale_closes_at = start + 1h;
  r.get<event_reply>(the_event, define_event{d, 42, "test"});
}

void close_by_wrong_clock(replica& r) {
  r.clock_error = 8h;
  REQUIRE(r.get<refusal>(the_event, join{"early"}).why == errc::event_closed);
  REQUIRE(shown_by(r) == event_phase::closed);
}

} // namespace

TEST_CASE("wall time: an idle sale follows its clock away and back", "[cluster][partition][clock]") {
  replica r;
  open_sale(r, 5);
  auto [error, phase] = GENERATE(std::pair{8h, event_phase::closed}, std::pair{-8h, event_phase::scheduled});
  r.clock_error = error;
  r.pass(2s);
  REQUIRE(shown_by(r) == phase);
  r.clock_error = {};
  r.pass(2s);
  CHECK(shown_by(r) == event_phase::open);
  CHECK(r.get<ticket_reply>(the_event, join{"ann"}).passed_at_once);
  auto entries = r.core().applied();
  r.pass(5s);
  CHECK(r.core().applied() == entries);
  r.take_checkpoint();
  for (bool from_checkpoint : {true, false}) { // the fixture compares hashes and feed records
    replica later{{}, r.stored(), from_checkpoint};
    CHECK(later.get<ticket_reply>(the_event, join{"bob"}).ticket.value == 2);
  }
}

TEST_CASE("wall time: it does not fall for skew, nor by an unconfirmed clock", "[cluster][partition][clock]") {
  replica r;
  open_sale(r, 5);
  auto before = r.core().status().time.wall;
  r.is_clock_confirmed = GENERATE(true, false);
  r.clock_error = r.is_clock_confirmed ? -9s : -8h;
  r.get<ticket_reply>(the_event, join{"ann"});
  r.pass(2s);
  CHECK(r.core().status().time.wall == before);
}

TEST_CASE("wall time: a future time stored at level 4 falls when level 5 begins", "[cluster][partition][clock]") {
  replica old;
  open_sale(old, 4);
  close_by_wrong_clock(old);
  old.take_checkpoint();
  replica r{{}, old.stored(), GENERATE(true, false)};
  r.level = 4;
  CHECK(r.get<refusal>(the_event, join{"ann"}).why == errc::event_closed);
  r.pass(20min); // every entity is passivated
  r.level = 5;
  r.pass(2s);
  CHECK(shown_by(r) == event_phase::open);
}

// Found by simulation: the idle leader slept through both changes.
TEST_CASE("wall time: it falls if level 5 begins before the clock is corrected", "[cluster][partition][clock]") {
  replica r;
  open_sale(r, GENERATE(3U, 4U));
  close_by_wrong_clock(r);
  r.pass(20min);
  r.level = 5;
  r.clock_error = {};
  r.pass(2s);
  CHECK(shown_by(r) == event_phase::open);
}

TEST_CASE("wall time: a fall lapses no hold and prolongs none", "[cluster][partition][clock]") {
  replica r;
  r.level = 5;
  r.clock_error = 8h;
  open_house(r, {"alice", "bob"});
  r.get<hold_reply>(session_of("alice"), hold_of(1, 1, {1}));
  r.clock_error = {};
  r.pass(59s);
  CHECK(r.get<refusal>(session_of("bob"), hold_of(2, 2, {1})).why == errc::seat_not_available);
  r.pass(2s);
  CHECK(r.get<hold_reply>(session_of("bob"), hold_of(2, 3, {1})).expires < start + 5min);
}

TEST_CASE("wall time: a slot loses the future time that it brought along", "[cluster][partition][clock]") {
  pair_of_partitions p;
  auto level = GENERATE(4u, 5u);
  p.b().level = level;
  open_sale(p.a(), level);
  close_by_wrong_clock(p.a());
  p.move(p.a(), 2);
  if (level == 4)
    REQUIRE(p.b().get<refusal>(the_event, join{"ann"}).why == errc::event_closed);
  p.b().level = 5;
  p.b().pass(2s);
  CHECK(shown_by(p.b()) == event_phase::open);
  CHECK(p.b().get<ticket_reply>(the_event, join{"ann"}).passed_at_once);
}

TEST_CASE("wall time: it falls in a partition whose events are gone", "[cluster][partition][clock]") {
  replica r;
  open_sale(r, 5);
  r.clock_error = 8h;
  r.get<done>(the_event, control_event{event_action::remove, {}, true, "test"});
  r.clock_error = {};
  r.pass(2s);
  CHECK(r.core().status().time.wall < start + 1min);
}

// Found by simulation: the sale stayed scheduled, because the leader never saw its clock step forward again.
TEST_CASE("wall time: a clock that is behind for a few entries does not postpone a sale",
          "[cluster][partition][clock]") {
  replica r;
  open_sale(r, 5);
  r.clock_error = -8h;
  REQUIRE(r.get<refusal>(the_event, join{"early"}).why == errc::event_not_open);
  r.pass(50ms);
  r.clock_error = {};
  if (GENERATE(false, true)) // an entry with the right time, for another entity
    r.get<refusal>(session_of("ann"), hold_of(1, 1, {1}));
  r.pass(2s);
  CHECK(shown_by(r) == event_phase::open);
}

} // namespace wall_correction_test
