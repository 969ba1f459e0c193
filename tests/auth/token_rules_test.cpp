// The times of tokens and gate passes, with right and wrong clocks.
#include "platform/auth/token_rules.hpp"

#include <catch2/catch.hpp>

namespace token_rules_test {

using namespace sluice;
using namespace sluice::auth;
using namespace std::chrono_literals;

constexpr wall_time now{1'800'000'000s};

TEST_CASE("token rules: an admission token has its visit's times unless the clock contradicts them", "[http][tokens]") {
  token_times visit{now - 4min, now + 6min};
  CHECK(admission_token_times(now, visit, 10min, false) == visit);
  CHECK(admission_token_times(now - 4min - 30s, visit, 10min, false) == visit);
  for (auto error : {8h, -8h})
    CHECK(admission_token_times(now, {now + error, now + error + 10min}, 1min, false) == token_times{now, now + 10min});
  token_times renewed{now - 3h, now + 10min};
  CHECK(admission_token_times(now, renewed, 10min, true) == renewed);
  for (bool is_renewed : {true, false})
    CHECK(admission_token_times(now, {now - 3h, now + 8h}, 10min, is_renewed) == token_times{now, now + 10min});
}

TEST_CASE("token rules: a token expires after the grace, but not while its ticket may be live", "[http][tokens]") {
  auto ended = [] { return false; };
  CHECK_FALSE(has_expired(now, now + 29s, ended));
  CHECK(has_expired(now, now + 30s, ended));
  CHECK_FALSE(has_expired(now, now + 1000h, [] { return true; }));
}

TEST_CASE("token rules: no wrong clock turns a user id into proof of identity", "[http][tokens]") {
  CHECK_FALSE(lacks_proof(false, now, {}, now));
  for (auto error : {-8h, 0h, 8h}) {
    CHECK(lacks_proof(false, now + error, now, now));
    CHECK(lacks_proof(false, now, now + error, now));
    CHECK_FALSE(lacks_proof(true, now + error, now, now));
    CHECK_FALSE(lacks_proof(true, now, now + error, now));
  }
  SECTION("tokens of version 0.2") {
    CHECK(lacks_proof({}, now - 1s, now, now));
    CHECK_FALSE(lacks_proof({}, now + 1s, now, now));
    CHECK(lacks_proof({}, now + 8h, now, now));
    CHECK_FALSE(lacks_proof({}, now + 8h, now + 8h, now));
  }
}

TEST_CASE("token rules: a gate pass from the future is not fresh", "[http][tokens]") {
  CHECK(is_fresh_pass(now - 4s, now));
  CHECK(is_fresh_pass(now + 2s, now));
  CHECK_FALSE(is_fresh_pass(now - 5s, now));
  CHECK_FALSE(is_fresh_pass(now + 8h, now));
}

} // namespace token_rules_test
