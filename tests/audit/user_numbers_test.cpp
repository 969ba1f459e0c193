#include "services/audit/verify/user_numbers.hpp"

#include <catch2/catch.hpp>

#include <string>

TEST_CASE("user numbers: they follow the order of appearance, and pass to aliases", "[audit]") {
  sluice::audit::user_numbers users;
  for (int round = 0; round < 2; ++round)
    for (std::uint64_t n = 0; n < 5'000; ++n)
      REQUIRE(users.number_of("u" + std::to_string(n)) == n);
  users.rename("u7", "erased");
  users.rename("u8", "u9");
  users.rename("nobody", "unused");
  CHECK(users.number_of("erased") == 7);
  CHECK(users.number_of("u9") == 9);
  CHECK(users.number_of("u7") == 5'000);
  CHECK(users.number_of("u8") == 5'001);
  CHECK(users.number_of("unused") == 5'002);
}
