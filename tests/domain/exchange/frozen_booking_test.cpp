// Bookings that are frozen after a restore, and the ids of refunds across restores.
#include "support/listed_sale.hpp"

namespace frozen_booking_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

/// Ann has booked three seats at 50.00 each, and the place in maths.
struct frozen_sale : listed_sale {
  explicit frozen_sale(std::uint32_t level = freeze_level) {
    now.level = level;
    apply();
    id = buys("ann", {seats(1, {0, 1, 2}), one(maths)});
  }

  void freeze(bool everything) {
    mismatches found;
    found.awaits_list = everything;
    if (!everything)
      found.frozen = {id};
    get<done>(queue, note_mismatches{found});
  }

  void release() { get<done>(queue, note_mismatches{}); }

  std::string first_refund_id() { return refund_id(id, booking("ann", id).refunds.at(0)); }

  reservation_id id;
  entity_ref ann = session_of("ann");
};

} // namespace

TEST_CASE_METHOD(frozen_sale, "frozen: nothing is paid out, but an operator can repeat what was lost",
                 "[domain][restore]") {
  freeze(GENERATE(false, true));
  CHECK(refused(ann, cancel_reservation{id}) == errc::reservation_frozen);
  CHECK(refused(ann, cancel_reservation{id, true}) == errc::reservation_frozen);
  CHECK(refused(ann, giving_back(id, {seats(1, {0})})) == errc::reservation_frozen);
  CHECK(refused(ann, swap(id, {seats(1, {0})}, {seats(2, {0})})) == errc::reservation_frozen);
  CHECK(refused(ann, refund_reservation{id, "money", {}, 100}) == errc::reservation_frozen);

  get<reservation_reply>(ann, refund_reservation{id, "named", {seats(1, {0})}, 0});
  get<reservation_reply>(ann, swap(id, {seats(1, {1})}, {seats(2, {0})}, refund_source::admin));
  CHECK(refunded_amount(booking("ann", id).refunds) == 0);
  CHECK(charges.empty());

  release();
  get<reservation_reply>(ann, giving_back(id, {seats(1, {2})}));
  CHECK(charges.at(0).amount == 5'000);
}

TEST_CASE("frozen: a cancellation refunds the difference that an exchange did not", "[domain][restore]") {
  frozen_sale g{payment_split_level};
  g.freeze(true);
  auto exchanged =
      g.get<reservation_reply>(g.ann, g.swap(g.id, {g.seats(1, {1})}, {g.seats(2, {0})}, refund_source::admin));
  REQUIRE(price_of(exchanged.parts) < exchanged.amount);
  g.release();
  g.get<done>(g.queue, cancel_event{"storm"});
  g.settles();
  CHECK(refunded_amount(g.booking("ann", g.id).refunds) == exchanged.amount);
}

TEST_CASE_METHOD(frozen_sale, "frozen: other bookings are not affected", "[domain][restore]") {
  freeze(false);
  auto other = buys("bob", {seats(1, {5})});
  CHECK(get<reservation_reply>(session_of("bob"), cancel_reservation{other}).refunds.size() == 1);
}

TEST_CASE_METHOD(frozen_sale, "frozen: a failed refund is not sent again", "[domain][restore]") {
  get<reservation_reply>(ann, giving_back(id, {seats(1, {0})}));
  settle("ann", charge_step::refund, charge_outcome::refused);
  freeze(false);
  CHECK(refused(ann, resolve_refund{id, 1, true}) == errc::reservation_frozen);
  release();
  pass(1s);
  auto refunds = get<reservation_reply>(ann, resolve_refund{id, 1, true}).refunds;
  CHECK(replacement_id(id, refunds.at(0)) == refund_id(id, refunds.at(1)));
}

TEST_CASE_METHOD(frozen_sale, "frozen: cancellations of the event and of an area wait", "[domain][restore]") {
  freeze(GENERATE(false, true));
  if (GENERATE(false, true))
    get<done>(queue, cancel_event{"storm"});
  else
    get<done>(queue, cancel_area{"maths", "ill"});
  settles();
  CHECK(booking("ann", id).refunds.empty());
  release();
  settles();
  CHECK(booking("ann", id).refunds.size() == 1);
}

TEST_CASE_METHOD(frozen_sale, "frozen: a lost sale of a cancelled event is refunded after its release",
                 "[domain][restore]") {
  get<done>(queue, cancel_event{"storm"});
  settles();
  freeze(true);
  auto lost = fresh_id<reservation_id>();
  auto owner = restored_owner(lost);
  get<reservation_reply>(session_of(owner), restore_payment{lost, {}, {seats(1, {7})}, 5'000});
  settles();
  CHECK(booking(owner, lost).refunds.empty());
  release();
  settles();
  CHECK(booking(owner, lost).refunds.size() == 1);
}

TEST_CASE_METHOD(frozen_sale, "frozen: a waiting list passes over an exchange until its release", "[domain][restore]") {
  auto other = buys("bob", {one(lab)});
  auto waiting = lists("ann", {"lab", {}, 1, {}, id, {one(maths)}});
  freeze(false);
  refund("bob", other, {});
  settles();
  CHECK(state(waiting) == waiting_state::waiting);
  release();
  settles();
  CHECK(state(waiting) == waiting_state::exchanged);
}

TEST_CASE("frozen: feature level 5 freezes nothing, and its refund ids have no stamp", "[domain][restore]") {
  frozen_sale g{accounts_level};
  g.freeze(true);
  g.get<reservation_reply>(g.ann, cancel_reservation{g.id});
  CHECK(g.first_refund_id().ends_with("-1"));
}

TEST_CASE("refund ids: a restored cluster repeats only those of a cancellation that was under way",
          "[domain][restore]") {
  bool is_cancelled = GENERATE(false, true);
  auto id_after = [is_cancelled](milliseconds downtime) {
    frozen_sale g;
    if (is_cancelled)
      g.get<done>(g.queue, cancel_event{"storm"});
    g.pass(downtime);
    g.settles();
    g.get<reservation_reply>(g.ann, cancel_reservation{g.id});
    return g.first_refund_id();
  };
  CHECK((id_after(0s) == id_after(1h)) == is_cancelled);
}

} // namespace frozen_booking_test
