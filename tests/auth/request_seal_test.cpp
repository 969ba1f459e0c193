#include "platform/auth/request_seal.hpp"

#include <catch2/catch.hpp>

#include <algorithm>

namespace request_seal_test {

using namespace sluice;
using auth::request_seal;

TEST_CASE("request seal: equal requests have equal fingerprints on every node, and nobody else can make them",
          "[http]") {
  const std::string key(32, 'k');
  request_seal here{{key}};
  request_seal there{{key}};
  request_seal stranger{{std::string(32, 'x')}};
  const std::string card = R"({"card":"4242424242424242","method":"card"})";
  auto sealed = here.seal("key", card);
  CHECK(sealed == there.seal("key", card));
  CHECK(sealed.secret != 0);
  CHECK_FALSE(sealed == here.seal("key", card + " "));
  CHECK(sealed.request != stranger.seal("key", card).request);
  CHECK(sealed.request != auth::plain_fingerprint("key", card).request);
}

TEST_CASE("request seal: what was sealed before a change of secrets is still known", "[http]") {
  const std::string old(32, 'o');
  const std::string young(32, 'y');
  request_seal before{{old}};
  request_seal after{{young, old}};
  auto forms = after.all_forms("key", "body");
  auto is_known = [&](const domain::idempotency& s) { return std::find(forms.begin(), forms.end(), s) != forms.end(); };
  CHECK(is_known(before.seal("key", "body")));
  CHECK(is_known(after.seal("key", "body")));
  CHECK(is_known(auth::plain_fingerprint("key", "body")));
  CHECK(after.seal("key", "body").secret != before.seal("key", "body").secret);
}

} // namespace request_seal_test
