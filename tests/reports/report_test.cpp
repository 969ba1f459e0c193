// Reports from the records of real state machines, through an archive on a real store.
#include "base/core/text/text_id.hpp"
#include "base/core/wire/wire_format.hpp"
#include "base/json/times.hpp"
#include "base/storage/rocks_store.hpp"
#include "domain/model/billing/booking_number.hpp"
#include "formats/codec/fact.hpp"
#include "reports/box_office_group.hpp"
#include "services/audit/archive/archive_reports.hpp"
#include "services/reports/report_builder.hpp"
#include "sluice/feed.pb.h"
#include "support/property.hpp"
#include "support/temp_folder.hpp"

namespace report_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

using lines = std::vector<std::string>;

/// The named columns of each row, with spaces between them.
lines shown(const reports::report& r, std::initializer_list<std::string_view> keys, bool totals = false) {
  lines all;
  for (const auto& row : totals ? r.totals : r.rows) {
    auto& line = all.emplace_back();
    for (auto key : keys) {
      const auto& c = row.cells.at(std::ranges::find(r.columns, key, &reports::column::key) - r.columns.begin());
      const auto* number = std::get_if<std::int64_t>(&c);
      line.append(key == *keys.begin() ? "" : " ")
          .append(number != nullptr ? std::to_string(*number) : std::get<std::string>(c));
    }
  }
  return all;
}

std::int64_t sum(const reports::report& r, std::string_view key) {
  std::int64_t total = 0;
  for (const auto& text : shown(r, {key}))
    total += std::stoll(text);
  return total;
}

struct reported_sale : box_office_group {
  /// Writes the records so far into the feed, at the present time.
  void store_records() {
    proto::FeedRecord record;
    record.set_wall_time_ms(to_ms(now.wall));
    for (; stored < facts.size(); ++stored) {
      auto& item = *record.add_items();
      item.set_event(number.value);
      item.set_fact(codec::encode(facts[stored]));
    }
    store.append_feed({1}, ++entries, record.SerializeAsString());
  }

  void wait_until(const char* local_time) {
    store_records();
    pass(json::time_from(local_time, file.time_zone).value() - now.wall);
  }

  /// `dates`: how often the event stands in for a date of a series.
  result<reports::report> page(const char* kind, const char* by, const char* area, const std::string& after,
                               std::size_t limit, std::uint32_t dates = 1) {
    store_records();
    auto query = reports::read_query(kind, by, area);
    if (!query)
      return query.why();
    std::vector<event_number> events;
    for (std::uint32_t n = 1; n <= dates; ++n)
      events.push_back({n});
    auto builder = reports::report_builder::begin(*query, events, after, limit);
    if (!builder)
      return builder.why();
    while (auto wanted = builder->wanted()) {
      rpc::sale_request asked;
      asked.report = kind;
      asked.grouping = by;
      asked.place = area;
      asked.cursor = wanted->cursor;
      asked.count = wanted->count;
      auto text =
          audit::report_page(audit::archive{store, {&store, number, {1}, 0, {}, {}}}, *head().placement.placed, asked);
      if (auto why = text ? builder->take(*text) : text.why())
        return *why;
    }
    return std::move(*builder).finish();
  }

  reports::report ledger() {
    auto options =
        reports::ledger_options({reports::report_kind::ledger, {}, {}, {}, {}, head().placement.placed->tax_rates});
    return list("ledger", "", 7, 1, options.c_str());
  }

  reports::report sales(const char* by) { return *page("sales", by, "", {}, 1); }

  reports::report list(const char* kind, const char* area = "", std::size_t limit = 1'000, std::uint32_t dates = 1,
                       const char* by = "") {
    auto all = *page(kind, by, area, {}, limit, dates);
    while (!all.next.empty()) {
      auto more = *page(kind, by, area, all.next, limit, dates);
      REQUIRE_FALSE(more.rows.empty());
      REQUIRE(more.rows.size() <= limit);
      all.rows.insert(all.rows.end(), more.rows.begin(), more.rows.end());
      all.next = more.next;
    }
    return all;
  }

  temp_folder folder;
  storage::rocks_store store{{folder.path()}};
  std::size_t stored = 0;
  log_index entries = 0;
};

/// Does something at random to the sale; most attempts are valid.
class random_seller {
public:
  random_seller(reported_sale& g, std::uint64_t seed) : g_{g}, r_{seed} {}

  void act() {
    auto choice = below(r_, 100);
    if (choice < 25 || owners_.empty())
      return book();
    auto [id, user] = owners_[below(r_, owners_.size())];
    auto to = reported_sale::session_of(user);
    auto has = items_of(g_.booking(user, id).parts);
    auto item = has[below(r_, has.size())];
    item.quantity = 1;
    auto one = wanted_of(parts_of({item}));
    auto amount = static_cast<std::int64_t>(1 + below(r_, 3'333));
    if (choice < 50)
      g_.run(to, g_.operator_swap(id, one, {some_item()}));
    else if (choice < 62)
      g_.run(to, g_.refunding(id, one, chance(r_, 50) ? std::optional{amount} : std::nullopt));
    else if (choice < 72)
      g_.run(to, g_.refunding(id, {}, amount));
    else if (choice < 76)
      g_.run(to, cancel_reservation{id, true});
    else if (choice < 80)
      move_dispute(id, user);
    else if (choice < 86)
      settle_refund();
    else if (choice < 90)
      g_.run(to, resolve_refund{id, static_cast<std::uint32_t>(1 + below(r_, 2)), chance(r_, 70)});
    else
      g_.run(to, check_in_ticket{id, {item.block, item.seat}, "scan", "door"});
  }

  /// Of every valid ticket, according to the sessions: reservation, seat or area, and whether it is checked in.
  lines valid_tickets() {
    lines all;
    for (const auto& [id, user] : owners_) {
      auto found = std::get<tickets_reply>(g_.of(user).ask(g_.now, ask_tickets{id}));
      for (const auto& t : found.bookings.at(0).tickets) {
        const auto& block = g_.head().placement.placed->blocks.at(t.key.block.value - 1);
        if (t.status == ticket_status::valid)
          all.push_back(to_text(id) + " " + block.id + " " + (block.area ? "" : block.seats[t.key.seat].id) +
                        (t.used ? " 1" : " 0"));
      }
    }
    return all;
  }

  /// What the provider has after its refunds and lost disputes.
  std::int64_t provider_balance() const {
    auto balance = captured_less_refunds_;
    for (const auto& [id, amount] : lost_)
      balance -= amount;
    return balance;
  }

private:
  /// A bank takes a part of the payment, and keeps it during an appeal.
  void move_dispute(const reservation_id& id, const std::string& user) {
    auto state = static_cast<dispute_state>(1 + below(r_, 3));
    auto amount = state == dispute_state::lost ? g_.booking(user, id).amount / 3 : 0;
    g_.run(reported_sale::session_of(user), note_provider_change{id, {.dispute = state, .lost_to_disputes = amount}});
    if (state != dispute_state::open && g_.booking(user, id).dispute == state)
      lost_[id] = amount;
  }

  wanted_part some_item() {
    auto block = static_cast<std::uint32_t>(1 + below(r_, 3));
    auto part = block == reported_sale::floor ? group::places(block, 1)
                                              : group::seats(block, {static_cast<seat_index>(below(r_, 10))});
    return block != 2 && chance(r_, 30) ? reported_sale::typed(part, {"child"}) : part;
  }

  void book() {
    auto user = "user" + std::to_string(++users_);
    std::vector<wanted_part> parts{group::places(reported_sale::floor, static_cast<std::uint32_t>(1 + below(r_, 2)))};
    if (auto more = some_item(); !more.area)
      parts.insert(parts.begin(), more);
    if (chance(r_, 40)) {
      auto c = g_.order(parts, static_cast<tender>(below(r_, 4)));
      if (std::holds_alternative<reservation_reply>(*g_.run(reported_sale::session_of(user), c)))
        owners_.emplace_back(c.reservation, user);
      return;
    }
    g_.enter(user.c_str());
    auto held = *g_.run(reported_sale::session_of(user), g_.wish(user, parts));
    if (const auto* h = std::get_if<hold_reply>(&held)) {
      owners_.emplace_back(g_.book(user, *h), user);
      captured_less_refunds_ += h->amount;
    }
  }

  void settle_refund() {
    if (g_.charges.empty())
      return;
    auto c = g_.charges.front();
    auto owner = std::ranges::find(owners_, c.reservation, [](const auto& o) { return o.first; })->second;
    auto outcome = chance(r_, 50) ? charge_outcome::done : charge_outcome::refused;
    captured_less_refunds_ -= outcome == charge_outcome::done ? c.amount : 0;
    g_.run(reported_sale::session_of(owner), charge_settled{c.reservation, c.step, c.attempt, outcome, {}});
  }

  reported_sale& g_;
  rng r_;
  std::vector<std::pair<reservation_id, std::string>> owners_;
  unsigned users_ = 0;
  std::int64_t captured_less_refunds_ = 0;
  std::map<reservation_id, std::int64_t> lost_;
};

} // namespace

TEST_CASE("reports: an exchange moves revenue to the new category, and a kept fee stays with the old", "[reports]") {
  reported_sale g;
  g.apply();
  auto id = g.buys("ann", {reported_sale::typed(group::seats(1, {0, 1, 2}), {"adult", "adult", "child"})});
  auto ann = g.session_of("ann");
  g.get<reservation_reply>(ann, g.operator_swap(id, {group::seats(1, {0})}, {group::seats(2, {0})}));
  g.get<reservation_reply>(ann, g.refunding(id, {group::seats(1, {2})}, 1'000));
  auto r = g.sales("category,ticketType");
  CHECK(shown(r, {"categoryName", "ticketTypeName", "sold", "returned", "exchanged", "tickets", "gross", "refunded",
                  "moved", "revenue"}) == lines{"Front Adult 2 0 -1 1 10000 3000 -2000 5000",
                                                "Front Child 1 1 0 0 1500 1000 0 500", "Rear  0 0 1 1 0 0 2000 2000"});
  CHECK(shown(r, {"currency", "tickets", "revenue", "disputed"}, true) == lines{"EUR 2 7500 0"});

  g.get<reservation_reply>(ann, note_provider_change{id, {.dispute = dispute_state::lost}});
  CHECK(shown(g.sales("payment"), {"payment", "revenue", "disputed"}) == lines{"card 7500 7500"});
}

TEST_CASE("reports: what an exchange credits to an invoice leaves the old category", "[reports]") {
  reported_sale g;
  g.now.level = payment_split_level;
  g.apply();
  auto id =
      g.sells("ann", g.order({reported_sale::typed(group::seats(1, {0, 1}), {"adult", "adult"})}, tender::invoice))
          .reservation;
  g.get<reservation_reply>(g.session_of("ann"), g.operator_swap(id, {group::seats(1, {0})}, {group::seats(2, {0})}));
  CHECK(shown(g.sales("category"), {"categoryName", "revenue"}) == lines{"Front 5000", "Rear 2000"});
}

TEST_CASE("reports: periods are local, and an hour that the clocks repeat is two", "[reports]") {
  reported_sale g;
  g.file.time_zone = "Europe/Berlin";
  g.file.starts_at = json::time_from("2028-01-01T20:00", g.file.time_zone).value();
  g.apply();
  reservation_id last;
  for (const char* at :
       {"2027-10-30T23:59:59", "2027-10-31T00:00:00", "2027-10-31T02:59:00+02:00", "2027-10-31T02:01:00+01:00"}) {
    g.wait_until(at);
    last = g.sells(at, g.order({group::places(reported_sale::floor, 1)})).reservation;
  }
  g.wait_until("2027-11-02T10:00");
  g.refund("2027-10-31T02:01:00+01:00", last, {});
  CHECK(shown(g.sales("day"), {"day", "tickets", "revenue"}) ==
        lines{"2027-10-30 1 5000", "2027-10-31 3 15000", "2027-11-02 -1 -5000"});
  CHECK(shown(g.sales("hour"), {"hour"}) == lines{"2027-10-30T23:00:00+02:00", "2027-10-31T00:00:00+02:00",
                                                  "2027-10-31T02:00:00+02:00", "2027-10-31T02:00:00+01:00",
                                                  "2027-11-02T10:00:00+01:00"});
  CHECK(shown(g.sales("minute"), {"minute"}).at(2) == "2027-10-31T02:59:00+02:00");
}

TEST_CASE("reports: a cancellation from before feature level 5 is a refund too", "[reports]") {
  reported_sale g;
  g.now.level = GENERATE(3u, 4u);
  g.file = group::two_blocks_and_a_floor();
  g.file.categories[1].price = 700;
  g.apply();
  g.buys("ann", {group::seats(2, {0, 1})});
  auto id = g.buys("bob", {group::seats(1, {0})});
  g.get<reservation_reply>(g.session_of("bob"), cancel_reservation{id});
  CHECK(shown(g.list("refunds"), {"userId", "state", "payment", "returned", "amount"}) ==
        lines{"bob PENDING card 1 5000"});
  g.settle("bob", charge_step::refund, charge_outcome::done);
  CHECK(shown(g.list("refunds"), {"state"}) == lines{"SUCCEEDED"});
  CHECK(shown(g.sales("category"), {"category", "currency", "tickets", "revenue"}) ==
        lines{"front EUR 0 0", "free EUR 2 1400"});
}

TEST_CASE("reports: attendees are in the order of the plan, and a class list has one area", "[reports]") {
  reported_sale g;
  g.apply();
  auto c = g.order({group::seats(1, {4}), group::places(reported_sale::art, 2)});
  c.contact = {"kim@example.org", false, "김민준"};
  g.sells("guest", c);
  g.buys("ann", {group::seats(1, {1}), group::places(reported_sale::art, 1)});
  g.enter("bob");
  g.begin_payment("bob", g.holds("bob", {group::seats(1, {0})}));
  auto guest = g.session_of("guest");
  g.get<scan_reply>(guest, check_in_ticket{c.reservation, {{reported_sale::art}, 0, 1}, "a", "door"});
  g.get<scan_reply>(guest, check_in_ticket{c.reservation, {{1}, 4}, "b", "door"});
  g.get<scan_reply>(guest, undo_check_in{c.reservation, {{1}, 4}, "b", "door"});
  CHECK(shown(g.list("attendees"), {"area", "number", "name", "userId", "checkedIn"}) ==
        lines{"A 2  ann 0", "A 5 김민준 guest 0", "art  김민준 guest 0", "art  김민준 guest 1", "art   ann 0"});
  CHECK(shown(g.list("attendees", "art", 1), {"email"}) == lines{"kim@example.org", "kim@example.org", ""});
}

TEST_CASE("reports: a series adds up the sales of its dates, and pages through their lists", "[reports]") {
  reported_sale g;
  g.apply();
  g.sells("guest", g.order({group::seats(1, {0, 1})}));
  CHECK(shown(*g.page("sales", "category", "", {}, 1, 3), {"category", "tickets", "revenue"}) ==
        lines{"front 6 30000"});
  for (std::size_t limit : {1, 2, 3, 6})
    CHECK(shown(g.list("attendees", "", limit, 3), {"seat"}) == lines{"A-1", "A-2", "A-1", "A-2", "A-1", "A-2"});
}

TEST_CASE("reports: wrong groupings and cursors are refused", "[reports]") {
  reported_sale g;
  g.apply();
  for (const char* by : {"week", "day,", "day,day", ","})
    CHECK_FALSE(g.page("sales", by, "", {}, 1));
  for (const char* after : {"x", "2-0.0.0.0", "1-0.0.0", "1-0.0.0.-1", "1-99999999999.0.0.0"})
    CHECK_FALSE(g.page("attendees", "", "", after, 1));
}

TEST_CASE("reports: an archive of the last release is built anew", "[reports]") {
  reported_sale g;
  g.apply();
  g.buys("ann", {group::seats(1, {0})});
  g.store_records();
  auto prefix = shelf_key(storage::shelf_part::archives, group::number);
  g.store.put({{prefix + 'H', wire::write(audit::archive::head{7, g.entries, {1}, 0, g.entries})}});
  CHECK(sum(g.sales("day"), "tickets") == 1);
}

TEST_CASE("reports: whatever happens, all totals agree with the event and with each other", "[reports]") {
  reported_sale g;
  g.area_at(reported_sale::floor).capacity = 200;
  g.file.ticket_types[2].quota = 20;
  g.file.ticket_types[2].prices[0].price = 1'333;
  g.apply();
  auto seed = GENERATE(range(1, 7));
  random_seller seller{g, static_cast<std::uint64_t>(seed)};
  for (int round = 0; round < 6; ++round) {
    for (int step = 0; step < 30; ++step)
      seller.act();
    g.store_records();
    g.pass(7h);
    auto refunds = g.list("refunds", "", 7);
    for (const char* by : {"day", "category,ticketType", "payment,hour"}) {
      auto r = g.sales(by);
      INFO("seed " << seed << ", round " << round << ", by " << by);
      REQUIRE(sum(r, "tickets") == static_cast<std::int64_t>(g.head().sales.sold));
      REQUIRE(sum(r, "revenue") == g.head().sales.revenue);
      REQUIRE(sum(r, "moved") == 0);
      REQUIRE(sum(r, "refunded") == sum(refunds, "amount"));
      REQUIRE(sum(r, "returned") == sum(refunds, "returned"));
    }
    for (const auto& revenue : shown(g.sales("category,ticketType"), {"revenue"}))
      CHECK(std::stoll(revenue) >= 0);
    CHECK_THAT(shown(g.list("attendees", "", 5), {"reservationId", "area", "seat", "checkedIn"}),
               Catch::UnorderedEquals(seller.valid_tickets()));
  }
  CHECK(g.all<items_exchanged>().size() > 3);
}

TEST_CASE("ledger: a payment and its refunds have their receipts, their tax and their fees", "[reports]") {
  reported_sale g;
  g.now.level = billing_level;
  g.file.tax = {7'000};
  g.file.fee = {150, {}, tax_rule{19'000}};
  g.apply();
  auto id = g.buys("ann", {group::seats(1, {0, 1})});
  auto ann = g.session_of("ann");
  g.get<reservation_reply>(ann, g.operator_swap(id, {group::seats(1, {0})}, {group::seats(2, {0})}));
  g.settle("ann", charge_step::refund, charge_outcome::done);
  g.get<reservation_reply>(ann, g.refunding(id, {group::seats(1, {1})}, 5'000));
  CHECK(g.ledger().rows.size() == 2); // the provider has not paid the second yet
  g.settle("ann", charge_step::refund, charge_outcome::done);
  auto ledger = g.ledger();
  CHECK(shown(ledger, {"kind", "amount", "amountAt7", "taxAt7", "amountAt19", "taxAt19", "bookingFee", "net"}) ==
        lines{"payment 10300 10000 654 300 48 300 9598", "refund -3000 -3000 -196 0 0 0 -2804",
              "refund -5000 -5000 -327 0 0 0 -4673"});
  auto number = "E" + std::to_string(id.event().value) + "-" + booking_number_of(id);
  CHECK(shown(ledger, {"receipt"}) == lines{number, number + "-R1", number + "-R2"});
}

TEST_CASE("ledger: a dashboard refund beside one that staff have paid returns no more tax, once it is assigned",
          "[reports]") {
  reported_sale g;
  g.now.level = unassigned_level;
  g.file.tax = {7'000};
  g.apply();
  auto id = g.buys("ann", {group::seats(1, {0, 1})});
  auto ann = g.session_of("ann");
  g.get<reservation_reply>(ann, cancel_reservation{id, true});
  g.settle("ann", charge_step::refund, charge_outcome::refused, "balance_insufficient");
  g.get<reservation_reply>(ann, resolve_refund{.reservation = id, .number = 1, .by = "clerk"});
  g.run(ann, note_provider_change{id, {.refunds = {{"re_x", 0, 10'000, refund_state::succeeded}}}});
  CHECK(shown(g.ledger(), {"payment", "tax"}) == lines{"card 654", "other -654", "card -654"});
  bool is_same_money = GENERATE(true, false);
  g.get<reservation_reply>(
      ann, refund_reservation{.reservation = id, .key = "why", .assigns = refund_assignment{is_same_money ? 1U : 0U}});
  CHECK(sum(g.ledger(), "amount") == (is_same_money ? 0 : -10'000));
  CHECK(sum(g.ledger(), "tax") == 0);
}

TEST_CASE("ledger: no exchange moves money to another tax rate", "[reports]") {
  reported_sale g;
  g.now.level = billing_level;
  g.file.tax = {7'000};
  g.file.categories[1].tax = tax_rule{19'000};
  g.apply();
  auto child = reported_sale::typed(group::seats(1, {0}), {"child"});
  auto id = g.buys("ann", {child, group::seats(2, {0, 1})});
  auto ann = g.session_of("ann");
  CHECK(g.refused(ann, g.operator_swap(id, {group::seats(1, {0}), group::seats(2, {0, 1})}, {group::seats(1, {5})})) ==
        errc::not_exchangeable);
  g.get<reservation_reply>(ann, g.operator_swap(id, {group::seats(2, {0})}, {group::seats(2, {5})}));
}

TEST_CASE("ledger: whatever happens, it equals the provider's records, and its past stays as it is", "[reports]") {
  reported_sale g;
  g.now.level = billing_level;
  g.area_at(reported_sale::floor).capacity = 200;
  g.file.tax = {7'000};
  g.file.fee = {133, {}, tax_rule{19'000}};
  g.apply();
  auto seed = GENERATE(range(1, 9));
  random_seller seller{g, static_cast<std::uint64_t>(seed)};
  lines exported;
  for (int round = 0; round < 6; ++round) {
    for (int step = 0; step < 30; ++step)
      seller.act();
    INFO("seed " << seed << ", round " << round);
    auto ledger = g.ledger();
    std::int64_t by_card = 0;
    for (const auto& line : shown(ledger, {"payment", "amount"}))
      by_card += line.starts_with("card ") ? std::stoll(line.substr(5)) : 0;
    REQUIRE(by_card == seller.provider_balance());
    REQUIRE(sum(ledger, "net") + sum(ledger, "tax") == sum(ledger, "amount"));
    auto now = shown(ledger, {"reservationId", "at", "kind", "amount", "tax"});
    for (const auto& known : exported)
      REQUIRE_THAT(now, Catch::Matchers::VectorContains(known));
    exported = now;
    g.pass(7h);
    g.file.tax.rate += 1'000;
    g.apply();
  }
}

} // namespace report_test
