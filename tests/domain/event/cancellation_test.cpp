#include "domain/event/cancellation/event_cancellation.hpp"
#include "domain/event/component_fixture.hpp"

#include <catch2/catch.hpp>

namespace event_cancellation_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;
using test::component_fixture;

TEST_CASE_METHOD(component_fixture, "event_cancellation: refunds only buyers, and no faster than the provider answers",
                 "[domain][event]") {
  waiting_room room;
  owner_directory owners;
  inventory stock;
  sales_totals sales;
  payment_totals payments;
  owners.start_index();
  for (const char* user : {"ann", "bob", "carol"})
    room.join(user, now.log, false);
  for (const char* user : {"ann", "carol"}) {
    owners.add_buyer(user, room.book());
    sales.add(next_entry(), sale_settled{1, 100, user});
  }
  payments.add(next_entry(), charges_changed{refunds_in_flight_max - 1});
  refund_sources from{room, owners, stock, sales, payments, false};
  cancel_event command;
  command.reason = "storm";
  event_cancellation cancellation;
  REQUIRE(cancellation.start(next_entry(), command, from));
  CHECK_FALSE(cancellation.start(next_entry(), command, from));

  cancellation.advance(next_entry(1ms), from);
  CHECK(told_users() == std::vector<std::string>{"carol"});
  payments.add(next_entry(), charges_changed{1});
  CHECK_FALSE(cancellation.next_deadline(from));

  payments.add(next_entry(), charges_changed{-2});
  cancellation.advance(next_entry(cancellation_step), from);
  CHECK(told_users() == std::vector<std::string>{"ann"});
  CHECK_FALSE(cancellation.is_in_progress());
}

TEST_CASE_METHOD(component_fixture, "owner_directory: a listed reservation has its latest owner", "[domain][event]") {
  ticket_book book;
  owner_directory owners;
  reservation_id id;
  CHECK(std::holds_alternative<refusal>(owners.owner_of(id, book)));
  CHECK_FALSE(owners.set_owner({id, std::nullopt, "ann"}));
  CHECK(owners.set_owner({id, std::nullopt, "bob"}));
  CHECK(std::get<owner_reply>(owners.owner_of(id, book)).user == "bob");
}

} // namespace event_cancellation_test
