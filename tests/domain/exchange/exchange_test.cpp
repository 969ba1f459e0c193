// Exchanges of held and booked items, and a buyer's partial returns.
#include "support/listed_sale.hpp"

namespace exchange_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;
using parts = std::vector<wanted_part>;

namespace {

/// Ann has booked the seats 0 to 2 of block 1, at 50.00 each, and her visit is over.
struct booked_sale : listed_sale {
  booked_sale() {
    area_at(maths).waiting_list = area_at(lab).waiting_list = false; // exchanges need no setting
    apply();
    id = buys("ann", {seats(1, {0, 1, 2})});
  }

  reservation_reply exchanges(parts give, parts take, refund_source source = refund_source::buyer) {
    return get<reservation_reply>(ann, swap(id, std::move(give), std::move(take), source));
  }

  errc why_not(parts give, parts take, refund_source source = refund_source::buyer) {
    auto before = std::tuple{booking("ann", id), head().stock.blocks, head().sales.revenue};
    auto why = refused(ann, swap(id, std::move(give), std::move(take), source));
    CHECK(std::tuple{booking("ann", id), head().stock.blocks, head().sales.revenue} == before);
    return why;
  }

  reservation_id id;
  entity_ref ann = session_of("ann");
};

} // namespace

TEST_CASE_METHOD(booked_sale, "exchange: a booking gets other seats, and the difference back", "[domain][exchange]") {
  CHECK(exchanges({seats(1, {0})}, {seats(1, {5})}).refunds.empty());
  auto after = exchanges({seats(1, {1})}, {seats(2, {0}), one(art)});
  CHECK(wanted_of(after.parts) == parts{seats(1, {2, 5}), seats(2, {0}), one(art)});
  CHECK(after.amount == 15'000);
  CHECK(after.refunds.at(0).amount == 5'000);
  CHECK(charges.at(0).amount == 5'000);
  CHECK(head().sales.sold == 4);
  CHECK(head().sales.revenue == 10'000);
  CHECK(block(1).counts() == stock_counts{8, 0, 2, 0});

  // The old and the new seats of one block return one by one, each once.
  settle("ann", charge_step::refund, charge_outcome::done);
  get<reservation_reply>(ann, giving_back(id, {seats(1, {5})}));
  CHECK(refused(ann, giving_back(id, {seats(1, {5})})) == errc::item_not_owned);
  get<reservation_reply>(ann, cancel_reservation{id});
  CHECK(refunded_amount(booking("ann", id).refunds) == 15'000);
  CHECK(head().sales.sold == 0);
  for (const auto& [number, counts] : head().stock.blocks)
    CHECK(counts.available == counts.capacity());
}

TEST_CASE_METHOD(booked_sale, "exchange: a move within a category keeps the price that was paid",
                 "[domain][exchange]") {
  file.categories.at(0).price += GENERATE(1'000, -1'000);
  apply();
  auto after = exchanges({seats(1, {0, 1})}, {seats(1, {5, 6})});
  CHECK(after.refunds.empty());
  CHECK(price_of(after.parts) == 15'000);
  CHECK(why_not({seats(1, {5})}, {seats(1, {7, 8})}) == errc::exchange_costs_more);
}

TEST_CASE_METHOD(booked_sale, "exchange: areas that have changed their category together keep the paid price",
                 "[domain][exchange]") {
  now.level = GENERATE(correction_level - 1, correction_level);
  area_at(maths).category = 0;
  apply();
  id = buys("ann", {one(maths)});
  bool is_one_product = GENERATE(false, true);
  file.groups.push_back({"shirt", "Shirt", 0});
  area_at(maths).groups = {"shirt"};
  area_at(is_one_product ? art : lab).groups = {"shirt"};
  file.categories.push_back({"reduced", "Reduced", 500});
  area_at(maths).category = area_at(art).category = static_cast<std::uint32_t>(file.categories.size() - 1);
  apply();
  CHECK(exchanges({one(maths)}, {one(art)}).refunds.empty() == (is_one_product && now.level == correction_level));
}

TEST_CASE_METHOD(booked_sale, "exchange: a refusal leaves everything as it was", "[domain][exchange]") {
  buys("bob", {seats(1, {5})});
  CHECK(why_not({seats(1, {0, 1})}, {seats(1, {5}), one(art)}) == errc::seat_not_available);
  CHECK(why_not({seats(1, {0})}, {seats(1, {1})}) == errc::seat_not_available); // her own
  CHECK(why_not({seats(1, {0})}, {seats(1, {6, 7})}) == errc::exchange_costs_more);
  CHECK(why_not({seats(1, {5})}, {seats(1, {6})}) == errc::item_not_owned);
  CHECK(why_not({seats(1, {0})}, {}) == errc::bad_value);
  CHECK(why_not({seats(1, {0})}, {places(floor, 19)}) == errc::limit_per_user);
  CHECK(why_not({seats(1, {0})}, {seats(1, {6})}, refund_source::shop) == errc::not_exchangeable);
  get<done>(queue, cancel_event{"storm"});
  CHECK(why_not({seats(1, {0})}, {seats(1, {6})}, refund_source::admin) == errc::event_closed);
}

TEST_CASE_METHOD(booked_sale, "exchange: needs a visit only while people queue", "[domain][exchange]") {
  file.admission.max_active_users = 1;
  apply();
  enter("bob");
  auto waits = get<ticket_reply>(queue, join{"cho"}).ticket;
  CHECK(why_not({seats(1, {0})}, {seats(1, {5})}) == errc::not_admitted);
  get<reservation_reply>(ann, giving_back(id, {seats(1, {2})})); // takes nothing from anybody
  exchanges({seats(1, {1})}, {seats(1, {6})}, refund_source::admin);
  get<done>(queue, domain::leave{"cho", waits});
  leave("bob");
  enter("ann");
  get<ticket_reply>(queue, join{"cho"});
  exchanges({seats(1, {0})}, {seats(1, {5})});
}

TEST_CASE_METHOD(booked_sale, "exchange: after cancelUntil a buyer gets no money back", "[domain][exchange]") {
  file.cancel_until.never = true;
  apply();
  CHECK(why_not({seats(1, {0})}, {seats(2, {0})}) == errc::cancellation_closed);
  CHECK(refused(ann, giving_back(id, {seats(1, {0})})) == errc::cancellation_closed);
  exchanges({seats(1, {0})}, {seats(1, {5})});
  exchanges({seats(1, {1})}, {seats(2, {0, 1})}, refund_source::admin);
  CHECK(why_not({seats(2, {0, 1})}, {seats(2, {2})}) == errc::cancellation_closed); // free, but fewer
}

TEST_CASE_METHOD(booked_sale, "exchange: only the box office can in a closed or stopped sale", "[domain][exchange]") {
  auto why = errc::event_closed;
  SECTION("closed") {
    get<done>(queue, control(event_action::close));
  }
  SECTION("stopped") {
    mismatches found;
    found.count = 1;
    found.stopped = {{1}, {art}};
    get<done>(queue, note_mismatches{found});
    why = errc::sale_stopped;
  }
  CHECK(why_not({seats(1, {0})}, {seats(1, {5}), one(art)}) == why);
  CHECK(count_of(exchanges({seats(1, {0})}, {seats(1, {5}), one(art)}, refund_source::admin).parts) == 4);
}

TEST_CASE_METHOD(booked_sale, "exchange: voids only the tickets given, and a buyer's only if unused",
                 "[domain][exchange]") {
  file.tickets = true;
  apply();
  auto scan = [&](seat_index seat) {
    return get<scan_reply>(ann, check_in_ticket{id, {{1}, seat, 0}, std::to_string(++ids_made), "door"}).why;
  };
  CHECK(scan(0) == errc::ok);
  CHECK(why_not({seats(1, {0})}, {seats(1, {5})}) == errc::already_checked_in);
  CHECK(refused(ann, giving_back(id, {seats(1, {0})})) == errc::already_checked_in);
  exchanges({seats(1, {1})}, {seats(1, {5})});
  CHECK(scan(1) == errc::ticket_exchanged);
  CHECK(scan(2) == errc::ok);
  CHECK(scan(5) == errc::ok);
  exchanges({seats(1, {0})}, {seats(1, {6})}, refund_source::admin);
}

TEST_CASE_METHOD(booked_sale, "exchange: commands of one entry do not give an item twice", "[domain][exchange]") {
  auto first = swap(id, {seats(1, {0})}, {seats(1, {5})});
  SECTION("two exchanges") {
    auto answers = run_together(ann, {first, first, swap(id, {seats(1, {0})}, {seats(1, {6})})});
    CHECK_FALSE(answers[1]); // the copy
    CHECK(std::get<refusal>(*answers[2]).why == errc::item_not_owned);
    CHECK(booked("ann", id) == parts{seats(1, {1, 2, 5})});
    first.take = {seats(1, {7})};
    CHECK(refused(ann, first) == errc::idempotency_key_reused);
  }
  SECTION("an exchange and a cancellation") {
    auto answers = run_together(ann, {first, cancel_reservation{id}});
    CHECK(std::get<refusal>(*answers[0]).why == errc::not_exchangeable);
  }
  CHECK(block(1).counts().held == 0);
  CHECK(block(1).counts().confirmed == head().sales.sold);
}

TEST_CASE("exchange: a hold keeps its id and deadline at any price", "[domain][exchange]") {
  listed_sale g;
  g.apply();
  g.enter("ann");
  auto ann = g.session_of("ann");
  auto h = g.holds("ann", {group::seats(2, {0, 1}), group::places(g.art, 3)});
  g.pass(100s);
  auto command = g.swap_held("ann", h.hold, {group::seats(2, {0}), g.one(g.art)}, {group::seats(1, {0})});
  SECTION("it is booked with the new items") {
    auto after = g.get<hold_reply>(ann, command);
    CHECK(std::tuple{after.hold, after.expires, after.amount} == std::tuple{h.hold, h.expires, 5'000});
    CHECK(g.booked("ann", g.book("ann", after)) ==
          parts{group::seats(1, {0}), group::seats(2, {1}), group::places(g.art, 2)});
    CHECK(g.head().sales.sold == 4);
  }
  SECTION("it expires whole") {
    g.get<hold_reply>(ann, command);
    g.pass(200s);
    g.pulse_all();
    CHECK(g.of("ann").state().exchanges.empty());
  }
  SECTION("a payment of the same entry wins") {
    pay_hold payment{
        {"pay", {1, 2}}, command.admission, h.hold, g.fresh_id<reservation_id>(), payment_method::free, {}};
    CHECK(std::holds_alternative<refusal>(*g.run_together(ann, {command, payment})[0]));
    CHECK(g.head().sales.sold == 5);
  }
  for (const auto& [number, counts] : g.head().stock.blocks)
    CHECK(counts.held == 0);
}

TEST_CASE("exchange: rules and quotas count what the buyer has afterwards", "[domain][exchange]") {
  listed_sale g;
  g.file.limit_per_user = 2;
  g.area_at(g.maths).slots = g.area_at(g.lab).slots = g.area_at(g.art).slots = {g.hours(9, 10)};
  g.file.ticket_types = {{.id = "adult"}, {.id = "child"}};
  g.file.ticket_types[1].prices = {{"front", 2'000}};
  g.file.ticket_types[1].quota = 1;
  g.apply();
  auto id = g.buys("ann", {group::seats(1, {0}), g.one(g.maths)});
  auto ann = g.session_of("ann");
  auto child = [&](seat_index seat) { return g.typed(group::seats(1, {seat}), {"child"}); };
  CHECK(g.refused(ann, g.swap(id, {group::seats(1, {0})}, {g.one(g.lab)})) == errc::time_clash);
  g.get<reservation_reply>(ann, g.swap(id, {g.one(g.maths)}, {g.one(g.lab)}));
  CHECK(g.get<reservation_reply>(ann, g.swap(id, {group::seats(1, {0})}, {child(0)})).refunds.at(0).amount == 3'000);
  g.get<reservation_reply>(ann, g.swap(id, {group::seats(1, {0})}, {child(1)})); // with the quota used up by herself
  CHECK(g.taken("child") == 1);
  CHECK(g.taken("adult") == 1);
  auto best = g.swap(id, {group::seats(1, {1})}, {});
  best.best = best_wish{1, "free"};
  CHECK(g.get<reservation_reply>(ann, best).parts.at(0).block == block_number{2});
  CHECK(g.taken("child") == 0);
  CHECK(g.longest_entry <= removal_steps);
}

TEST_CASE("exchange: with external checkout the shop exchanges, also after a restore", "[domain][exchange]") {
  listed_sale g;
  g.file.payment = external_payment;
  g.apply();
  g.enter("ann");
  auto ann = g.session_of("ann");
  auto id = g.fresh_id<reservation_id>();
  g.get<reservation_reply>(ann, book_external{g.holds("ann", {group::seats(1, {0, 1})}).hold, id, "order-1", 10'000});
  auto by = [&](refund_source source, seat_index seat) {
    return g.swap(id, {group::seats(1, {seat})}, {group::seats(2, {seat})}, source);
  };
  CHECK(g.refused(ann, by(refund_source::buyer, 0)) == errc::cancellation_closed);
  CHECK(g.refused(ann, g.giving_back(id, {group::seats(1, {0})})) == errc::cancellation_closed);
  CHECK(g.refused(ann, g.listing({"lab", {}, 1, {}, id, {group::seats(1, {0})}})) == errc::cancellation_closed);
  CHECK(g.get<reservation_reply>(ann, by(refund_source::shop, 0)).refunds.at(0).state == refund_state::succeeded);
  CHECK(g.charges.empty());

  mismatches found;
  found.count = 1;
  found.stopped = {{2}};
  g.get<done>(g.queue, note_mismatches{found});
  CHECK(g.refused(ann, by(refund_source::shop, 1)) == errc::sale_stopped);
  found.awaits_orders = true;
  g.get<done>(g.queue, note_mismatches{found});
  g.get<reservation_reply>(ann, by(refund_source::shop, 1));
  CHECK(g.head().sales.revenue == 0);
}

} // namespace exchange_test
