#include "base/net/client_address.hpp"
#include "platform/views/ban_list.hpp"

#include <catch2/catch.hpp>

namespace client_address_test {

using namespace sluice;
using net::address_range;
using net::client_address;
using views::ban_list;

namespace {

client_address at(std::string_view text) {
  return client_address::from(text).value();
}

} // namespace

TEST_CASE("client address: as people and proxies write it", "[http][limits]") {
  for (const auto* text : {"192.0.2.7", "192.0.2.7:443", " 192.0.2.7 ", "\"192.0.2.7\"", "::ffff:192.0.2.7"})
    CHECK(at(text).text() == "192.0.2.7");
  for (const auto* text : {"2001:db8::7", "[2001:db8::7]", "[2001:db8::7]:443"})
    CHECK(at(text).text() == "2001:db8::7");
  for (const auto* text : {"", "unknown", "_hidden", "192.0.2", "1.2.3.4.5", "999.1.1.1"})
    CHECK_FALSE(client_address::from(text));
  CHECK(at("127.8.9.1").is_loopback());
  CHECK(at("::1").is_loopback());
  CHECK_FALSE(at("192.0.2.7").is_loopback());
  CHECK(at("192.0.2.7").network(24, 48).text() == "192.0.2.0");
  CHECK(at("2001:db8:1:2:3::7").network(24, 64).text() == "2001:db8:1:2::");
}

TEST_CASE("client address: ranges", "[http][limits]") {
  auto range = address_range::from("10.1.2.3/8");
  REQUIRE(range);
  CHECK(range->text() == "10.0.0.0/8");
  CHECK(range->has(at("10.200.0.1")));
  CHECK_FALSE(range->has(at("11.0.0.1")));
  CHECK(address_range::from("2001:db8::/32")->has(at("2001:db8:ffff::1")));
  CHECK(address_range::from("0.0.0.0/0")->has(at("8.8.8.8")));
  CHECK_FALSE(address_range::from("0.0.0.0/0")->has(at("2001:db8::1")));
  for (const auto* text : {"10.0.0.0/33", "10.0.0.0/", "10.0.0.0/x", "::/129", "ten/8", ""})
    CHECK_FALSE(address_range::from(text));
}

TEST_CASE("client address: only named proxies are believed", "[http][limits]") {
  std::vector<address_range> trusted{*address_range::from("10.0.0.0/8"), *address_range::from("127.0.0.1")};
  auto client = [&](std::string_view peer, std::string_view forwarded) {
    return net::real_client(at(peer), forwarded, trusted).text();
  };
  CHECK(client("203.0.113.1", "1.1.1.1") == "203.0.113.1"); // whoever says so is no proxy of ours
  CHECK(client("127.0.0.1", "203.0.113.1") == "203.0.113.1");
  CHECK(client("127.0.0.1", "1.1.1.1, 203.0.113.1") == "203.0.113.1"); // the first was made up
  CHECK(client("127.0.0.1", "1.1.1.1,203.0.113.1,10.0.0.9") == "203.0.113.1");
  CHECK(client("127.0.0.1", "") == "127.0.0.1");
  CHECK(client("127.0.0.1", "203.0.113.1, unknown") == "127.0.0.1");
  CHECK(client("127.0.0.1", "10.0.0.1, 10.0.0.2") == "10.0.0.1");
  CHECK(client("64:ff9b::203.0.113.1", "") == "203.0.113.1");
  CHECK(client("127.0.0.1", "64:ff9b::cb00:7101") == "203.0.113.1");
  CHECK(client("64:ff9b::127.0.0.1", "203.0.113.1") == "64:ff9b::7f00:1");
}

TEST_CASE("ban list: addresses, networks, people and devices", "[http][limits]") {
  auto now = wall_time_from_ms(1'000'000);
  auto later = now + std::chrono::hours{1};
  ban_list list{{{"192.0.2.7", later, "", ""},
                 {"203.0.113.0/24", later, "", ""},
                 {"2001:db8::/48", later, "", ""},
                 {"user:ann", later, "", ""},
                 {"device:d-1", now, "", ""}}};
  auto finds = [&](std::string_view user, std::string_view device, const char* address) {
    const auto* ban = list.find(user, device, at(address), now);
    return ban == nullptr ? std::string{} : ban->client;
  };
  CHECK(finds("ben", "", "192.0.2.7") == "192.0.2.7");
  CHECK(finds("ben", "", "192.0.2.8").empty());
  CHECK(finds("ben", "", "203.0.113.99") == "203.0.113.0/24");
  CHECK(finds("ben", "", "2001:db8:0:7::1") == "2001:db8::/48");
  CHECK(finds("ann", "", "192.0.2.8") == "user:ann");
  CHECK(finds("ben", "d-1", "192.0.2.8").empty()); // over
  CHECK(views::client_text("203.0.113.9/24") == "203.0.113.0/24");
  CHECK(views::client_text("user:") == "");
  CHECK(views::client_text("ann") == "");
  CHECK(views::is_wide_network("203.0.0.0/16"));
  CHECK(views::is_wide_network("2001:db8::/32"));
  CHECK_FALSE(views::is_wide_network("203.0.113.0/24"));
  CHECK_FALSE(views::is_wide_network("user:10.0.0.0/8"));
}

} // namespace client_address_test
