#include "base/net/request.hpp"
#include "base/net/way_back.hpp"
#include "platform/auth/gate_pass.hpp"
#include "platform/views/site_use.hpp"

#include <catch2/catch.hpp>

namespace gate_test {

using namespace sluice;
using namespace sluice::auth;
using namespace sluice::net;
using namespace sluice::views;

namespace {

key_ring new_ring() {
  return *key_ring::parse(key_ring::generate());
}

const gate_pass pass{{7}, {42}, wall_time_from_ms(1'800'000'000'000)};

} // namespace

TEST_CASE("gate: a pass is good for one event, one epoch and one cluster, as it was given", "[http]") {
  auto ring = new_ring();
  gate_seal here{ring, 1};
  auto text = here.sign(pass);
  auto read = here.verify(text, {7});
  REQUIRE(read);
  CHECK(read->ticket == pass.ticket);
  CHECK(read->given == pass.given);
  CHECK_FALSE(here.verify(text, {8}));
  CHECK_FALSE(gate_seal{ring, 2}.verify(text, {7}));
  CHECK_FALSE(gate_seal{new_ring(), 1}.verify(text, {7}));
  for (std::size_t i = 0; i < text.size(); ++i) {
    auto other = text;
    other[i] = other[i] == '7' ? '8' : '7';
    INFO(other);
    CHECK_FALSE(here.verify(other, {7}));
    CHECK_FALSE(here.verify(text.substr(0, i), {7}));
  }
  CHECK(here.cookie("shop", pass) == "__Host-sluice-shop=" + text + "; Path=/; Secure; HttpOnly; SameSite=None");
}

TEST_CASE("gate: the device in a pass can be neither changed nor removed", "[http]") {
  gate_seal here{new_ring(), 1};
  auto named = pass;
  named.device = "d-00c0ffee00c0ffee";
  auto text = here.sign(named);
  CHECK(here.verify(text, {7}).value().device == named.device);
  auto at = text.find(named.device);
  for (const auto* other : {"", ".", "d-00c0ffee00c0ffef."})
    CHECK_FALSE(here.verify(std::string{text}.replace(at, named.device.size() + 1, other), {7}));
}

TEST_CASE("gate: the way back is on the same site, however it was written", "[http]") {
  CHECK(way_back("to=/a?b=c&d=%20e") == "/a?b=c&d=%20e"); // as nginx puts it there
  CHECK(way_back("to=%2Fa%3Fb%3Dc%26d%3D%2520e") == "/a?b=c&d=%20e");
  CHECK(way_back("x=1&to=/a") == "/a");
  for (const auto* elsewhere : {"", "to=", "to=a", "to=//evil.example", "to=/\\evil.example", "to=%2F%2Fevil.example",
                                "to=https://evil.example", "to=%2Fa%0D%0ASet-Cookie:x", "goto=/a", "to=%2"})
    CHECK(way_back(elsewhere).empty());
}

TEST_CASE("gate: who used the site is told twice, and then no more", "[http]") {
  site_use uses;
  uses.used({3});
  uses.used({130});
  using tickets = std::vector<ticket_number>;
  CHECK(uses.take() == tickets{{3}, {130}});
  uses.used({64});
  CHECK(uses.take() == tickets{{3}, {64}, {130}});
  CHECK(uses.take() == tickets{{64}});
  CHECK(uses.take().empty());
}

TEST_CASE("gate: a cookie is found among others by its whole name", "[http]") {
  request r;
  r.cookie = "a=1; xb=2;b=3; c=; d=4=5";
  CHECK(r.cookie_named("a") == "1");
  CHECK(r.cookie_named("b") == "3");
  CHECK(r.cookie_named("c").empty());
  CHECK(r.cookie_named("d") == "4=5");
  CHECK(r.cookie_named("e").empty());
}

} // namespace gate_test
