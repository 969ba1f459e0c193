#include "api/gate/access/access_check.hpp"
#include "api/gate/access/node_replies.hpp"
#include "api/gate/access/recent_visitors.hpp"
#include "api/gate/access/unreturned_tokens.hpp"

#include <catch2/catch.hpp>

#include <random>
#include <set>
#include <vector>

namespace access_check_test {

using namespace sluice::gate;
using namespace std::chrono_literals;
using step = access_step;
using reply = node_reply;

namespace {

/// The steps after the check, for these replies.
std::vector<step> steps_for(const request_facts& request, const std::vector<reply>& replies) {
  access_check access{request};
  std::vector<step> steps;
  for (auto r : replies) {
    access.on(r, false);
    steps.push_back(access.step());
  }
  REQUIRE(access.is_decided());
  return steps;
}

std::optional<said> node_response(std::mt19937& random) {
  constexpr unsigned statuses[] = {0,   200, 200, 202, 202, 204, 302, 400, 401,
                                   401, 401, 403, 403, 404, 409, 410, 429, 503};
  constexpr const char* bodies[] = {R"({"token":"t"})",
                                    R"({"token":"t"})",
                                    R"({"code":"NOT_ADMITTED"})",
                                    R"({"code":"CLIENT_BLOCKED"})",
                                    R"({"code":"FORBIDDEN"})",
                                    R"({"code":"NODE_NOT_READY"})",
                                    R"({"code":"EVENT_NOT_OPEN"})",
                                    "<html>"};
  auto status = statuses[random() % std::size(statuses)];
  if (status == 0)
    return std::nullopt;
  said response;
  response.result(status);
  response.body() = bodies[random() % std::size(bodies)];
  if (random() % 4 == 0)
    response.set("X-Gate-Unattended", "true");
  return response;
}

} // namespace

TEST_CASE("access check: what each kind of request gets", "[gate]") {
  struct row {
    const char* name;
    request_facts request;
    std::vector<reply> replies;
    std::vector<step> steps;
  };

  constexpr auto page = client_kind::page;
  const std::vector<reply> queued{reply::no_place, reply::waiting, reply::waiting};
  const row rows[] = {
      {"a form with a visit", {.kind = page, .is_safe = false}, {reply::admitted}, {step::forward}},
      {"a page view without", {.kind = page}, {reply::no_place}, {step::to_waiting_page}},
      {"a form without", {.kind = page, .is_safe = false}, {reply::no_place}, {step::refuse_form}},
      {"an image without", {.kind = client_kind::script}, {reply::no_place}, {step::relay}},
      {"a blocked browser", {.kind = page}, {reply::blocked}, {step::refuse_blocked}},
      {"a blocked program", {}, {reply::blocked}, {step::relay}},
      {"a published pass", {.kind = page}, {reply::overshared}, {step::refuse_overshared}},
      {"a mistyped event", {.kind = page}, {reply::no_event}, {step::refuse_no_event}},
      {"a download", {}, {reply::no_place}, {step::deferred}},
      {"a call-back", {.is_safe = false}, {reply::no_place}, {step::deferred}},
      {"a client that can return", {.can_return = true}, queued, {step::join, step::claim, step::too_early}},
      {"an early retry", {.has_place = true}, {reply::waiting, reply::waiting}, {step::claim, step::too_early}},
      {"a postponed sale", {.has_place = true}, {reply::no_place, reply::postponed}, {step::claim, step::too_early}},
      {"a token whose visit ended",
       {.has_place = true},
       {reply::no_place, reply::no_place, reply::waiting, reply::admitted},
       {step::claim, step::join, step::claim, step::forward}},
      {"a monitor", {.can_return = true}, {reply::no_place, reply::withheld}, {step::join, step::deferred}},
      {"a closed sale", {.can_return = true}, {reply::no_place, reply::refused}, {step::join, step::relay}},
      {"too large to hold, with room", {.cannot_be_held = true}, {reply::admitted}, {step::forward}},
      {"too large to hold", {.cannot_be_held = true}, {reply::no_place}, {step::refuse_hold}},
      {"a feed reader", {.kind = page, .names_browser = false}, {reply::no_place}, {step::refuse_unattended}},
      {"a crawler", {.kind = page}, {reply::unattended}, {step::refuse_unattended}},
      {"an API client with a robot's name",
       {.can_return = true},
       {reply::unattended, reply::waiting, reply::waiting},
       {step::join, step::claim, step::too_early}},
      {"a visitor during a restart", {.was_admitted = true}, {reply::unreachable}, {step::forward_admitted}},
      {"a visitor whose visit has ended",
       {.kind = page, .was_admitted = true},
       {reply::no_place},
       {step::to_waiting_page}},
      {"fail-closed", {}, {reply::unreachable}, {step::refuse_unavailable}},
      {"fail-open", {.fails_open = true}, {reply::unreachable}, {step::forward_unchecked}},
      {"fail-open, but only busy", {.fails_open = true}, {reply::busy}, {step::refuse_unavailable}},
  };
  for (const auto& r : rows) {
    INFO(r.name);
    CHECK(steps_for(r.request, r.replies) == r.steps);
  }
}

TEST_CASE("access check: whatever the nodes answer, nothing slips through and nothing lost looks delivered", "[gate]") {
  std::set<step> outcomes;
  for (unsigned seed = 0; seed < 5'000; ++seed) {
    CAPTURE(seed);
    std::mt19937 random{seed};
    auto one_in = [&](unsigned n) { return random() % n == 0; };
    request_facts request{static_cast<client_kind>(std::min<unsigned>(random() % 6, 2)),
                          one_in(2),
                          one_in(2),
                          one_in(8),
                          one_in(2),
                          one_in(2),
                          one_in(4)};
    access_check access{request};
    auto holds = random() % 3;
    auto calls_max = 4 + holds;
    unsigned joins = 0;
    step call{};
    reply last{};
    std::optional<said> response;
    for (unsigned calls = 0; !access.is_decided(); ++calls) {
      REQUIRE(calls < calls_max);
      call = access.step();
      joins += call == step::join ? 1 : 0;
      response = node_response(random);
      last = call == step::join && one_in(8) ? reply::withheld : reply_to(call, response);
      access.on(last, holds > 0);
      holds -= call == step::claim && holds > 0 ? 1 : 0;
    }
    auto outcome = access.step();
    outcomes.insert(outcome);
    REQUIRE(joins <= (request.kind == client_kind::program ? 1U : 0U));
    bool is_admitted = response && call != step::join && response->result_int() == (call == step::check ? 204U : 200U);
    REQUIRE((outcome == step::forward) == is_admitted);
    bool stays = request.was_admitted && call == step::check && (last == reply::unreachable || last == reply::busy);
    REQUIRE((outcome == step::forward_admitted) == stays);
    REQUIRE((outcome == step::forward_unchecked) == (last == reply::unreachable && request.fails_open && !stays));
    if (outcome == step::relay)
      REQUIRE(response->result_int() >= 400);
    if (outcome == step::to_waiting_page)
      REQUIRE(request.is_safe);
  }
  CHECK(outcomes.size() == static_cast<std::size_t>(step::refuse_unavailable) - static_cast<std::size_t>(step::claim));
}

TEST_CASE("unreturned tokens: only a client that ignores its tokens runs out of places", "[gate]") {
  constexpr unreturned_tokens::time_point t0{};
  unreturned_tokens places;
  for (std::uint64_t token = 1; token <= 100; ++token) {
    REQUIRE(places.reserve("careful", t0));
    places.settle("careful", token);
    places.note_return("careful", token);
    REQUIRE(places.reserve("refused", t0));
    places.settle("refused", 0);
    bool is_reserved = places.reserve("monitor", t0);
    REQUIRE(is_reserved == (token <= unreturned_tokens::places_max));
    if (is_reserved)
      places.settle("monitor", token);
    places.note_return("monitor", 1'000); // a neighbour's
  }
  CHECK_FALSE(places.reserve("monitor", t0 + unreturned_tokens::remembered - 1s));
  CHECK(places.reserve("monitor", t0 + unreturned_tokens::remembered));
}

TEST_CASE("recent visitors: a visitor is known for the visit's timeout, or until a node refuses them", "[gate]") {
  constexpr recent_visitors::time_point t0{};
  recent_visitors known;
  known.note_admitted(1, {7, 90s, true}, t0);
  known.note_admitted(2, {8, 90s, true}, t0 + 70s);
  CHECK(known.find(1, t0 + 89s)->ticket == 7);
  CHECK_FALSE(known.find(1, t0 + 90s));
  CHECK(known.find(2, t0 + 90s));
  known.note_admitted(3, {9, 90s, true}, t0 + 70s);
  known.note_ended(3, t0 + 71s);
  known.note_admitted(3, {9, 90s, true}, t0 + 72s); // an image of its last page
  CHECK(known.find(3, t0 + 80s));
  CHECK_FALSE(known.find(3, t0 + 81s));
  known.forget(2);
  CHECK_FALSE(known.find(2, t0 + 90s));
}

} // namespace access_check_test
