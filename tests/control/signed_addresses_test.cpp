// Only a holder of the cluster's key can make a claim.
#include "services/control/signed_addresses.hpp"

#include <catch2/catch.hpp>

namespace signed_addresses_test {

using namespace sluice::control;

TEST_CASE("signed_addresses: claims are accepted only unchanged and with the same key", "[control][addresses]") {
  const std::string key(32, 'k');
  const std::vector<address_claim> claims{{{1}, 101, 3, "10.0.0.1:7080"}, {{2}, 102, 1, "b.example:7080"}};
  auto bytes = sign_addresses(claims, key);
  CHECK(verify_addresses(bytes, key) == claims);
  CHECK_FALSE(verify_addresses(bytes, std::string(32, 'x')));
  CHECK_FALSE(verify_addresses({}, key));
  for (std::size_t i = 0; i < bytes.size(); ++i) {
    auto changed = bytes;
    changed[i] = static_cast<char>(changed[i] ^ 1);
    CHECK_FALSE(verify_addresses(changed, key));
    CHECK_FALSE(verify_addresses(bytes.substr(0, i), key));
  }
}

} // namespace signed_addresses_test
