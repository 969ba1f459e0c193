#include "api/gate/access/public_routes.hpp"

#include <catch2/catch.hpp>

namespace public_routes_test {

using sluice::gate::is_public_route;

TEST_CASE("public routes: visitors' routes pass", "[gate]") {
  for (const auto* target :
       {"/", "/?event=shop&to=/../a", "/readyz", "/pages/app.js", "/plain", "/api/v1/events",
        "/api/v1/events/shop/queue/stream?token=a.b.c", "/api/v1/reservations/1", "/api/v1/payments/stripe/webhook",
        "/api/v1/payments/toss/return/1?result=success&paymentKey=k"}) {
    INFO(target);
    CHECK(is_public_route(target));
  }
}

TEST_CASE("public routes: operators' routes and unknown ones do not pass, in any spelling", "[gate]") {
  for (const auto* target :
       {"/metrics", "/admin/v1/keys", "/api/v1/feed?limit=1", "/api/v1/feed/1", "/api/v1/consumers/a/members/b/feed",
        "/api/v1/added-later", "/api/v1/events-of-operators", "/api/v1/%66eed", "//api/v1/feed",
        "/api/v1/events/../feed", "/api/v1/events/%2e%2e%2ffeed", "/admin/v1/events/..%2f..%2f..%2fpages",
        "/api/v1/feed?/pages/"}) {
    INFO(target);
    CHECK_FALSE(is_public_route(target));
  }
}

} // namespace public_routes_test
