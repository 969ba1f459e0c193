// What a session has answered stays true: a refused key stays refused, and a granted hold exists.
#include "support/listed_sale.hpp"

namespace final_answer_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

/// Bob holds the lab's only place.
struct contested_sale : listed_sale {
  const entity_ref ann = session_of("ann");
  hold_reply bobs;

  contested_sale() {
    now.level = final_answers_level;
    area_at(lab).waiting_list = false;
    apply();
    enter("ann");
    enter("bob");
    bobs = holds("bob", {one(lab)});
  }

  pay_hold free_payment(const hold_id& hold) {
    auto id = fresh_id<reservation_id>();
    return {
        {"key-" + std::to_string(ids_made), {ids_made, 2}}, visits.at("ann").id, hold, id, payment_method::free, {}};
  }

  /// The command is refused, and again after `change` has removed the reason.
  void stays_refused(const entity_ref& to, const any_message& command, errc why, const std::function<void()>& change) {
    auto first = get<refusal>(to, command);
    CHECK(first.why == why);
    change();
    auto records = facts.size();
    CHECK(get<refusal>(to, command) == first);
    CHECK(facts.size() == records);
  }
};

} // namespace

TEST_CASE_METHOD(contested_sale, "final answers: a refused command stays refused", "[domain][idempotency]") {
  auto bob_releases = [this] { release("bob", bobs.hold); };
  SECTION("a hold") {
    stays_refused(ann, wish("ann", {one(lab)}), errc::seat_not_available, bob_releases);
    holds("ann", {one(lab)});
  }
  SECTION("an exchange") {
    auto booking = book("ann", holds("ann", {one(art)}));
    stays_refused(ann, swap(booking, {one(art)}, {one(lab)}), errc::seat_not_available, bob_releases);
  }
  SECTION("a refund of an item that an exchange adds later") {
    auto booking = book("ann", holds("ann", {one(art)}));
    stays_refused(ann, refund_reservation{booking, "back", {one(lab)}}, errc::bad_value, [&] {
      bob_releases();
      get<reservation_reply>(ann, swap(booking, {one(art)}, {one(lab)}));
    });
  }
  SECTION("a booking at the box office") {
    book_at_box_office booking{fresh_id<reservation_id>(), fresh_id<hold_id>(), {one(lab)}};
    stays_refused(session_of("guest"), booking, errc::seat_not_available, bob_releases);
    booking.sale.reason = "corrected";
    get<reservation_reply>(session_of("guest"), booking);
  }
  SECTION("while a payment runs") {
    auto held = holds("ann", {seats(1, {0})});
    auto booking = begin_payment("ann", held);
    auto is_declined = [this] { settle("ann", charge_step::authorise, charge_outcome::refused); };
    auto is_paid = [this] {
      settle("ann", charge_step::authorise, charge_outcome::done);
      settle("ann", charge_step::capture, charge_outcome::done);
    };
    SECTION("another payment") {
      auto payment = free_payment(held.hold);
      payment.method = payment_method::card;
      stays_refused(ann, payment, errc::payment_running, is_declined);
    }
    SECTION("an extension") {
      stays_refused(ann, extend_hold{visits.at("ann").id, held.hold, "more"}, errc::payment_running, is_declined);
    }
    SECTION("a refund") {
      stays_refused(ann, refund_reservation{booking, "back"}, errc::not_refundable, is_paid);
    }
    SECTION("the tickets' mail") {
      stays_refused(ann, send_tickets{booking, std::nullopt, "again"}, errc::action_not_allowed, is_paid);
    }
  }
  SECTION("a payment that the blocks refuse") {
    file.payment = "external";
    file.checkout_url = "https://shop.example/checkout";
    auto payment = free_payment(holds("ann", {seats(1, {0})}).hold);
    payment.method = payment_method::card;
    apply();
    stays_refused(ann, payment, errc::method_not_accepted, [this] {
      file.payment.clear();
      file.checkout_url.clear();
      apply();
    });
  }
  SECTION("a return that the event refuses") {
    auto booking = book("ann", holds("ann", {one(art)}));
    auto starts_at = std::exchange(file.starts_at, now.wall - 1h);
    apply();
    stays_refused(ann, giving_back(booking, {one(art)}), errc::cancellation_closed, [&] {
      file.starts_at = starts_at;
      apply();
    });
  }
}

TEST_CASE_METHOD(contested_sale, "final answers: a hold's change can be repeated during its payment",
                 "[domain][idempotency]") {
  auto hold = holds("ann", {seats(1, {0})}).hold;
  auto exchange = swap_held("ann", hold, {seats(1, {0})}, {seats(1, {1})});
  extend_hold extension{visits.at("ann").id, hold, "more"};
  get<hold_reply>(ann, exchange);
  auto changed = get<hold_reply>(ann, extension);
  auto repeat = [&] {
    for (const auto& again : {get<hold_reply>(ann, exchange), get<hold_reply>(ann, extension)}) {
      CHECK(again.parts == changed.parts);
      CHECK(again.expires == changed.expires);
    }
  };
  begin_payment("ann", changed);
  repeat();
  settle("ann", charge_step::authorise, charge_outcome::refused);
  repeat();
}

TEST_CASE_METHOD(contested_sale, "final answers: a refused scan admits nobody later", "[domain][idempotency]") {
  auto booking = book("ann", holds("ann", {one(art)}));
  auto scan = [&](const char* id) { return get<scan_reply>(ann, check_in_ticket{booking, {{art}}, id, "north"}).why; };
  CHECK(scan("first") == errc::ok);
  CHECK(scan("second") == errc::already_checked_in);
  get<scan_reply>(ann, undo_check_in{booking, {{art}}, "first", "north"});
  CHECK(scan("second") == errc::scan_undone);
  CHECK(scan("third") == errc::ok);
}

TEST_CASE_METHOD(contested_sale, "final answers: a refused key is used up for a day", "[domain][idempotency]") {
  auto first = wish("ann", {one(lab)});
  auto why = get<refusal>(ann, first);
  CHECK(std::get<refusal>(of("ann").ask(now, ask_repeat{{first.once}})) == why);
  auto other = wish("ann", {one(art)});
  other.once.key = first.once.key;
  CHECK(refused(ann, other) == errc::idempotency_key_reused);
  pass(idempotency_key_retention);
  enter("ann");
  other.admission = visits.at("ann").id;
  get<hold_reply>(ann, other);
}

TEST_CASE_METHOD(contested_sale, "final answers: an invalid request does not use its key", "[domain][idempotency]") {
  auto request = wish("ann", {});
  CHECK(refused(ann, request) == errc::bad_value);
  request.parts = {one(art)};
  ++request.once.request[0];
  get<hold_reply>(ann, request);
}

TEST_CASE_METHOD(contested_sale, "final answers: refusals lock nobody out", "[domain][idempotency]") {
  for (std::size_t i = 0; i <= std::max(key_store::size_max, refusal_memory::size_max); ++i)
    REQUIRE(is_refused("ann", {one(lab)}).why == errc::seat_not_available);
  CHECK(of("ann").state().refusals.find("key-2") == nullptr);
  holds("ann", {one(art)});
}

TEST_CASE_METHOD(contested_sale, "final answers: a refusal stores no stranger for long", "[domain][idempotency]") {
  CHECK(refused(session_of("erased"), wish("ann", {one(art)})) == errc::not_admitted);
  CHECK(of("erased").state().empty());
  refused(session_of("guest"), book_at_box_office{fresh_id<reservation_id>(), fresh_id<hold_id>(), {one(lab)}});
  CHECK_FALSE(of("guest").state().empty());
  pass(idempotency_key_retention);
  pulse_all();
  CHECK(of("guest").state().empty());
}

TEST_CASE_METHOD(contested_sale, "final answers: level 5 remembers no refusal", "[domain][idempotency]") {
  now.level = 5;
  auto request = wish("ann", {one(lab)});
  refused(ann, request);
  release("bob", bobs.hold);
  get<hold_reply>(ann, request);
}

TEST_CASE("final answers: a booking does not end the visit under a hold of the same entry", "[domain][idempotency]") {
  contested_sale g;
  g.file.keep_active_after_booking = false;
  g.file.credits_per_user = 18; // a routed hold takes longer than the booking
  g.area_at(contested_sale::art).credits = 3;
  g.apply();
  g.leave("ann");
  g.enter("ann");
  auto payment = g.free_payment(g.holds("ann", {contested_sale::one(contested_sale::floor)}).hold);
  auto state = [&g] { return g.the_event().room().book().state_of(g.visits.at("ann").ticket); };
  SECTION("the hold is granted") {
    auto replies = g.run_together(g.ann, {g.wish("ann", {contested_sale::one(contested_sale::art)}), payment});
    CHECK(state() == ticket_state::active);
    g.book("ann", std::get<hold_reply>(*replies[0]));
  }
  SECTION("the hold is refused") {
    auto replies = g.run_together(g.ann, {g.wish("ann", {contested_sale::one(contested_sale::lab)}), payment});
    CHECK(std::get<refusal>(*replies[0]).why == errc::seat_not_available);
  }
  CHECK(state() == ticket_state::completed);
}

} // namespace final_answer_test
