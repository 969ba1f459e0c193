// The index of seats by id, against a search through all of them.
#include "platform/views/seat_finder.hpp"

#include <catch2/catch.hpp>

#include <map>
#include <random>

namespace seat_finder_test {

using namespace sluice;

TEST_CASE("seat_finder: it finds the first seat with an id that is not retired", "[views]") {
  auto seats = GENERATE(0U, 1U, 7U, 64U, 500U);
  std::mt19937 random{seats};
  domain::placed_event placed;
  std::map<std::string, views::seat_finder::position> model;
  for (std::uint32_t number = 1; number <= 3; ++number) {
    auto& block = placed.blocks.emplace_back();
    block.number = {number};
    for (seat_index s = 0; s < seats; ++s) {
      auto& seat = block.seats.emplace_back();
      seat.id = std::to_string(random() % 2'000);
      seat.retired = random() % 5 == 0;
      if (!seat.retired)
        model.try_emplace(seat.id, block.number, s);
    }
  }
  views::seat_finder finder{placed};
  std::map<std::string, views::seat_finder::position> found;
  for (int id = 0; id < 2'000; ++id)
    if (auto position = finder.find(std::to_string(id)))
      found.emplace(std::to_string(id), *position);
  CHECK(found == model);
  CHECK_FALSE(finder.find(""));
}

} // namespace seat_finder_test
