#include "services/admission/steering.hpp"

#include <catch2/catch.hpp>

namespace steering_test {

using namespace sluice::admission;

TEST_CASE("steering: halved on trouble, up by a twentieth while people wait and all is well", "[node][steering]") {
  sale_reading r;
  r.rate = r.most = 600;
  r.least = 60;
  r.waiting = 100;
  r.active = 200;
  CHECK_FALSE(advise(r));
  r.payments_open = 100; // half of those inside
  CHECK_FALSE(advise(r));
  r.payments_open = 101;
  CHECK(advise(r) == steering_advice{300, "101 payments are under way"});
  r.payments_open = 0;
  r.load_percent = 90;
  r.rate = 100;
  CHECK(advise(r) == steering_advice{60, "the node is busy to 90 %"});
  r.rate = 60;
  CHECK_FALSE(advise(r)); // slower is not allowed
  r.load_percent = 89;
  CHECK(advise(r)->users_per_minute == 90);
  r.rate = 590;
  CHECK(advise(r)->users_per_minute == 600);
  r.waiting = 0;
  CHECK_FALSE(advise(r));
  r.is_provider_away = true;
  CHECK(advise(r) == steering_advice{295, "the payment provider does not answer"});
  r.is_provider_away = false;
  r.payment_took = std::chrono::seconds{9};
  CHECK(advise(r)->why == "payments take 9 seconds a step");
  r.payment_took = {};
  r.is_shop_well = false;
  CHECK(advise(r)->why == "the system behind the line is not well");
  r.is_shop_well = true;
  r.is_moving = true;
  CHECK(advise(r)->why == "events are moving between partitions");
}

TEST_CASE("steering: no faster while the room is full or buyers are slow to pay", "[node][steering]") {
  using namespace std::chrono_literals;
  sale_reading r;
  r.rate = r.waiting = 100;
  r.most = 600;
  r.active_most = 200;
  r.hold_lasts = 300s;
  r.active = 190;
  CHECK_FALSE(advise(r));
  r.active = 189;
  CHECK(advise(r));

  checkout_time checkout;
  checkout_time::clock::time_point t0{};
  CHECK(checkout.note(t0, 100, 500) == 0s);
  CHECK(checkout.note(t0 + 30s, 100, 520) == 0s);
  r.hold_to_payment = checkout.note(t0 + 60s, 100, 550);
  CHECK(r.hold_to_payment == 120s);
  CHECK(advise(r));
  r.hold_to_payment = checkout.note(t0 + 120s, 100, 560);
  CHECK(r.hold_to_payment == 600s);
  CHECK_FALSE(advise(r));
  SECTION("a few holds say nothing") {
    CHECK(checkout.note(t0 + 180s, 19, 560) == 0s);
  }
  SECTION("after a gap it begins anew") {
    CHECK(checkout.note(t0 + 1h, 100, 560) == 0s);
  }
}

} // namespace steering_test
