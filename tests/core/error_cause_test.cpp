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

TEST_CASE("causes: the wording counts only where a node has sent no cause", "[core]") {
  CHECK(received_cause(none, "partition 3 has no leader right now; try again") == temporary);
  CHECK(received_cause(none, "1 seat is held or sold and would be taken from its owner: 'A-1-1'") == seats_owned);
  CHECK(received_cause(none, "seats are sold; removing it forgets them (force)") == seats_owned);
  CHECK(received_cause(none, "would be refused by the payment account shop: too small") == payment_account);
  CHECK(received_cause(none, "seats are held or being paid for; close it and wait") == none);
  CHECK(received_cause(access_code, "the key expired at noon") == access_code);
}

} // namespace error_cause_test
