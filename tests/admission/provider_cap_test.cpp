#include "services/admission/provider_cap.hpp"
#include "services/admission/steering.hpp"

#include <catch2/catch.hpp>

namespace provider_cap_test {

using namespace sluice::admission;
using namespace std::chrono_literals;

namespace {

account_capacity stripe() {
  return {"stripe", 1'200};
}

paying_event rushed(std::uint32_t users_per_minute, std::uint32_t cap = 0) {
  return {.users_per_minute = users_per_minute, .cap = cap, .is_selling = true, .waiting = 5'000};
}

/// -1: the cap stays.
std::int64_t next_cap(const paying_event& e, const account_capacity& account, std::uint64_t others = 0,
                      std::chrono::seconds since_change = 10s) {
  auto advice = advise_cap(e, account, others, since_change);
  return advice ? std::int64_t{advice->users_per_minute} : -1;
}

} // namespace

TEST_CASE("cap: it is in force before the rush, and an idle event takes nothing from others", "[admission][cap]") {
  paying_event idle{.users_per_minute = 60'000, .is_selling = true};
  CHECK(purchase_demand(idle, stripe()) == 0);
  CHECK(next_cap(idle, stripe(), 1'200) == 1'200);
  idle.cap = 1'200;
  CHECK(next_cap(idle, {"stripe", 1'200, 50}, 2'400, 3'600s) == -1);
  auto not_open = rushed(60'000);
  not_open.is_selling = false;
  CHECK(purchase_demand(not_open, stripe()) == 0);
}

TEST_CASE("scenario 15: two sales on one account share its capacity, and 429s lower it", "[admission][cap]") {
  auto sale = rushed(60'000, 1'200);
  auto other = purchase_demand(sale, stripe());
  CHECK(next_cap(sale, stripe(), other) == 600);
  CHECK(next_cap(sale, {"stripe", 1'200, 50}, other) == 300);
  CHECK(advise_cap(sale, stripe(), other, 10s)->why ==
        "payment account stripe allows 1200 purchases a minute, shared with other events");
}

TEST_CASE("cap: the rates of an account's events never add up to more than it allows", "[admission][cap]") {
  auto first = rushed(GENERATE(1U, 100U, 700U, 1'200U, 90'000U));
  auto second = rushed(GENERATE(1U, 500U, 1'100U, 6'000'000U));
  auto rate_of = [](const paying_event& e, const paying_event& other) {
    return std::min<std::int64_t>(e.users_per_minute, next_cap(e, stripe(), purchase_demand(other, stripe())));
  };
  auto sum = rate_of(first, second) + rate_of(second, first);
  CHECK(sum <= 1'200);
  CHECK(sum >= std::min<std::int64_t>(1'199, first.users_per_minute + second.users_per_minute));
}

TEST_CASE("cap: more people are admitted once it is known that only some of them pay", "[admission][cap]") {
  auto sale = rushed(60'000, 1'200);
  sale.admitted_total = sale.active = 1'000; // nobody has reached the checkout yet
  CHECK(checkouts_percent(sale) == 100);
  sale.admitted_total = 5'000;
  sale.checkouts_total = 2'000;
  CHECK(checkouts_percent(sale) == 50);
  CHECK(next_cap(sale, stripe()) == 2'400);
  sale.checkouts_total = 10'000; // everybody tries twice
  CHECK(next_cap(sale, stripe()) == 600);
  sale.checkouts_total = 0;
  CHECK(next_cap(sale, stripe()) == 4'800);
}

TEST_CASE("cap: small changes wait, and it falls sooner than it rises", "[admission][cap]") {
  CHECK(next_cap(rushed(60'000, 1'150), stripe()) == -1);
  CHECK(next_cap(rushed(60'000, 1'150), stripe(), 0, 60s) == 1'200);
  CHECK(next_cap(rushed(60'000, 600), stripe(), 0, 2s) == -1);
  CHECK(next_cap(rushed(60'000, 600), stripe(), 0, 5s) == 1'200);
  CHECK(next_cap(rushed(60'000, 2'400), stripe(), 0, 1s) == 1'200);
}

TEST_CASE("scenario 16: a refused key pauses admission until it works again", "[admission][cap]") {
  CHECK(next_cap(rushed(600), {"", 0, 100, true}) == 1);
  CHECK(next_cap(rushed(600, 1), {"", 0, 100, true}) == -1);
  CHECK(next_cap(rushed(600, 1), {}, 0, 1s) == 0);
  CHECK(next_cap(rushed(600, 1), stripe(), 0, 1s) == 1'200);
}

TEST_CASE("cap: an adaptive queue is not steered while the cap decides its rate", "[admission][cap]") {
  sluice::admission::sale_reading r{.rate = 1, .least = 60, .most = 600, .waiting = 10};
  CHECK(sluice::admission::advise(r));
  r.is_capped = true;
  CHECK_FALSE(sluice::admission::advise(r));
}

} // namespace provider_cap_test
