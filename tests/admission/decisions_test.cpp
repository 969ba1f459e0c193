#include "platform/views/site_use.hpp"
#include "services/admission/decisions.hpp"

#include <catch2/catch.hpp>

namespace decisions_test {

using namespace sluice;
using namespace sluice::admission;
using namespace std::chrono_literals;

TEST_CASE("admission: the node that saw a visitor last counts", "[admission]") {
  std::string shortest = "\xFF\xFF\xFF";
  merge_silences(shortest, "\x05\xC8");
  merge_silences(shortest, "\xC8\x07\xFF\x01");
  merge_silences(shortest, "");
  CHECK(shortest == "\x05\x07\xFF");
}

TEST_CASE("admission: visits are reported ten times per idle timeout, at most once a second", "[admission]") {
  CHECK(views::visit_report_interval(600) == 60s);
  CHECK(views::visit_report_interval(4) == 1s);
}

TEST_CASE("admission: the order is signed when it has changed, at most every ten seconds", "[admission]") {
  order_observation o;
  o.last_ticket = o.last_ticket_signed = {9};
  o.since_last_statement = 10s;
  CHECK(next_order_task(o) == order_task::none);

  SECTION("someone has joined") {
    o.last_ticket = {10};
    CHECK(next_order_task(o) == order_task::sign_statement);
    o.since_last_statement = 9s;
    CHECK(next_order_task(o) == order_task::none);
  }
  SECTION("a closed sale gets one final statement, unless nobody joined") {
    o.is_sale_closed = true;
    CHECK(next_order_task(o) == order_task::sign_statement);
    o.is_statement_final = true;
    CHECK(next_order_task(o) == order_task::none);
    o.is_statement_final = false;
    o.last_ticket = o.last_ticket_signed = {};
    CHECK(next_order_task(o) == order_task::none);
  }
  SECTION("a closed raffle is drawn as soon as its public value is known") {
    o.since_last_statement = 0s;
    o.is_raffle_closed = o.awaits_public_value = true;
    CHECK(next_order_task(o) == order_task::none);
    o.awaits_public_value = false;
    CHECK(next_order_task(o) == order_task::draw_raffle);
  }
}

TEST_CASE("admission: the audit entry of an open gate names three clients", "[admission]") {
  net::unchecked_record record;
  record.requests = 12;
  record.clients = {"a", "b", "c"};
  CHECK(describe_unchecked(record).starts_with("12 requests from "));
  CHECK(describe_unchecked(record).ends_with("no leader: a, b, c"));
  record.clients.insert("d");
  CHECK(describe_unchecked(record).ends_with("no leader: a, b, c and others"));
}

} // namespace decisions_test
