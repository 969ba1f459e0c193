#include "platform/views/ban_list.hpp"
#include "services/abuse/client_hash.hpp"
#include "services/abuse/proxy_detector.hpp"

#include <catch2/catch.hpp>

#include <algorithm>
#include <vector>

namespace client_hash_test {

using namespace sluice;

namespace {

net::client_address address(const std::string& text) {
  return net::client_address::from(text).value();
}

} // namespace

TEST_CASE("client_hash: a block covers exactly the ids of its addresses", "[abuse]") {
  abuse::client_hash hash{"secret"};
  auto is_covered = [&](const char* listed, const char* one) {
    return std::ranges::any_of(hash.of_listed(listed),
                               [id = hash.of_address(address(one))](const auto& block) { return block.covers(id); });
  };
  for (const auto* listed : {"203.0.113.7", "203.0.113.0/29", "203.0.113.0/24", "203.0.112.0/23", "203.0.0.0/16"}) {
    CHECK(is_covered(listed, "203.0.113.7"));
    CHECK_FALSE(is_covered(listed, "203.1.113.7"));
  }
  CHECK_FALSE(is_covered("203.0.113.0/29", "203.0.113.8"));
  for (const auto* listed : {"2001:db8:1:2::/64", "2001:db8:1::/56", "2001:db8:1::/48", "2001:db8::/40"}) {
    CHECK(is_covered(listed, "2001:db8:1:2::9"));
    CHECK_FALSE(is_covered(listed, "2001:db8:101:2::9"));
  }
  CHECK_FALSE(is_covered("2001:db8:1::/56", "2001:db8:1:102::9"));
  for (const auto* listed : {"10.0.0.0/8", "user:ann", ""})
    CHECK(hash.of_listed(listed).empty());
}

TEST_CASE("client_hash: ids depend on the secret, and their text reads back", "[abuse]") {
  auto id = abuse::client_hash{"secret"}.of_address(address("203.0.113.7"));
  CHECK(id != abuse::client_hash{"other"}.of_address(address("203.0.113.7")));
  for (const auto& one : {id, domain::client_id{id.network}, domain::client_id{1, 0}})
    CHECK(views::hashed_client_in(views::hashed_client_text(one)) == one);
  for (const auto* text :
       {"hash:", "hash:1234567", "hash:12345678-", "hash:12345678-123", "hash:00000000", "user:12345678"})
    CHECK_FALSE(views::hashed_client_in(text));
}

TEST_CASE("proxy_detector: it suspects only local addresses, on a node that has seen few", "[abuse]") {
  abuse::proxy_detector detector;
  steady_time now{};
  net::request r;
  r.host = "localhost:8080";
  auto is_proxy = [&](const char* peer, const char* forwarded_for = "") {
    const net::address_range trusted[] = {net::address_range::from("10.0.0.1").value()};
    r.peer = address(peer);
    r.forwarded_for = forwarded_for;
    return detector.is_proxy(net::real_client(r.peer, forwarded_for, trusted), r, now);
  };
  CHECK(is_proxy("172.17.0.1"));
  CHECK(is_proxy("10.0.0.1", "198.51.100.1, 10.0.0.2"));
  CHECK_FALSE(is_proxy("10.0.0.1", "10.0.0.2"));
  CHECK_FALSE(is_proxy("203.0.113.7", "198.51.100.1"));
  CHECK_FALSE(is_proxy("10.0.0.1", "198.51.100.1, 203.0.113.7"));

  CHECK_FALSE(is_proxy("127.0.0.1"));
  r.origin = "http://localhost:8080";
  CHECK_FALSE(is_proxy("127.0.0.1"));
  r.origin = "https://tickets.example";
  CHECK(is_proxy("127.0.0.1"));
  r.host = "tickets.example";
  CHECK(is_proxy("127.0.0.1"));

  for (std::size_t n = 0; n <= abuse::proxy_detector::proxies_max; ++n)
    detector.note(address("198.51.100." + std::to_string(n)), now);
  CHECK_FALSE(is_proxy("172.17.0.1"));
  now += abuse::proxy_detector::memory;
  CHECK(is_proxy("172.17.0.1"));
}

} // namespace client_hash_test
