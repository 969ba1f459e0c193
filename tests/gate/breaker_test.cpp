#include "api/gate/proxy/breaker.hpp"

#include <catch2/catch.hpp>

#include <string>

namespace breaker_test {

using namespace std::chrono_literals;
using sluice::gate::breaker;

constexpr breaker::time_point t0{};

TEST_CASE("breaker: neither one visitor nor one page opens it", "[gate]") {
  bool same_visitor = GENERATE(true, false);
  breaker b;
  for (int i = 0; i < 100; ++i) {
    auto n = std::to_string(i);
    CHECK_FALSE(b.on_unanswered(t0, same_visitor ? "ann" : n, (same_visitor ? "/page/" : "/page?id=") + n));
  }
  CHECK(b.may_try(t0));
}

TEST_CASE("breaker: different visitors who get no response from different pages open it", "[gate]") {
  breaker b;
  for (const std::string n : {"1", "2", "3", "4"})
    CHECK_FALSE(b.on_unanswered(t0, n, "/" + n));
  SECTION("in a row") {
    CHECK(b.on_unanswered(t0, "5", "/5"));
    CHECK_FALSE(b.may_try(t0));
  }
  SECTION("not with a response in between") {
    CHECK_FALSE(b.on_answered());
    CHECK_FALSE(b.on_unanswered(t0, "5", "/5"));
    CHECK(b.may_try(t0));
  }
}

TEST_CASE("breaker: a site that refuses connections is tried once per pause", "[gate]") {
  breaker b;
  for (std::size_t i = 1; i <= breaker::failures_max; ++i)
    CHECK(b.on_connect_failed(t0) == (i == breaker::failures_max));
  auto later = t0 + breaker::pause;
  CHECK_FALSE(b.may_try(later - 1ms));
  CHECK(b.may_try(later));
  CHECK_FALSE(b.may_try(later));
  SECTION("a failed trial continues the same outage") {
    CHECK_FALSE(b.on_connect_failed(later + 1s));
    CHECK_FALSE(b.may_try(later + breaker::pause));
  }
  SECTION("a trial that meets a broken page does not keep the others out") {
    b.on_connected();
    CHECK_FALSE(b.on_unanswered(later, "ann", "/broken"));
    CHECK(b.may_try(later));
    CHECK(b.on_answered());
    CHECK_FALSE(b.on_answered());
  }
}

} // namespace breaker_test
