// A node's cache of an identity provider's keys, with downloads and time under the test's control.
#include "platform/auth/identity_keys.hpp"

#include <catch2/catch.hpp>

namespace identity_keys_test {

using namespace sluice;
using namespace sluice::auth;
using namespace std::chrono_literals;

namespace {

std::string key_set(const std::string& id) {
  return R"({"keys":[{"kty":"oct","k":"AA"},{"kty":"OKP","crv":"Ed25519","kid":")" + id +
         R"(","x":"GrxgKQRapSoSRiDBWhNuvKpVGsUY3Ae7ZHKCd8L5Gks"}]})";
}

struct cached_provider {
  cached_provider() {
    event.provider.jwks_url = "https://id.example/keys";
    cache.connect({.download = [this](const std::string&, auto done) { downloads.push_back(std::move(done)); },
                   .now = [this] { return now; },
                   .warn = [this](const std::string& line) { log.push_back(line); }});
  }

  std::string known() {
    auto found = cache.keys_of(event);
    return found.keys.empty() ? "none" : found.keys.front().id();
  }

  bool await() {
    return cache.await_download(event.provider.jwks_url, [this] { ++resumed; });
  }

  void respond(const result<std::string>& body) {
    REQUIRE(downloads.size() == 1);
    std::exchange(downloads, {}).front()(body);
  }

  identity_keys cache;
  domain::event_definition event;
  identity_keys::time_point now;
  std::vector<std::function<void(result<std::string>)>> downloads;
  std::vector<std::string> log;
  int resumed = 0;
};

} // namespace

TEST_CASE("identity_keys: requests share one download, and unknown keys cannot flood the provider", "[auth]") {
  cached_provider p;
  CHECK(p.known() == "none");
  CHECK(p.await());
  CHECK(p.await());
  p.respond(key_set("first"));
  CHECK(p.resumed == 2);
  CHECK(p.known() == "first");
  p.now += 4s;
  CHECK_FALSE(p.await());
  p.now += 1s;
  CHECK(p.await());
  p.respond(key_set("second"));
  CHECK(p.known() == "second");
  CHECK(p.downloads.empty());
}

TEST_CASE("identity_keys: keys are refreshed in the background, and outlast an outage for a day", "[auth]") {
  cached_provider p;
  p.known();
  p.respond(key_set("first"));
  for (int hour = 1; hour < 24; ++hour) {
    p.now += 1h;
    CHECK(p.known() == "first");
    p.respond(hour % 2 == 0 ? result<std::string>{errc::timed_out, "no answer"} : std::string{"<html>"});
  }
  CHECK(p.cache.keys_of(p.event).failure == "the response is not JSON");
  p.now += 1h;
  CHECK(p.known() == "none");
  p.respond(key_set("second"));
  CHECK(p.known() == "second");
  CHECK(p.cache.keys_of(p.event).failure.empty());
  REQUIRE(p.log.size() == 2);
  CHECK(p.log[0].starts_with("identity.keys-unavailable"));
  CHECK(p.log[1].starts_with("identity.keys-back"));
}

} // namespace identity_keys_test
