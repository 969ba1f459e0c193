// What reaches the payment provider from a node that has just started.
#include "services/payments/provider_books.hpp"

#include <catch2/catch.hpp>

namespace provider_books_test {

using namespace sluice;

TEST_CASE("node: an authorisation waits until its seats can be named, an inquiry does not", "[node]") {
  struct counting final : actors::provider_port {
    void call(actors::provider_request, std::function<void(domain::provider_answer)>) override { ++calls; }

    int calls = 0;
  } provider;

  views::read_models models;
  payments::provider_front front{provider, models};
  actors::provider_request request;
  request.step = domain::charge_step::authorise;
  request.parts.emplace_back();
  domain::charge_patience patience;
  domain::charge what;
  what.step = request.step;
  domain::charge_course course{patience, what, false};
  auto first = course.begin();
  std::optional<domain::charge_move> next;
  front.call(request, [&](const domain::provider_answer& a) { next = course.on({}, a); });
  CHECK(provider.calls == 0);
  REQUIRE(next);
  CHECK(next->what == first.what);
  request.inquire = true;
  front.call(request, {});
  CHECK(provider.calls == 1);
}

} // namespace provider_books_test
