// The layout of a hall and the choice of seats in it, by example and against an exhaustive model.
#include "domain/event/seating/seat_finder.hpp"
#include "domain/seating/drawn_hall.hpp"

#include <catch2/catch.hpp>

#include <algorithm>
#include <limits>
#include <optional>
#include <random>
#include <set>
#include <tuple>

namespace seat_finder_test {

using namespace sluice;
using namespace sluice::domain;
using test::drawn_block;
using test::hall_of;
using test::placed_hall;

namespace {

/// The ids of the chosen seats, or the error's code.
std::string best_in(const std::vector<std::string>& rows, const seat_request& request,
                    std::optional<plan_point> focal_point = std::nullopt) {
  auto d = hall_of({drawn_block("A", rows)});
  d.focal_point = focal_point;
  auto placed = placed_hall(d);
  seat_finder finder{lay_out(placed)};
  seat_index next = 0;
  for (const auto& row : rows)
    for (char c : row)
      if (c != '|')
        finder.set_free({{1}, next++}, c != 'x');
  auto choice = finder.find(request);
  std::string ids{choice.why == errc::ok ? "" : code_of(choice.why)};
  for (auto seat : choice.seats)
    ids += (ids.empty() ? "" : " ") + placed.blocks[0].seats[seat.seat].id;
  return ids;
}

/// 1 for each seat that starts a segment.
std::string segment_starts(const event_definition& d) {
  std::string starts;
  for (const auto& seat : lay_out(placed_hall(d)).seats)
    starts += seat.starts_segment ? '1' : '0';
  return starts;
}

/// Tries every run of seats, and keeps no index.
struct model {
  hall_layout layout;
  std::vector<bool> free;

  using rank = std::tuple<std::int64_t, std::int64_t, std::int64_t, std::int64_t, std::size_t>; // less is better
  using point = std::pair<std::int64_t, std::int64_t>;

  bool are_adjacent(std::size_t first, std::size_t last) const {
    for (auto i = first + 1; i <= last; ++i)
      if (i >= free.size() || layout.seats[i].starts_segment)
        return false;
    return true;
  }

  bool is_open(std::size_t i) const { return free[i] && layout.seats[i].kind == seat_kind::standard; }

  point middle(std::size_t first, std::size_t size) const {
    const auto& a = layout.seats[first + (size - 1) / 2];
    const auto& b = layout.seats[first + size / 2];
    return {a.x + b.x, a.y + b.y};
  }

  std::int64_t singles_beside(std::size_t first, std::size_t last) const {
    auto is_open_from = [&](std::size_t from, std::size_t i) {
      return i < free.size() && are_adjacent(std::min(from, i), std::max(from, i)) && is_open(i);
    };
    return (is_open_from(first, first - 1) && !is_open_from(first, first - 2) ? 1 : 0) +
           (is_open_from(last, last + 1) && !is_open_from(last, last + 2) ? 1 : 0);
  }

  /// Takes the best run with exactly so many wheelchair spaces, and returns its first seat and size.
  std::optional<std::pair<std::size_t, std::size_t>> take(const seat_request& r, std::size_t wheelchair,
                                                          std::size_t size_min, std::size_t size_max, point target) {
    std::optional<rank> best;
    for (std::size_t first = 0; first < free.size(); ++first)
      for (auto size = size_min; size <= size_max && are_adjacent(first, first + size - 1); ++size) {
        std::size_t of_kind[3] = {};
        bool is_usable = true;
        for (auto i = first; i < first + size; ++i) {
          ++of_kind[static_cast<std::size_t>(layout.seats[i].kind)];
          is_usable = is_usable && free[i] && (r.categories.empty() || r.categories[layout.seats[i].category]);
        }
        if (!is_usable || of_kind[1] != wheelchair || (wheelchair == 0 && of_kind[2] > 0))
          continue;
        auto [x, y] = middle(first, size);
        auto distance = (x - target.first) * (x - target.first) + (y - target.second) * (y - target.second);
        rank now{-static_cast<std::int64_t>(size), -static_cast<std::int64_t>(of_kind[2]),
                 singles_beside(first, first + size - 1), distance, first};
        best = std::min(best.value_or(now), now);
      }
    if (!best)
      return std::nullopt;
    auto first = std::get<4>(*best);
    auto size = static_cast<std::size_t>(-std::get<0>(*best));
    for (auto i = first; i < first + size; ++i) {
      free[i] = false;
      chosen.push_back(layout.seats[i].ref);
    }
    return std::pair{first, size};
  }

  seat_choice find(const seat_request& r) {
    for (std::size_t i = 0; i < free.size(); ++i)
      free[i] = free[i] && std::count(r.except.begin(), r.except.end(), layout.seats[i].ref) == 0;
    point target{2 * layout.focal_point.x, 2 * layout.focal_point.y};
    if (take(r, r.wheelchair, r.quantity, r.quantity, target))
      return {errc::ok, chosen, true};
    for (std::size_t wheelchair = r.wheelchair; chosen.size() < r.quantity; wheelchair -= wheelchair > 0 ? 1 : 0) {
      auto left = r.quantity - chosen.size();
      bool is_first = chosen.empty();
      auto piece =
          wheelchair > 0 ? take(r, 1, 1, (left + wheelchair - 1) / wheelchair, target) : take(r, 0, 1, left, target);
      if (!piece)
        return {errc::not_enough_seats};
      if (is_first)
        target = middle(piece->first, piece->second);
    }
    return r.allow_split ? seat_choice{errc::ok, chosen, false} : seat_choice{errc::no_adjacent_seats};
  }

  std::vector<seat_ref> chosen = {};
};

event_definition random_hall(std::mt19937& random) {
  auto below = [&](std::size_t n) { return static_cast<std::int32_t>(random() % n); };
  std::vector<block_definition> blocks;
  for (const char* id : {"A", "B", "C"}) {
    std::vector<std::string> rows(1 + below(3));
    for (auto& row : rows)
      for (auto n = 1 + below(10); n > 0; --n)
        row.append(1, "ooooooooddWC"[below(12)]).append(below(8) == 0 ? "|" : "");
    blocks.push_back(drawn_block(id, rows));
    for (auto& row : blocks.back().rows)
      if (auto x = below(300), y = below(300), bend = below(5) - 2; below(3) == 0)
        for (std::int32_t i = 0; i < std::ssize(row.seats); ++i)
          row.at.insert(row.at.end(), {x += below(6) == 0 ? 30 : 10, y += bend * i});
  }
  auto d = hall_of(std::move(blocks));
  if (below(2) == 0)
    d.focal_point = plan_point{below(300), below(300)};
  return d;
}

} // namespace

TEST_CASE("best: the seats are side by side, and nearest to the focal point", "[domain][seating]") {
  CHECK(best_in({"oooooo", "oooooo"}, {2}) == "A1-3 A1-4");
  CHECK(best_in({"xoxoxo", "oooooo"}, {2}) == "A2-3 A2-4");
  CHECK(best_in({"oooooo", "oooooo"}, {2}, plan_point{500, 500}) == "A2-5 A2-6");
  CHECK(best_in({"xxo|oxx", "ooxxxx"}, {2}) == "A2-1 A2-2");
  CHECK(best_in({"xxxo", "oxxx"}, {2}) == "NO_ADJACENT_SEATS");
}

TEST_CASE("best: no single seat is left over while that can be avoided", "[domain][seating]") {
  CHECK(best_in({"oooo"}, {2}) == "A1-1 A1-2");
  CHECK(best_in({"xooox", "xxxxx", "ooxxx"}, {2}) == "A3-1 A3-2");
  CHECK(best_in({"xooox"}, {2}) == "A1-2 A1-3");
}

TEST_CASE("best: a party is split only with consent, into few pieces near each other", "[domain][seating]") {
  std::vector<std::string> rows{"xxxxxoxxxxx", "oooxxxxxxxx", "oxxxxxxxxxx"};
  CHECK(best_in(rows, {4}) == "NO_ADJACENT_SEATS");
  CHECK(best_in(rows, {4, 0, true}) == "A2-1 A2-2 A2-3 A3-1");
  CHECK(best_in(rows, {6}) == "NOT_ENOUGH_SEATS");
  CHECK(best_in(rows, {6, 0, true}) == "NOT_ENOUGH_SEATS");
}

TEST_CASE("best: wheelchair spaces and companion seats go only to those who ask", "[domain][seating]") {
  CHECK(best_in({"xWCx"}, {1, 0, true}) == "NOT_ENOUGH_SEATS");
  CHECK(best_in({"ooWCxx", "oooooo"}, {2, 1}) == "A1-3 A1-4");
  CHECK(best_in({"ooWCxx"}, {3, 1}) == "A1-2 A1-3 A1-4");
  CHECK(best_in({"oooo"}, {2, 1, true}) == "NOT_ENOUGH_SEATS");
  CHECK(best_in({"WCoo", "WCoo"}, {4, 2, true}) == "A1-1 A1-2 A2-1 A2-2");
}

TEST_CASE("best: only allowed categories and seats are chosen", "[domain][seating]") {
  CHECK(best_in({"dddd", "oooo"}, {4, 0, false, {true, false}}) == "A2-1 A2-2 A2-3 A2-4");
  CHECK(best_in({"oo", "oo"}, {2, 0, false, {}, {{{1}, 0}}}) == "A2-1 A2-2");
  CHECK(best_in({"oo"}, {0}) == "BAD_VALUE");
  CHECK(best_in({"WW"}, {1, 2}) == "BAD_VALUE");
}

TEST_CASE("layout: an aisle is marked or shown by positions, never by numbering", "[domain][seating]") {
  auto d = hall_of({drawn_block("A", {"ooooo"})});
  auto& row = d.sections[0].blocks[0].rows[0];
  row.seats[4].number = "19";
  CHECK(segment_starts(d) == "10000");
  row.at = {0, 0, 50, 0, 100, 0, 200, 0, 270, 0};
  CHECK(segment_starts(d) == "10010");
  row.seats[0].aisle_after = true;
  CHECK(segment_starts(d) == "11000");
}

TEST_CASE("layout: blocks without positions do not overlap, and stand behind those with", "[domain][seating]") {
  auto d = hall_of({drawn_block("A", {"ooo", "oo|oo"})});
  d.sections[0].blocks[0].rows[0].at = {1'000, 500, 1'040, 500, 1'080, 500};
  auto& upper = d.sections.emplace_back(section_definition{"u", "U", {}});
  for (int b = 0; b < 12; ++b)
    upper.blocks.push_back(drawn_block("U" + std::to_string(b) + "_", {std::string(30, 'o'), std::string(31, 'o')}));
  auto layout = lay_out(placed_hall(d));
  CHECK(layout.seat_size == 40);
  std::set<std::pair<std::int32_t, std::int32_t>> squares;
  std::set<std::int32_t> depths;
  for (const auto& seat : layout.seats) {
    squares.emplace((seat.x + 40'000) / 40, seat.y / 40);
    depths.insert(seat.y);
  }
  CHECK(squares.size() == layout.seats.size());
  CHECK(*depths.begin() == 500);
  CHECK(depths.size() == 2 + 4 * 2); // the twelve blocks stand in four lines
  CHECK(layout.focal_point.y < 500);
}

TEST_CASE("layout: a section that lies on top of another is moved behind it", "[domain][seating]") {
  auto d = hall_of({drawn_block("A", {"oo"})});
  d.sections[0].blocks[0].rows[0].at = {0, 0, 10, 0};
  for (auto [id, x] : {std::pair{"above", 11}, {"beside", 20}}) {
    auto block = drawn_block(id, {"oo"});
    block.rows[0].at = {x, 0, x + 10, 0};
    d.sections.push_back({id, id, {std::move(block)}});
  }
  auto seats = lay_out(placed_hall(d)).seats;
  CHECK(seats[2].x == 11);
  CHECK(seats[2].y == 40);
  CHECK(seats[4].y == 0);
}

TEST_CASE("best: extreme positions do not overflow", "[domain][seating]") {
  auto d = hall_of({drawn_block("A", {"ooo", "oo"}), drawn_block("B", {"oooo"})});
  constexpr auto far = std::numeric_limits<std::int32_t>::max();
  d.sections[0].blocks[0].rows[0].at = {-far, -far, far, far, -far, far};
  d.focal_point = plan_point{far, -far};
  auto layout = lay_out(placed_hall(d));
  seat_finder finder{layout};
  for (const auto& seat : layout.seats)
    finder.set_free(seat.ref, true);
  CHECK(finder.find({9, 0, true}).seats.size() == 9);
}

TEST_CASE("best: the finder agrees with an exhaustive model while a hall sells", "[domain][seating][model]") {
  std::set<std::tuple<errc, bool, bool>> outcomes;
  for (std::uint32_t seed = 1; seed <= 120; ++seed) {
    std::mt19937 random{seed};
    auto below = [&](std::size_t n) { return static_cast<std::uint32_t>(random() % n); };
    auto layout = lay_out(placed_hall(random_hall(random)));
    model hall{layout, std::vector<bool>(layout.seats.size())};
    seat_finder finder{layout};
    auto set_free = [&](std::size_t i, bool is_free) {
      hall.free[i] = is_free;
      finder.set_free(layout.seats[i].ref, is_free);
    };
    for (std::size_t i = 0; i < layout.seats.size(); ++i)
      set_free(i, below(5) != 0);
    for (int step = 0; step < 15; ++step) {
      CAPTURE(seed, step);
      seat_request request{1 + below(6)};
      request.wheelchair = below(3) == 0 ? 1 + below(std::min(request.quantity, 2u)) : 0;
      request.allow_split = below(2) == 0;
      if (below(4) == 0)
        request.categories = {below(4) != 0, below(2) == 0};
      if (below(4) == 0)
        request.except = {layout.seats[below(layout.seats.size())].ref};
      auto expected = model{hall}.find(request);
      auto found = finder.find(request);
      REQUIRE(found.why == expected.why);
      REQUIRE((found.seats == expected.seats));
      REQUIRE(found.is_together == expected.is_together);
      outcomes.emplace(found.why, found.is_together, request.wheelchair > 0);
      for (std::size_t i = 0; i < layout.seats.size(); ++i)
        if (std::count(found.seats.begin(), found.seats.end(), layout.seats[i].ref) > 0)
          set_free(i, false);
      set_free(below(layout.seats.size()), true);
    }
  }
  CHECK(outcomes.size() == 8);
}

TEST_CASE("best: the finder agrees with an exhaustive model while equal parties buy out long rows",
          "[domain][seating][model]") {
  for (std::uint32_t seed = 1; seed <= 40; ++seed) {
    std::mt19937 random{seed};
    auto below = [&](std::size_t n) { return static_cast<std::uint32_t>(random() % n); };
    std::vector<std::string> rows(3);
    for (auto& row : rows)
      for (auto n = 12 + below(20); n > 0; --n)
        row += seed % 2 == 0 && below(6) == 0 ? "ddWC"[below(4)] : 'o';
    auto layout = lay_out(placed_hall(hall_of({drawn_block("A", rows), drawn_block("B", rows)})));
    model hall{layout, std::vector<bool>(layout.seats.size(), true)};
    seat_finder finder{layout};
    for (const auto& seat : layout.seats)
      finder.set_free(seat.ref, true);
    seat_request request{1 + seed % 5, 0, true};
    if (seed % 4 == 0)
      request.categories = {true, false};
    for (auto why = errc::ok; why == errc::ok; hall.chosen.clear()) {
      CAPTURE(seed);
      auto expected = hall.find(request);
      auto found = finder.find(request);
      REQUIRE(found.why == expected.why);
      REQUIRE((found.seats == expected.seats));
      why = found.why;
      for (auto seat : found.seats)
        finder.set_free(seat, false);
      if (auto returned = below(4 * layout.seats.size()); returned < layout.seats.size()) {
        hall.free[returned] = true;
        finder.set_free(layout.seats[returned].ref, true);
      }
    }
  }
}

} // namespace seat_finder_test
