#include "domain/session/buyer_fixture.hpp"
#include "domain/session/purchase_limit.hpp"
#include "domain/session/rules/quota_usage.hpp"

#include <catch2/catch.hpp>

namespace limit_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;
using test::buyer_fixture;

TEST_CASE_METHOD(buyer_fixture, "purchase_limit: counts holds, bookings and what leaders have charged",
                 "[domain][session]") {
  purchase_limit limit;
  add_hold(1, {places_in(1, 1)});
  add_reservation(2, 2, reservation_state::confirmed);
  add_reservation(3, 3, reservation_state::failed);
  limit.on(share_changed{"bob", 4});
  CHECK(limit.seats_charged(ctx, buyer) == 7);
  CHECK(limit.seats_charged(ctx, buyer, "bob") == 3);
}

TEST_CASE_METHOD(buyer_fixture, "purchase_limit: a booking that may be refused serves nobody", "[domain][session]") {
  purchase_limit limit;
  requested.add({hold_spec{hold_no(1), hold_purpose::booking, {wanted_part{{1}, true, {}, 1}}}});
  limit.on(ctx, buyer, check_served{{7}});
  CHECK(told<event_message, person_served>().empty());
  add_hold(2, {places_in(1, 1)});
  limit.on(ctx, buyer, check_served{{7}});
  CHECK(told<event_message, person_served>().size() == 1);
}

TEST_CASE_METHOD(buyer_fixture, "purchase_limit: a member's share follows the leader's hold", "[domain][session]") {
  purchase_limit limit;
  auto reported_shares = [&] {
    next_entry();
    limit.report(ctx, buyer);
    std::vector<std::uint64_t> seats;
    for (const auto& share : told<session_message, share_changed>())
      seats.push_back(share.seats);
    return seats;
  };
  begin_visit({"bob"});
  visit.on(member_counted{{7}, "bob", 1});
  hold_spec spec{hold_no(1)};
  spec.parts = {wanted_part{{1}, true, {}, 5}};
  limit.charge_party(ctx, buyer, spec);
  add_hold(1, {places_in(1, 5)});
  CHECK(limit.seats_of_party(ctx, buyer) == std::vector<std::uint64_t>{3, 3});
  CHECK(reported_shares() == std::vector<std::uint64_t>{2});
  CHECK(reported_shares().empty());
  holds.release(ctx, hold_no(1));
  CHECK(reported_shares() == std::vector<std::uint64_t>{0});
  CHECK(limit.shares().empty());
}

TEST_CASE_METHOD(buyer_fixture, "quota_usage: reports the difference from what the event has counted",
                 "[domain][session]") {
  quota_usage quotas;
  auto part = places_in(1, 2);
  part.places = {{"child", 2, 50}};
  add_hold(1, {part});
  quotas.add({part});
  quotas.report(ctx, buyer);
  CHECK(out.empty());
  holds.release(ctx, hold_no(1));
  quotas.report(ctx, buyer);
  auto reports = told<event_message, types_changed>();
  REQUIRE(reports.size() == 1);
  CHECK(tickets_of_type(reports[0].by, "child") == -2);
  CHECK(quotas.empty());
}

} // namespace limit_test
