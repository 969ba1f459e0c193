#include "services/support/history.hpp"

#include "base/core/slot.hpp"
#include "domain/model/payment/refund_messages.hpp"
#include "services/support/customer_view.hpp"

#include <catch2/catch.hpp>

namespace customer_history_test {

using namespace sluice;
using namespace sluice::domain;
using log_entries = std::vector<std::vector<fact>>;

namespace {

hold_id hold_of(std::uint32_t entry, std::uint8_t salt = 0) {
  return make_routed_id<hold_id>(slot_of({1}), {1}, {salt}, {entry});
}

stock_moved stock(const hold_id& hold, stock_move move, std::uint32_t block = 1) {
  return {{block}, hold, move, {0}};
}

reservation_moved moved(const hold_id& hold, const std::string& user, reservation_state state,
                        std::string reason = {}) {
  return {{hold.bytes}, hold, user, state, 1, 100, std::move(reason), "EUR", {{{1}, false, {{0, 0, 100}}}}};
}

support::customer_history history_of(const std::string& user, const log_entries& log) {
  support::customer_history history{user};
  for (const auto& entry : log)
    for (const auto& f : entry)
      history.survey(f);
  for (log_index i = 0; i < log.size(); ++i)
    for (const auto& f : log[i])
      history.take(i + 1, wall_time_from_ms(static_cast<std::int64_t>(i)), f);
  return history;
}

std::string codes_of(const std::string& user, const log_entries& log) {
  auto history = history_of(user, log);
  std::string codes;
  for (const auto& entry : history.entries())
    codes += (codes.empty() ? "" : " ") + entry.code;
  return codes;
}

} // namespace

TEST_CASE("history: says how a place in the queue was lost", "[support]") {
  log_entries log{{user_joined{{1}, "ann"}, user_joined{{2}, "bob"}, user_joined{{3}, "cy"}, user_joined{{4}, "di"}},
                  {users_admitted{{{2}, {3}}}, presence_changed{{{1}}, {}}, turn_claimed{{3}}},
                  {ticket_ended{{1}, ticket_state::expired}, ticket_ended{{2}, ticket_state::expired},
                   ticket_ended{{3}, ticket_state::expired}},
                  {event_changed{"close", 0, 0, {}}}};
  CHECK(codes_of("ann", log) == "queue.joined queue.away queue.expired");
  CHECK(codes_of("bob", log) == "queue.joined queue.admitted queue.turn_missed");
  CHECK(codes_of("cy", log) == "queue.joined queue.admitted queue.claimed queue.visit_expired");
  CHECK(codes_of("di", log) == "queue.joined event.closed");
  CHECK_FALSE(history_of("eve", log).is_known());
}

TEST_CASE("history: a booking's claims are part of its contact details", "[support]") {
  reservation_id booking{hold_of(1).bytes};
  auto history = history_of("ann", {{contact_noted{"ann", booking, "ann@example.org"},
                                     contact_noted{"ann", booking, "ann@example.org", {}, {{"name", "Ann"}}}},
                                    {contact_noted{"ann", booking, "ann@example.org", {}, {{"name", "Anne"}}}}});
  CHECK(history.entries().size() == 2);
  CHECK_THAT(support::history_json(history, "term", nullptr),
             Catch::Contains(R"("name":"Ann","claims":{"name":"Ann"})"));
}

TEST_CASE("history: tells of the end of a phase, and of new times", "[support]") {
  log_entries log{{user_joined{{1}, "ann"}},
                  {event_changed{"phase", 0, 0, {}}, ticket_ended{{1}, ticket_state::expired}},
                  {areas_moved{"ann", {}, {{{1}}}}}};
  CHECK(codes_of("ann", log) == "queue.joined queue.phase_ended event.moved");
}

TEST_CASE("history: follows a queue entry through a raffle", "[support]") {
  log_entries log{{user_joined{{1}, "ann"}, user_joined{{2}, "bob"}, user_joined{{3}, "cy"}},
                  {ticket_ended{{3}, ticket_state::left}, places_drawn{{}, {}, {}, {3}, {{2}, {1}}}},
                  {users_admitted{{{4}}}}};
  CHECK(codes_of("bob", log) == "queue.joined queue.drawn queue.admitted");
  CHECK(history_of("ann", log).entries().back().queue_entry == ticket_number{5});
}

TEST_CASE("history: has the customer's own holds and no others", "[support]") {
  using enum stock_move;
  SECTION("one entry for a hold in two blocks, and none for a refused one") {
    log_entries log{{user_joined{{1}, "ann"}},
                    {stock(hold_of(1, 1), held), stock(hold_of(1, 1), released)},
                    {stock(hold_of(1), held), stock(hold_of(2), held), stock(hold_of(1), held, 2)},
                    {stock(hold_of(1), lapsed), stock(hold_of(1), lapsed, 2)}};
    CHECK(codes_of("ann", log) == "queue.joined hold.made hold.lapsed");
    CHECK(history_of("ann", log).entries().back().parts.size() == 2);
  }
  SECTION("an exchange is one entry") {
    std::vector<priced_part> parts{{{1}, false, {{0}}}};
    log_entries log{{user_joined{{1}, "ann"}},
                    {stock(hold_of(1), held)},
                    {stock(hold_of(1, 1), held), items_held{hold_of(1, 1), "ann", hold_purpose::exchange},
                     items_exchanged{std::nullopt, hold_of(1), "ann", parts, parts, parts}, stock(hold_of(1), released),
                     stock(hold_of(1, 1), released), stock(hold_of(1), held)},
                    {stock(hold_of(1), lapsed)}};
    CHECK(codes_of("ann", log) == "queue.joined hold.made hold.exchanged hold.lapsed");
  }
  SECTION("the members of a party share a queue entry") {
    log_entries log{{user_joined{{1}, "ann", {"bob"}}},
                    {stock(hold_of(1), held)},
                    {moved(hold_of(1), "bob", reservation_state::confirmed)}};
    CHECK(codes_of("ann", log) == "queue.joined");
    CHECK(codes_of("bob", log) == "queue.joined hold.made reservation.confirmed");
  }
  SECTION("a restored booking names a queue entry that was given out again") {
    auto lost = hold_of(1);
    log_entries log{{user_joined{{1}, "ann"}},
                    {stock(lost, held), stock(lost, confirmed),
                     moved(lost, restored_owner({lost.bytes}), reservation_state::confirmed)},
                    {payment_noted{{lost.bytes}, "bob", "assigned", {}}}};
    CHECK(codes_of("ann", log) == "queue.joined");
    CHECK(codes_of("bob", log) == "reservation.assigned");
    REQUIRE(history_of("bob", log).bookings().size() == 1);
    log.push_back({payment_noted{{lost.bytes}, "cy", "assigned", {}}});
    CHECK(history_of("bob", log).bookings().empty());
  }
}

TEST_CASE("history: tells an inquiry's end, an appeal and a refund that the bank has settled", "[support]") {
  auto hold = hold_of(77, 1);
  log_entries log{{moved(hold, "ann", reservation_state::confirmed)}};
  for (const char* what : {"dispute_inquiry", "dispute_won", "disputed", "dispute_lost", "disputed", "dispute_lost"})
    log.push_back({payment_noted{{hold.bytes}, "ann", what, {}}});
  refund_moved refund{{hold.bytes}, "ann", "EUR", {}, false, refund_state::failed};
  refund.refund.number = 1;
  refund.refund.amount = 60;
  refund.refund.state = refund_state::resolved;
  refund.refund.failure = "DISPUTE_LOST";
  log.push_back({refund});
  CHECK(codes_of("ann", log) ==
        "reservation.confirmed payment.dispute_inquiry payment.inquiry_closed payment.disputed payment.dispute_lost "
        "payment.dispute_reopened payment.dispute_lost refund.charged_back");
  refund.refund.state = domain::refund_state::succeeded;
  refund.refund.is_forwarded = true;
  log.back() = {refund};
  CHECK(codes_of("ann", log).ends_with(" refund.forwarded"));
}

TEST_CASE("history: payments and refunds are told once, at every feature level", "[support]") {
  using enum reservation_state;
  auto first = hold_of(77, 1); // an older id, which names no queue entry
  auto second = hold_of(78, 2);
  log_entries log{{stock(first, stock_move::held)},
                  {moved(first, "ann", paying)},
                  {moved(first, "ann", failed, "INSUFFICIENT_FUNDS")},
                  {moved(second, "ann", paying)},
                  {moved(second, "ann", confirmed)}};
  const std::string booked = "hold.made payment.started payment.failed payment.started reservation.confirmed ";
  CHECK(history_of("ann", log).entries()[2].reason == "INSUFFICIENT_FUNDS");
  SECTION("without refund records") {
    log.push_back({moved(second, "ann", refund_pending), moved(second, "ann", refunded)});
    CHECK(codes_of("ann", log) == booked + "reservation.cancelled refund.pending refund.succeeded");
  }
  SECTION("with them") {
    refund_moved refund{{second.bytes}, "ann", "EUR", {}, true, std::nullopt, true};
    refund.refund.number = 1;
    refund.refund.amount = 60;
    refund.refund.parts = moved(second, "ann", confirmed).parts;
    log.push_back({refund, moved(second, "ann", refund_pending)});
    refund.is_new = false;
    refund.before = refund_state::pending;
    log.push_back({refund}); // the provider has named it
    refund.refund.state = refund_state::succeeded;
    log.push_back({refund, moved(second, "ann", refunded)});
    CHECK(codes_of("ann", log) ==
          booked + "reservation.returned refund.pending reservation.cancelled refund.succeeded");
    auto json = json::parse_json(support::history_json(history_of("ann", log), "gone", nullptr));
    REQUIRE(json);
    CHECK(json->find("deleted")->boolean);
    CHECK(json->find("reservations")->items.at(0).find("refundableAmount")->integer == 0);
    CHECK(json->find("reservations")->items.at(1).find("refundableAmount")->integer == 40);
  }
}

TEST_CASE("history: a record that is newer than the first pass is included", "[support]") {
  support::customer_history history{"ann"};
  history.take(1, {}, moved(hold_of(1), "ann", reservation_state::confirmed));
  CHECK(history.bookings().size() == 1);
}

TEST_CASE("history: is bounded", "[support]") {
  log_entries log(support::customer_history::entries_max + 1, {tickets_requested{{}, "ann", {}, {}}});
  auto history = history_of("ann", log);
  CHECK(history.is_truncated());
  CHECK(history.entries().size() == support::customer_history::entries_max);
}

} // namespace customer_history_test
