// Refunds and payment notes in the feed: their types and fields, and the notices that buyers get.
#include "base/core/text/text_id.hpp"
#include "domain/model/definition/placement.hpp"
#include "domain/model/payment/refund_messages.hpp"
#include "formats/event_file/event_file.hpp"
#include "platform/views/json/fact_view.hpp"
#include "platform/views/json/viewer_redaction.hpp"
#include "services/delivery/notices/notice.hpp"

#include <catch2/catch.hpp>

namespace refund_feed_test {

using namespace sluice;
using Catch::Contains;
using domain::refund_source;
using domain::refund_state;
using domain::reservation_state;

namespace {

using texts = std::vector<std::string>;

constexpr reservation_id booked{{1, 2, 3}};

domain::placed_event event_with_notices(const std::string& languages) {
  auto file = json::parse_json(
      R"({"id":"show","name":"Show","timeZone":"UTC","identity":"trusted","startsAt":"2031-05-01T20:00","currency":"EUR",
      "categories":[{"id":"seat","name":"Seat","price":5000}],"sections":[{"id":"s","name":"S","blocks":[
      {"id":"A","name":"Stalls","category":"seat","rows":1,"seatsPerRow":4}]}],"notices":")" +
      languages + "\"}");
  REQUIRE(file);
  std::vector<json::document_error> errors;
  auto definition = event_file::read_event_file(*file, errors);
  REQUIRE(errors.empty());
  auto placed = domain::place({1}, nullptr, {}, definition, nullptr, false);
  REQUIRE(placed);
  return *placed;
}

/// Of seat 2, as its first record.
domain::refund_moved new_refund(refund_source source, bool cancels) {
  domain::refund_moved moved{booked, "ann", "EUR", {}, true};
  moved.refund.number = 1;
  moved.refund.amount = 1'950;
  moved.refund.parts = {{{1}, false, {{1, 0, 5'000}}}};
  moved.refund.source = source;
  moved.refund.reason = "internal note";
  moved.cancels = cancels;
  return moved;
}

domain::refund_moved then(domain::refund_moved moved, refund_state state) {
  moved.before = std::exchange(moved.refund.state, state);
  moved.is_new = false;
  return moved;
}

domain::reservation_moved reservation_in(reservation_state state, const std::string& reason = {}) {
  return {booked, {}, "ann", state, 1, 20'000, reason, "EUR"};
}

domain::reservation_moved ended_by(const domain::refund_moved& cause, reservation_state state) {
  auto moved = reservation_in(state);
  moved.refund = cause.refund;
  return moved;
}

texts subjects_of(const std::vector<domain::fact>& facts) {
  auto event = event_with_notices("en");
  texts all;
  for (const auto& f : facts)
    if (auto told = delivery::notice_of(f, event))
      all.push_back(told->subject);
  return all;
}

std::string text_of(const domain::fact& f, const std::string& languages = "en") {
  auto told = delivery::notice_of(f, event_with_notices(languages));
  REQUIRE(told);
  CHECK(told->user == "ann");
  return told->text;
}

std::string data_of(const domain::fact& f) {
  std::string text;
  json::json_writer w{text};
  views::write_fact_data(w.begin_object(), f, nullptr);
  w.end_object();
  return text;
}

} // namespace

TEST_CASE("notices: a partial refund is told once, with its seats and amount but not its reason", "[views]") {
  auto made = new_refund(refund_source::admin, false);
  CHECK(subjects_of({made, then(made, refund_state::pending), then(made, refund_state::succeeded)}) ==
        texts{"Part of your booking is refunded: Show"});
  CHECK_THAT(text_of(made),
             Contains("Cancelled tickets: Stalls, row 1, seat 2\nRefund: €19.50\n") && !Contains("internal note"));
  CHECK_THAT(text_of(made, "ko"), Contains("취소된 좌석: Stalls, 1열 2번\n환불 금액: €19.50\n"));
  made.refund.parts.clear();
  CHECK(subjects_of({made}) == texts{"You are getting a refund: Show"});
}

TEST_CASE("notices: a whole refund is told once, with what was refunded", "[views]") {
  auto made = new_refund(refund_source::admin, true);
  auto paid = then(made, refund_state::succeeded);
  auto refunded = ended_by(paid, reservation_state::refunded);
  CHECK(subjects_of({made, ended_by(made, reservation_state::refund_pending), paid, refunded}) ==
        texts{"Your booking is refunded: Show"});
  CHECK_THAT(text_of(refunded), Contains("Amount: €19.50"));
  CHECK_THAT(text_of(reservation_in(reservation_state::refunded)), Contains("Amount: €200.00")); // feature level 4
  paid.refund.amount = 0;
  CHECK(subjects_of({ended_by(paid, reservation_state::cancelled)}) == texts{"Your booking is cancelled: Show"});
}

TEST_CASE("notices: a cancelled event is told once, and so is a refund that fails later", "[views]") {
  auto made = new_refund(refund_source::event, true);
  auto paid = then(made, refund_state::succeeded);
  auto failed = then(paid, refund_state::failed);
  CHECK(subjects_of({made, ended_by(made, reservation_state::refund_pending), paid,
                     ended_by(paid, reservation_state::refunded), failed, then(failed, refund_state::failed),
                     ended_by(failed, reservation_state::refund_failed)}) ==
        texts{"The event is cancelled: Show", "Your refund did not go through: Show"});
  auto retry = made;
  retry.is_new = false;
  retry.refund.parts.clear();
  CHECK(subjects_of({retry, then(retry, refund_state::succeeded), ended_by(retry, reservation_state::refunded)}) ==
        texts{"You are getting a refund: Show"});
  made.refund.state = refund_state::failed; // disputed
  CHECK_THAT(text_of(made), Contains("the event is cancelled") && !Contains("19.50"));
}

TEST_CASE("notices: a failed payment says how it ended", "[views]") {
  CHECK(subjects_of({reservation_in(reservation_state::failed, "PAYMENT_TIMED_OUT"),
                     reservation_in(reservation_state::failed, "PAYMENT_ABANDONED"),
                     reservation_in(reservation_state::failed, "EVENT_CANCELLED"),
                     reservation_in(reservation_state::failed, "PAYMENT_DECLINED")}) ==
        texts{"Your time to pay has run out: Show", "Your payment was cancelled: Show", "The event is cancelled: Show",
              "Your payment did not go through: Show"});
}

TEST_CASE("feed: a restored booking is marked, has no user, and sends no notice", "[views]") {
  auto restored = reservation_in(reservation_state::confirmed);
  restored.restored = true;
  auto refund = new_refund(refund_source::event, true);
  restored.user = refund.user = domain::restored_owner(booked);
  CHECK(subjects_of({restored, refund}).empty());
  CHECK_THAT(data_of(restored), Contains(R"("userId":"")") && Contains(R"("restored":true)"));
}

TEST_CASE("feed: a reservation from before feature level 5 keeps exactly its fields", "[views]") {
  CHECK(data_of(reservation_in(reservation_state::confirmed)) ==
        R"({"reservationId":")" + to_text(booked) + R"(","holdId":")" + to_text(hold_id{}) +
            R"(","userId":"ann","state":"CONFIRMED","count":1,"amount":20000,"currency":"EUR"})");
}

TEST_CASE("feed: filters know the type of every refund and payment note", "[views]") {
  texts types{views::type_of(reservation_in(reservation_state::refund_failed))};
  for (auto state : {refund_state::pending, refund_state::succeeded, refund_state::failed, refund_state::uncertain,
                     refund_state::resolved})
    types.push_back(views::type_of(then(new_refund(refund_source::admin, false), state)));
  for (const auto* what : {"redirected", "rejected", "disputed", "dispute_won", "dispute_lost", "assigned"})
    types.push_back(views::type_of(domain::payment_noted{booked, "ann", what, {}}));
  CHECK(views::complaint_about_types(types).empty());
  CHECK(types.at(1) == "refund.pending");
  CHECK(types.back() == "reservation.assigned");
  CHECK(views::step_word(domain::charge_step::check) == "check");
}

TEST_CASE("viewer redaction: a refund's entry names no reservation and no reason", "[views]") {
  CHECK(views::redacted_audit(
            R"({"records":[{"what":"refund","detail":"€19.50","reservationId":"a","reason":"Ann is ill"}]})") ==
        R"x({"records":[{"what":"refund","detail":"€19.50","reservationId":"(hidden)","reason":"(hidden)"}]})x");
}

} // namespace refund_feed_test
