// Causes of errors, as this version and released ones send them.
#include "base/core/error_cause.hpp"

#include <catch2/catch.hpp>

namespace error_cause_test {

using namespace sluice;
using enum error_cause;

TEST_CASE("causes: each has a code, and an unknown one is none", "[core]") {
  for (auto cause : {temporary, key_expired, feature_level, access_code, seats_owned, payment_account, file_missing})
    CHECK(error_cause_named(code_of(cause)) == cause);
  CHECK(error_cause_named("OF_A_NEWER_VERSION") == none);
  CHECK(code_of(error_cause{200}).empty());
}

} // namespace error_cause_test
