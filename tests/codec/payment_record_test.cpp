// Payments and an event's cancellation carry on from a checkpoint, as after a crash or a move to another partition.
#include "formats/codec/area.hpp"
#include "formats/codec/event.hpp"
#include "formats/codec/seat_block.hpp"
#include "formats/codec/session.hpp"
#include "support/paid_sale.hpp"

namespace payment_record_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;
using test::group;
using test::paid_sale;

namespace {

template <class Machine>
void reload(const entity_ref& ref, Machine& machine) {
  loaded_pieces pieces;
  for (const auto& piece : codec::save_all(machine))
    if (piece.bytes)
      pieces.emplace_back(piece.number, piece.bytes());
  machine = codec::load(ref, pieces, static_cast<const Machine*>(nullptr));
}

void restart(paid_sale& g) {
  auto before = g.of("alice").state();
  reload(g.alice, g.of("alice"));
  CHECK(g.of("alice").state() == before);
  reload(g.event_ref, g.the_event());
  reload(entity_ref::of_seat_block(group::number, {1}), g.block(1));
  reload(entity_ref::of_area(group::number, {3}), g.the_area(3));
}

} // namespace

TEST_CASE("codec: a checkout, partial refunds and a cancellation survive a restart at every step", "[codec]") {
  paid_sale g;
  restart(g);
  g.redirect();
  restart(g);
  CHECK(g.head().payments.checkouts_open == 1);
  g.hint();
  restart(g);
  g.report(charge_step::check, payment_state::authorised);
  g.report(charge_step::capture, payment_state::captured);
  const refund_reservation seat{g.first, "seat", {group::seats(1, {0})}};
  for (int twice = 0; twice < 2; ++twice) {
    g.get<reservation_reply>(g.alice, seat);
    restart(g);
  }
  g.settle("alice", charge_step::refund, charge_outcome::refused);
  g.get<done>(g.event_ref, cancel_event{"storm"});
  for (int step = 0; step < 3; ++step) {
    restart(g);
    g.wait(1s);
  }
  CHECK(g.open_charge(charge_step::refund).amount == 15'000);
  g.accept_refund();
  CHECK(g.head().cancellation->progress.visited_all);
  CHECK(g.head().payments.money_owed == 5'000);
  CHECK(g.block(1).counts().available == 10);
  CHECK(g.the_area(3).state().terms.cancelled);
  g.check_quiet();
}

} // namespace payment_record_test
