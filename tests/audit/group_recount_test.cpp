// The recount of requirements, on feeds in which a buyer keeps her parking without a ticket.
#include "services/audit/verify/group_recount.hpp"

#include "domain/model/definition/sale_settings.hpp"

#include <catch2/catch.hpp>

namespace group_recount_test {

using namespace sluice;
using namespace sluice::domain;

namespace {

constexpr block_number floor_area{1};
constexpr block_number parking{2};
constexpr block_number dinner{3};

struct feed {
  rule_set rules;
  audit::group_recount recount;
  reservation_id booking = {};

  explicit feed(const std::vector<block_number>& booked) {
    scope_rules extras{.id = "extras"};
    extras.needs = {std::string{any_admission}};
    extras.is_extra = true;
    rules.groups = {extras};
    rules.areas = {
        {.block = floor_area}, {.block = parking, .groups = {"extras"}}, {.block = dinner, .groups = {"extras"}}};
    reservation_moved confirmed;
    confirmed.user = "ann";
    confirmed.state = reservation_state::confirmed;
    for (auto block : booked)
      confirmed.parts.push_back(place_in(block));
    recount.take(confirmed);
    recount.end_entry(rules);
  }

  static priced_part place_in(block_number block) {
    priced_part part;
    part.block = block;
    part.area = true;
    part.quantity = 1;
    return part;
  }

  /// Ann holds one place under the present rules. The result is the record that books it.
  reservation_moved hold(std::uint8_t number, block_number block) {
    reservation_moved confirmed;
    confirmed.reservation.bytes[0] = confirmed.hold.bytes[0] = number;
    confirmed.user = "ann";
    confirmed.state = reservation_state::confirmed;
    confirmed.parts = {place_in(block)};
    recount.take(rules_defined{rules});
    recount.take(items_held{.hold = confirmed.hold, .user = "ann", .parts = confirmed.parts});
    recount.take(stock_moved{block, confirmed.hold, stock_move::held, {}, 1});
    return confirmed;
  }

  bool accepts(const fact& record) {
    recount.take(record);
    return recount.end_entry(rules).empty();
  }

  void scan(block_number block, bool undone = false) {
    recount.take(ticket_scanned{booking, "ann", {block}, "adult", "scan", "door", undone});
    recount.end_entry(rules);
  }

  bool accepts_refund_of_ticket(refund_source source = refund_source::buyer, bool keeps_dependants = false) {
    refund_moved refunded{booking, "ann", "EUR", {}, true};
    refunded.refund.source = source;
    refunded.refund.parts = {place_in(floor_area)};
    refunded.refund.keeps_dependants = keeps_dependants;
    return accepts(refunded);
  }
};

} // namespace

TEST_CASE("group recount: only a used item may outlast its requirement, after its buyer's own change", "[audit]") {
  feed f{{floor_area, parking}};
  SECTION("unused") {
    CHECK_FALSE(f.accepts_refund_of_ticket());
  }
  SECTION("used") {
    f.scan(parking);
    CHECK(f.accepts_refund_of_ticket());
  }
  SECTION("the scan was undone") {
    f.scan(parking);
    f.scan(parking, true);
    CHECK_FALSE(f.accepts_refund_of_ticket());
  }
  SECTION("staff have refunded the ticket") {
    f.scan(parking);
    CHECK_FALSE(f.accepts_refund_of_ticket(refund_source::admin));
  }
  SECTION("another item is used") {
    feed more{{floor_area, parking, dinner}};
    more.scan(dinner);
    CHECK_FALSE(more.accepts_refund_of_ticket());
  }
}

TEST_CASE("group recount: a booking whose record has no parts is an admission until it is refunded", "[audit]") {
  feed f{{}};
  auto old = f.hold(0, floor_area);
  old.parts.clear();
  CHECK(f.accepts(old));
  SECTION("booked") {
    CHECK(f.accepts(f.hold(1, parking)));
  }
  SECTION("refunded") {
    CHECK(f.accepts_refund_of_ticket());
    CHECK_FALSE(f.accepts(f.hold(1, parking)));
    CHECK(f.accepts(f.hold(2, floor_area)));
    CHECK(f.accepts(f.hold(3, dinner)));
  }
}

TEST_CASE("group recount: a booking that was cancelled without a refund record has no items", "[audit]") {
  reservation_moved cancelled;
  cancelled.user = "ann";
  cancelled.state = reservation_state::refund_pending;
  SECTION("its ticket meets no requirement") {
    feed f{{floor_area}};
    CHECK(f.accepts(cancelled));
    CHECK_FALSE(f.accepts(f.hold(1, parking)));
  }
  SECTION("its parking requires no ticket") {
    feed f{{parking}};
    CHECK(f.accepts(cancelled));
    auto later = f.hold(1, floor_area);
    CHECK(f.accepts(later));
    f.booking = later.reservation;
    CHECK(f.accepts_refund_of_ticket());
  }
}

TEST_CASE("group recount: an override also covers what the buyer is paying for", "[audit]") {
  feed f{{floor_area}};
  auto paid = f.hold(1, parking);
  bool is_overridden = GENERATE(false, true);
  CHECK(f.accepts_refund_of_ticket(refund_source::admin, is_overridden));
  CHECK(f.accepts(paid) == is_overridden);
}

TEST_CASE("group recount: an override does not cover a hold that loses nothing by it", "[audit]") {
  feed f{{floor_area}};
  auto paid = f.hold(1, parking);
  items_exchanged other_seat;
  other_seat.reservation = f.booking;
  other_seat.user = "ann";
  other_seat.parts = {feed::place_in(floor_area)};
  other_seat.overrides.which.limits = true;
  CHECK(f.accepts(other_seat));
  CHECK(f.accepts_refund_of_ticket(refund_source::admin));
  CHECK_FALSE(f.accepts(paid));
}

TEST_CASE("group recount: a hold is still checked after a part of it is released", "[audit]") {
  feed f{{}};
  auto paid = f.hold(1, parking);
  CHECK(f.accepts(stock_moved{floor_area, paid.hold, stock_move::released, {}, 1}));
  CHECK_FALSE(f.accepts(paid));
}

TEST_CASE("group recount: a restored booking counts for the buyer to whom it is assigned", "[audit]") {
  feed f{{}};
  auto restored = f.hold(1, floor_area);
  restored.user = "restored";
  restored.restored = true;
  CHECK(f.accepts(restored));
  bool is_assigned = GENERATE(false, true);
  if (is_assigned)
    CHECK(f.accepts(payment_noted{restored.reservation, "ann", "assigned", {}}));
  CHECK(f.accepts(f.hold(2, parking)) == is_assigned);
}

} // namespace group_recount_test
