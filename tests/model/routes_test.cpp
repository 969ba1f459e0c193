// A route that changes something must be used by the model, or be listed here with the reason why not.
#include "base/core/text/ascii.hpp"
#include "model/story.hpp"
#include "support/source_tree.hpp"

#include <catch2/catch.hpp>

#include <fstream>

#include <fnmatch.h>

namespace model_routes_test {

using namespace sluice;
using namespace sluice::model;

const std::vector<const char*> change_no_booking{
    "* /admin/v1/alerts/*",
    "* /admin/v1/backups",
    "* /admin/v1/blocklist*",
    "* /admin/v1/cluster/*",
    "* /admin/v1/keys*",
    "* /admin/v1/log-level",
    "* /admin/v1/payment-accounts/*",
    "* /admin/v1/session",
    "* /admin/v1/staff*",
    "* /admin/v1/webhooks*",
    "* /*/v1/consumers*",
    "PATCH /admin/v1/events/{event}/admission",
    "POST /admin/v1/*/plan",
    "POST /admin/v1/customers/export",
    "POST /admin/v1/customers/sign-out",
    "POST /admin/v1/customers/history",
    "POST /admin/v1/customers/search",
    "POST /admin/v1/event-files/convert",
    "POST /admin/v1/events/{event}/actions/rehearse",
    "POST /admin/v1/events/{event}/actions/warm-up",
    "POST /admin/v1/events/{event}/group-grants",
    "POST /admin/v1/events/{event}/messages",
    "POST /api/v1/door/events/{event}/guests",
    "POST /api/v1/events/{event}/buyer-token",
    "POST /api/v1/events/{event}/queue/heartbeat",
    "POST /api/v1/me/bookings",
    "POST /api/v1/me/link*",
    "POST /api/v1/me/sign-out",
    "POST /plain/{event}",
    "PUT /api/v1/events/{event}/selection",
};

/// The model sends the same command through the series, and through the buyer's return from the provider.
const std::vector<const char*> have_an_equivalent{
    "PUT /admin/v1/events/{event}",
    "POST /api/v1/payments/{account}/webhook",
};

/// They need a restore or a background job.
const std::vector<const char*> need_a_whole_node{
    "POST /admin/v1/deadletters",
    "POST /admin/v1/erasures",
    "POST /admin/v1/events/{event}/actions/book-selections*",
    "POST /admin/v1/events/{event}/actions/delete-finished",
    "POST /admin/v1/events/{event}/actions/reconcile",
    "POST /admin/v1/reservations/{reservation}/assign",
    "POST /api/v1/events/{event}/orders",
};

/// tests/http checks that the description has exactly the node's routes.
std::set<std::string> writing_routes() {
  std::ostringstream text;
  text << std::ifstream{test::source_tree() / "src/api/web/buyer/openapi.json"}.rdbuf();
  auto description = json::parse_json(text.str(), {.values_max = 1'000'000});
  REQUIRE(description);
  std::set<std::string> routes;
  for (const auto& path : description->find("paths")->fields)
    for (const auto& method : path.value.fields)
      if (method.name != "get")
        routes.insert(ascii_upper_case(method.name) + ' ' + path.name);
  return routes;
}

bool is_call_of(std::string route, const std::string& call) {
  for (auto at = route.find('{'); at != std::string::npos; at = route.find('{'))
    route.replace(at, route.find('}') - at + 1, "*");
  return ::fnmatch(route.c_str(), call.c_str(), FNM_PATHNAME) == 0;
}

TEST_CASE("model: it uses every route that changes a booking, with success") {
  auto unused = writing_routes();
  for (const auto* list : {&change_no_booking, &have_an_equivalent, &need_a_whole_node})
    for (const auto* pattern : *list) {
      CAPTURE(pattern);
      CHECK(std::erase_if(unused, [&](const auto& route) { return ::fnmatch(pattern, route.c_str(), 0) == 0; }) > 0);
    }
  for (std::uint64_t seed = 1; seed <= 2'000 && !unused.empty(); ++seed) {
    sale s{dice{seed}};
    play(s, steps_of(seed, s.show));
    for (const auto& call : s.api.accepted())
      std::erase_if(unused, [&](const auto& route) { return is_call_of(route, call); });
  }
  CAPTURE(unused);
  CHECK(unused.empty());
}

} // namespace model_routes_test
