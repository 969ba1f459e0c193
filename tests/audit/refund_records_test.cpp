// What the reports make of refunds: totals, recounts, the archive's indexes, lists and audit entries.
#include "base/core/text/text_id.hpp"
#include "base/storage/rocks_store.hpp"
#include "domain/model/definition/placement.hpp"
#include "formats/codec/fact.hpp"
#include "formats/event_file/event_file.hpp"
#include "services/audit/archive/sale_history.hpp"
#include "services/audit/verify/payment_entry.hpp"
#include "services/audit/verify/verify.hpp"
#include "sluice/feed.pb.h"
#include "support/temp_folder.hpp"

#include <catch2/catch.hpp>

namespace refund_records_test {

using namespace sluice;
using Catch::Contains;
using domain::refund_state;
using domain::reservation_state;

namespace {

using texts = std::vector<std::string>;

std::vector<domain::priced_part> seats(std::initializer_list<seat_index> all) {
  domain::priced_part part{{1}, false, {}};
  for (auto seat : all)
    part.seats.push_back({seat, 0, 5'000});
  return {part};
}

domain::reservation_moved confirmed(std::uint8_t n, std::initializer_list<seat_index> all) {
  auto count = static_cast<std::uint32_t>(all.size());
  return {{{n}}, {{n}}, "ann", reservation_state::confirmed, count, 5'000 * std::int64_t{count}, {}, "EUR", seats(all)};
}

domain::refund_moved refund(std::uint8_t n, std::uint32_t number, std::int64_t amount,
                            std::vector<domain::priced_part> parts = {}) {
  domain::refund_moved moved{{{n}}, "ann", "EUR", {}, true};
  moved.refund.number = number;
  moved.refund.amount = amount;
  moved.refund.parts = std::move(parts);
  moved.refund.by = "support";
  moved.refund.reason = "ill";
  return moved;
}

domain::refund_moved then(domain::refund_moved moved, refund_state state) {
  moved.before = std::exchange(moved.refund.state, state);
  moved.is_new = false;
  return moved;
}

/// An event with four seats, and its feed on a real store.
struct stored_event {
  static std::shared_ptr<const domain::placed_event> placed() {
    auto file = json::parse_json(
        R"({"id":"show","name":"Show","timeZone":"UTC","identity":"trusted","startsAt":"2031-05-01T20:00","currency":"EUR",
        "categories":[{"id":"seat","name":"Seat","price":5000}],"sections":[{"id":"s","name":"S","blocks":[
        {"id":"A","name":"A","category":"seat","rows":1,"seatsPerRow":4}]}]})");
    std::vector<json::document_error> errors;
    auto definition = event_file::read_event_file(*file, errors);
    REQUIRE(errors.empty());
    return std::make_shared<domain::placed_event>(*domain::place({1}, nullptr, {}, definition, nullptr, false));
  }

  void add(const domain::fact& f) {
    proto::FeedRecord record;
    record.set_wall_time_ms(static_cast<std::int64_t>(++last));
    auto& item = *record.add_items();
    item.set_event(1);
    item.set_fact(codec::encode(f));
    store.append_feed({1}, last, record.SerializeAsString());
  }

  indexing::event_feed feed() { return {&store, {1}, {1}, 0, {}, {}}; }

  std::string search(const std::function<void(rpc::sale_request&)>& narrow) {
    rpc::sale_request asked;
    asked.count = 100;
    narrow(asked);
    auto found = audit::search_reservations(audit::archive{store, feed()}, plan, asked);
    return found ? *found : found.why().detail;
  }

  test::temp_folder folder;
  storage::rocks_store store{{folder.path()}};
  views::plan_view plan{placed()};
  log_index last = 0;
};

} // namespace

TEST_CASE("scenario 18: two refunds of the same price leave the other seats in the totals", "[node]") {
  bookings::sale_book book;
  book.take({}, confirmed(1, {0, 1, 2, 3}));
  for (std::uint32_t number : {1U, 2U}) {
    auto made = refund(1, number, 5'000, seats({number}));
    book.take({}, made);
    book.take({}, then(made, refund_state::succeeded));
  }
  CHECK(book.sold == 2);
  CHECK(book.revenue == 10'000);
  CHECK(book.all().front().last.parts == seats({0, 3}));

  auto rest = refund(1, 3, 9'000, seats({0, 3}));
  rest.cancels = true;
  book.take({}, rest);
  auto ended = confirmed(1, {0, 3});
  ended.state = reservation_state::refund_pending;
  ended.amount = 20'000; // what was paid
  book.take({}, ended);
  CHECK(book.sold == 0);
  CHECK(book.revenue == 1'000); // the fee that the cancellation kept
}

TEST_CASE("sale book: a retried refund counts once", "[node]") {
  bookings::sale_book book;
  book.take({}, confirmed(1, {0}));
  auto failed = then(refund(1, 1, 2'000), refund_state::failed);
  auto resolved = then(failed, refund_state::resolved);
  resolved.refund.replaced_by = 2;
  auto retry = refund(1, 2, 2'000);
  retry.is_new = false;
  for (const auto& moved : {refund(1, 1, 2'000), failed, resolved, retry})
    book.take({}, moved);
  CHECK(book.revenue == 3'000);
  CHECK(book.all().front().split().refunded == 2'000);
}

TEST_CASE_METHOD(stored_event, "archive: finds returned seats, new owners, and the ids of shop and provider",
                 "[node]") {
  auto made = confirmed(1, {0, 1});
  made.order_id = "order-7";
  add(made);
  auto returned = refund(1, 1, 5'000, seats({1}));
  returned.refund.provider_id = "re_1";
  add(returned);
  add(confirmed(2, {2}));
  auto second = to_text(reservation_id{{2}});
  CHECK_THAT(search([](auto& r) { r.place = "A-1-2"; }), Contains(R"("count":1,"places":["A-1-1"])"));

  add(domain::payment_noted{made.reservation, "bob", "assigned", {}, {}, {"cs_1", "pi_1"}}); // after it was archived
  for (const auto& id : texts{"order-7", "re_1", "cs_1", "pi_1", to_text(made.reservation)})
    CHECK_THAT(search([&](auto& r) { r.reference = id; }), Contains(to_text(made.reservation)) && !Contains(second));
  CHECK_THAT(search([](auto& r) { r.reference = "order"; }), Contains(R"("reservations":[])"));
  CHECK_THAT(search([](auto& r) { r.user = "bob"; }), Contains(to_text(made.reservation)));
  CHECK_THAT(search([](auto& r) { r.user = "ann"; }), !Contains(to_text(made.reservation)) && Contains(second));
}

TEST_CASE_METHOD(stored_event, "refund list: selects what is owed, page by page", "[node]") {
  std::uint8_t n = 0;
  for (auto state : {refund_state::failed, refund_state::succeeded, refund_state::uncertain}) {
    ++n;
    add(confirmed(n, {n}));
    add(refund(n, 1, 700));
    add(then(refund(n, 1, 700), state));
  }
  auto page = [this](const char* state, std::uint64_t after) {
    return search([&](auto& r) {
      r.lists_refunds = true;
      r.state = state;
      r.after = after;
      r.count = 1;
    });
  };
  CHECK_THAT(page("owed", 0), Contains("FAILED") && Contains(R"("next":2)") && !Contains("UNCERTAIN"));
  CHECK_THAT(page("owed", 2), Contains("UNCERTAIN") && !Contains("next"));
  CHECK_THAT(page("succeeded", 0), Contains("SUCCEEDED") && !Contains("next"));
  CHECK_THAT(page("paid", 0), Contains("state must be"));
}

TEST_CASE_METHOD(stored_event, "verify: a booking may return its seats one by one, but each only once", "[node]") {
  using move = domain::stock_move;
  auto moved = [this](std::uint8_t hold, move how, std::vector<seat_index> all) {
    add(domain::stock_moved{{1}, {{hold}}, how, std::move(all)});
  };
  auto misfits_with_sold = [this](std::uint32_t sold) {
    views::event_view event{{1}};
    event.set_plan(placed());
    event.apply(last, domain::block_update{{1}, {1}, true, {4 - sold, 0, sold, 0}, {}});
    return audit::verify_stock(feed(), event, plan, [](const indexing::told_fact&) {}).misfits;
  };
  add(domain::stock_defined{{1}, 4, 0});
  for (auto how : {move::held, move::pinned, move::confirmed})
    moved(1, how, {0, 1, 2, 3});
  moved(1, move::returned, {1});
  moved(1, move::returned, {2});
  for (auto how : {move::held, move::confirmed})
    moved(2, how, {1});
  CHECK(misfits_with_sold(3).empty());
  moved(1, move::returned, {1}); // another booking has it
  CHECK(misfits_with_sold(3).at({1}) == "records that match no hold: 1");
}

TEST_CASE("audit entries: name who refunded or resolved, and why", "[node]") {
  auto line = [](const domain::fact& f) {
    auto entry = audit::payment_entry_of(f);
    return entry ? entry->what + "|" + entry->by + "|" + entry->detail + "|" + entry->reason : "none";
  };
  auto made = refund(1, 1, 1'950, seats({0}));
  CHECK(line(made) == "refund|support|19.50 EUR, 1 seat or place (refund 1)|ill");
  CHECK(line(then(made, refund_state::succeeded)) == "none");
  auto resolved = then(then(made, refund_state::failed), refund_state::resolved);
  resolved.by = "finance";
  resolved.note = "bank transfer";
  CHECK(line(resolved) == "refund resolved|finance|19.50 EUR, 1 seat or place (refund 1)|bank transfer");
  CHECK(line(domain::payment_noted{{}, "bob", "assigned", "has the mail", "support"}) ==
        "reservation assigned|support||to bob: has the mail");
  made.refund.source = domain::refund_source::event;
  CHECK(line(made) == "none");
}

} // namespace refund_records_test
