// Recorded payments of invoices, and the texts of receipts.
#include "domain/exchange/counter_sale.hpp"
#include "domain/model/billing/receipt_texts.hpp"

namespace month_end_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

/// Bob has an invoice of 100.00.
struct invoiced : counter_sale {
  invoiced() {
    now.level = accounting_level;
    auto c = selling({seats(1, {4, 5})});
    c.sale.paid_by = tender::invoice;
    id = get<reservation_reply>(bob, c).reservation;
  }

  box_office_sale sale() { return booking("bob", id).box_office.value(); }

  std::string organiser_at(wall_time at) {
    auto last = std::find_if(publications.rbegin(), publications.rend(),
                             [](const auto& p) { return std::holds_alternative<event_placed>(p); });
    return receipt_texts_at(*std::get<event_placed>(*last).event, at).at("organiser");
  }

  entity_ref bob = session_of("bob");
  reservation_id id;
};

} // namespace

TEST_CASE_METHOD(invoiced, "invoice: its payment has a day and a way of paying", "[domain][box_office]") {
  auto next_day = now.wall + 24h;
  pass(72h);
  CHECK(refused(bob, record_payment{.reservation = id, .day = now.wall + 1h}) == errc::bad_value);
  CHECK(refused(bob, record_payment{.reservation = id, .day = next_day - 72h}) == errc::bad_value);
  CHECK(refused(bob, record_payment{.reservation = id, .received_as = tender::moved}) == errc::bad_value);
  get<reservation_reply>(bob, record_payment{.reservation = id, .day = next_day, .received_as = tender::cash});
  CHECK(sale().received.value().at > next_day);
  CHECK(sale().received.value().at < next_day + 24h);
  CHECK(sale().received_as == tender::cash);
}

TEST_CASE_METHOD(invoiced, "invoice: a wrong entry is reversed, unless its money was used", "[domain][box_office]") {
  const record_payment wrong{.reservation = id, .request = 1};
  const record_payment reversal{.reservation = id, .request = 2, .reverses = true};
  CHECK(refused(bob, reversal) == errc::action_not_allowed);
  for (const auto* c : {&wrong, &reversal})
    get<reservation_reply>(bob, *c);
  CHECK(refused(bob, wrong) == errc::idempotency_key_reused);
  CHECK(sale().is_unpaid);
  for (const auto& c : {record_payment{.reservation = id, .request = 3}, reversal})
    get<reservation_reply>(bob, c);
  CHECK_FALSE(sale().is_unpaid);
  get<reservation_reply>(bob, refunding(id, {seats(1, {4})}));
  const record_payment again{.reservation = id, .request = 4, .reverses = true};
  SECTION("a refund that is owed becomes a credit") {
    CHECK(split_of(get<reservation_reply>(bob, again)).credited == 5'000);
    CHECK(board().payout_amount == 0);
  }
  SECTION("it was paid out") {
    get<reservation_reply>(bob, resolve_refund{id, 1});
    CHECK(refused(bob, again) == errc::action_not_allowed);
  }
}

TEST_CASE_METHOD(invoiced, "receipt: it keeps the names of its day", "[domain][billing]") {
  std::vector<wall_time> days;
  for (const char* name : {"First Ltd", "Second Ltd", "Third Ltd"}) {
    file.organiser.name = name;
    apply();
    pass(1h);
    days.push_back(now.wall);
    pass(1h);
  }
  CHECK(organiser_at(days[0]) == "First Ltd");
  CHECK(organiser_at(days[1]) == "Second Ltd");
  CHECK(organiser_at(days[2]) == "Third Ltd");
}

} // namespace month_end_test
