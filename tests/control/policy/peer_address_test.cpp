// Which peer addresses are refused, and for which nodes.
#include "services/control/policy/peer_address.hpp"

#include <catch2/catch.hpp>

namespace peer_address_test {

using namespace sluice::control;
using outcome = address_decision::action;

TEST_CASE("peer_address: an address needs a host and a port", "[control][addresses]") {
  for (const char* good : {"10.0.0.1:7080", "127.0.0.1:1", "[::1]:7080", "[fd00::10]:7080", "n0.example:7080"})
    CHECK(why_undialable(good).empty());
  for (const char* bad : {"", "10.0.0.1", "10.0.0.1:", ":7080", "10.0.0.1:70800", "http://a:7080", "[fd00::1]"})
    CHECK_THAT(why_undialable(bad), Catch::Contains("host:port"));
  for (const char* any : {"0.0.0.0:7080", "0:7080", "[::]:7080", "[0:0:0:0:0:0:0:0]:7080", "[::ffff:0.0.0.0]:7080"})
    CHECK_THAT(why_undialable(any), Catch::Contains("every interface"));
  CHECK_THAT(why_undialable("10.0.0.1:0"), Catch::Contains("not a port"));
}

TEST_CASE("peer_address: an undialable address is kept out of a cluster", "[control][addresses]") {
  auto joining = decide_address({.address = "0.0.0.0:7080", .is_new = true, .joins = true});
  CHECK(joining.what == outcome::refuse);
  CHECK_THAT(joining.message, Catch::Contains("from --peer-listen") && Catch::Contains("set --peer-address"));
  CHECK(decide_address({.address = "10.0.0.1", .is_explicit = true, .is_new = true}).what == outcome::refuse);
  CHECK(decide_address({.address = "0.0.0.0:7080", .has_peers = true, .previous = "10.0.0.1:7080"}).what ==
        outcome::refuse);
  CHECK(decide_address({.address = "10.0.0.1:7080", .is_new = true, .joins = true}).what == outcome::accept);
}

TEST_CASE("peer_address: a node that ran with such an address, or runs alone, starts", "[control][addresses]") {
  const std::string any = "0.0.0.0:7080";
  CHECK(decide_address({.address = any, .is_new = true}).what == outcome::warn);
  CHECK(decide_address({.address = any, .previous = "127.0.0.1:4000"}).what == outcome::warn);
  CHECK(decide_address({.address = any, .joins = true, .has_peers = true, .previous = any}).what == outcome::warn);
  CHECK(decide_address({.address = any, .joins = true, .has_peers = true}).what == outcome::warn);
}

TEST_CASE("peer_address: a member admits a node only if each can dial the other", "[control][addresses]") {
  CHECK(why_not_admit("10.0.0.2:7080", "a", "10.0.0.1:7080").empty());
  CHECK_THAT(why_not_admit("0.0.0.0:7080", "a", "10.0.0.1:7080"), Catch::Contains("reach the joining node"));
  CHECK_THAT(why_not_admit("10.0.0.2:7080", "a", "0.0.0.0:7080"), Catch::Contains("on 'a', set --peer-address"));
  CHECK(why_not_admit("127.0.0.2:7081", "a", "0.0.0.0:7080").empty());
  CHECK_FALSE(why_not_admit("127.0.0.2:7081", "a", "127.0.0.1").empty());
}

} // namespace peer_address_test
