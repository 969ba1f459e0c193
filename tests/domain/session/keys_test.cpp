#include "domain/session/buyer_fixture.hpp"
#include "domain/session/idempotency/key_store.hpp"

#include <catch2/catch.hpp>

namespace keys_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;
using test::buyer_fixture;
using test::refusal_code;

TEST_CASE_METHOD(buyer_fixture, "key_store: a key answers its own request for 24 hours", "[domain][session]") {
  key_store keys;
  const idempotency once{"key", {1, 1}};
  CHECK_FALSE(keys.replay(now.log, once, buyer).has_value());
  hold_reply first;
  first.hold = hold_no(1);
  keys.remember_hold(now.log, once, first);
  CHECK(std::get<hold_reply>(keys.replay(now.log + 24h - 1ms, once, buyer).value()) == first);
  CHECK(refusal_code(keys.replay(now.log + 24h - 1ms, {"key", {2, 2}}, buyer).value()) == errc::idempotency_key_reused);
  CHECK_FALSE(keys.replay(now.log + 24h, once, buyer).has_value());
  CHECK(keys.empty());
}

TEST_CASE_METHOD(buyer_fixture, "key_store: refuses a key that is in use, and new keys when full",
                 "[domain][session]") {
  key_store keys;
  requested.add({.spec = {hold_no(1)}, .once = {"running"}});
  CHECK(refusal_code(keys.replay(now.log, {"running"}, buyer).value()) == errc::idempotency_key_in_use);
  for (std::size_t n = 0; n < key_store::size_max; ++n)
    keys.remember_hold(now.log, {std::to_string(n)}, {});
  CHECK(refusal_code(keys.replay(now.log, {"new"}, buyer).value()) == errc::rate_limited);
  CHECK(refusal_code(keys.replay(now.log, {"0"}, buyer).value()) == errc::ok);
}

TEST_CASE_METHOD(buyer_fixture, "key_store: a repeated payment gets its first answer", "[domain][session]") {
  key_store keys;
  add_reservation(1, 1, reservation_state::failed)->reason = "CARD_DECLINED";
  keys.remember_payment(now.log, {"key"}, reservation_no(1), reservation_state::paying);
  auto repeated = std::get<reservation_reply>(keys.replay(now.log, {"key"}, buyer).value());
  CHECK(repeated.state == reservation_state::paying);
  CHECK(repeated.reason.empty());
  keys.forget_payment(reservation_no(1));
  CHECK(keys.empty());
}

} // namespace keys_test
