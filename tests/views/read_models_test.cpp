// What a node shows of an event whose publications arrive one by one.
#include "platform/views/read_models.hpp"

#include "actors/entity_shell.hpp"
#include "platform/views/json/views.hpp"

#include <catch2/catch.hpp>

#include <algorithm>
#include <functional>

namespace read_models_test {

using namespace sluice;

namespace {

/// A block of two seats, then areas.
std::shared_ptr<const domain::placed_event> hall_of(std::uint32_t blocks) {
  auto hall = std::make_shared<domain::placed_event>();
  for (std::uint32_t number = 1; number <= blocks; ++number) {
    auto& block = hall->blocks.emplace_back();
    block.number = {number};
    block.area = number > 1;
  }
  hall->blocks.front().seats.resize(2);
  return hall;
}

domain::block_update first_seats(seat_index count) {
  domain::block_update u{{1}, {1}, count == 2, {2, 0, 0, 0}, {}};
  for (seat_index s = 0; s < count; ++s)
    u.seats.emplace_back(s, domain::seat_status::available);
  return u;
}

} // namespace

TEST_CASE("read models: an event is shown when its plan, board and blocks have all arrived, in any order") {
  const std::function<void(views::event_view&)> parts[] = {
      [](auto& e) { e.set_plan(hall_of(3)); },
      [](auto& e) { e.apply(7, domain::board_update{}); },
      [](auto& e) { e.apply(7, first_seats(2)); },
      [](auto& e) {
        e.apply(7, domain::block_update{{1}, {2}, true, {}, {}});
      },
      [](auto& e) {
        e.apply(7, domain::block_update{{1}, {3}, true, {50, 0, 0, 0}, {}});
      },
  };
  std::array order{0, 1, 2, 3, 4};
  do {
    views::event_view event{{1}};
    for (auto part : order) {
      REQUIRE_FALSE(event.plan());
      parts[part](event);
    }
    REQUIRE(event.plan());
  } while (std::next_permutation(order.begin(), order.end()));
}

TEST_CASE("read models: an event that lacks a part of a block") {
  views::event_view event{{1}};
  event.set_plan(hall_of(1));
  event.apply(7, domain::board_update{});
  event.apply(7, first_seats(1));
  REQUIRE_FALSE(event.plan());
  SECTION("stays on show once it was whole, also when its file adds a block") {
    event.apply(8, first_seats(2));
    event.set_plan(hall_of(2));
    REQUIRE(event.plan());
    CHECK(event.plan()->has({2}));
  }
  SECTION("does not appear after its removal") {
    event.end();
    event.apply(8, first_seats(2));
    CHECK_FALSE(event.plan());
  }
}

TEST_CASE("read models: a repeated plan is not indexed again") {
  views::event_view event{{1}};
  event.set_plan(hall_of(1));
  event.apply(7, domain::board_update{});
  event.apply(7, first_seats(2));
  auto first = event.plan();
  REQUIRE(first);
  event.set_plan(hall_of(1));
  CHECK(event.plan() == first);
  event.end();
  event.set_plan(hall_of(1));
  CHECK(event.plan());
}

TEST_CASE("read models: an event exists from its definition to its removal, whatever this node has of it") {
  views::read_models models;
  auto publish = [&](domain::publication p) { models.take({}, {{7, actors::box(std::move(p))}}); };
  domain::catalogue_update catalogue;
  auto& entry = catalogue.events.emplace_back();
  entry.slug = "show";
  entry.number = {1};
  publish(catalogue);
  CHECK_FALSE(models.exists("show"));
  entry.defined = true;
  publish(catalogue);
  CHECK(models.exists("show"));
  CHECK_FALSE(models.exists("other"));
  CHECK(models.not_loaded().size() == 1);
  publish(domain::event_removed{{1}});
  publish(catalogue); // it has not heard of that yet
  CHECK_FALSE(models.exists("show"));
  CHECK(models.not_loaded().empty());
}

TEST_CASE("read models: a reply that the board has overtaken keeps its own version") {
  using enum domain::ticket_state;
  views::event_view event{{1}};
  domain::board_update board;
  board.phase = domain::event_phase::open;
  board.now_serving = board.last_ticket = {1};
  event.apply(9, board);
  auto state = GENERATE(waiting, admitted, active);
  auto shown = views::combine(event, {{1}, state}, 7);
  CHECK(shown.state == state);
  CHECK(shown.version == 7);
}

} // namespace read_models_test
