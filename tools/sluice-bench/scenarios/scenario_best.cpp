// inprocess best: the time that choosing the best available seats takes, without a node around it.
#include "domain/event/seating/seat_finder.hpp"
#include "domain/model/definition/placement.hpp"
#include "sluice-bench/results/report.hpp"
#include "sluice-bench/scenarios/scenarios.hpp"

#include <CLI/CLI.hpp>

#include <chrono>
#include <random>

namespace sluice::bench {

namespace {

struct best_options {
  std::uint32_t seats = 20'000;
  std::string json_file;
};

struct arena_block {
  std::uint32_t rows = 0;
  std::uint32_t row_seats = 0;
  bool is_accessible = false; // its last row begins with a wheelchair space and a companion seat
};

domain::placed_event arena_of(std::uint32_t seats, arena_block shape) {
  domain::event_definition d;
  d.categories = {{"all", "All", 5'000}};
  auto& blocks = d.sections.emplace_back().blocks;
  for (std::uint32_t i = 0; i < seats; ++i) {
    if (i % (shape.row_seats * shape.rows) == 0)
      blocks.emplace_back().id = "B" + std::to_string(i);
    auto& rows = blocks.back().rows;
    if (i % shape.row_seats == 0)
      rows.emplace_back().id = std::to_string(i / shape.row_seats);
    auto& seat = rows.back().seats.emplace_back();
    seat.id = seat.number = std::to_string(i);
    if (shape.is_accessible && rows.size() == shape.rows && i % shape.row_seats < 2)
      seat.kind = i % shape.row_seats == 0 ? domain::seat_kind::wheelchair : domain::seat_kind::companion;
  }
  return *domain::place(event_number{1}, nullptr, {}, d, nullptr, false);
}

template <class Work>
double median_microseconds(int times, Work work) {
  std::vector<double> taken;
  for (int i = 0; i < times; ++i) {
    auto began = std::chrono::steady_clock::now();
    work();
    taken.push_back(std::chrono::duration<double, std::micro>(std::chrono::steady_clock::now() - began).count());
  }
  return median(std::move(taken));
}

/// The mean time for a pair while pairs buy out the hall of `onsale`, in which hundreds of rows are partly sold at a time.
double sellout_pair_microseconds(std::uint32_t seats) {
  auto layout = domain::lay_out(arena_of(seats, {.rows = 25, .row_seats = 40}));
  domain::seat_finder finder{layout};
  for (const auto& seat : layout.seats)
    finder.set_free(seat.ref, true);
  auto pairs = seats / 2;
  auto sell_out = [&] {
    for (std::uint32_t i = 0; i < pairs; ++i)
      for (auto seat : finder.find({2, 0, true}).seats)
        finder.set_free(seat, false);
  };
  return median_microseconds(1, sell_out) / pairs;
}

int measure_best(const best_options& o) {
  report r{"inprocess best", o.json_file};
  auto placed = arena_of(o.seats, {.rows = 20, .row_seats = 25, .is_accessible = true});
  auto layout = domain::lay_out(placed);
  domain::seat_finder finder{layout};
  auto sell = [&](auto is_sold) {
    for (std::size_t i = 0; i < layout.seats.size(); ++i)
      finder.set_free(layout.seats[i].ref, !is_sold(i));
  };
  auto measure = [&](const std::string& name, const domain::seat_request& request, errc expected) {
    auto why = errc::ok;
    r.add(name + "Microseconds", median_microseconds(201, [&] { why = finder.find(request).why; }), "us");
    if (why != expected)
      r.set_failed(name + " ended with " + std::string{code_of(why)});
  };
  sell([&](std::size_t i) { return i < layout.seats.size() / 2; });
  measure("frontHalfSoldPair", {2}, errc::ok);
  std::mt19937 random{1}; // every run measures the same hall
  sell([&](std::size_t) { return random() % 2 == 0; });
  measure("randomHalfSoldPair", {2}, errc::ok);
  measure("randomHalfSoldSix", {6}, errc::ok);
  measure("randomHalfSoldWheelchair", {2, 1, true}, errc::ok);
  measure("randomHalfSoldTwentySplit", {20, 0, true}, errc::ok);
  sell([&](std::size_t i) { return i % 4 == 0 || (i % 4 == 2 && random() % 2 == 0) || random() % 5 == 0; });
  measure("irregularNothingFits", {4}, errc::no_adjacent_seats);
  sell([](std::size_t i) { return i % 2 == 0; });
  measure("alternateSoldNothingFits", {2}, errc::no_adjacent_seats);
  measure("alternateSoldEightSplit", {8, 0, true}, errc::ok);
  r.add("selloutPairMicroseconds", sellout_pair_microseconds(o.seats), "us");
  r.add("indexMicroseconds", median_microseconds(9, [&] { finder = domain::seat_finder{domain::lay_out(placed)}; }),
        "us");
  return r.finish();
}

} // namespace

void add_best(CLI::App& in_process, chosen_run& chosen) {
  auto* s = in_process.add_subcommand("best", "time to choose the best available seats in a partly sold hall");
  auto o = std::make_shared<best_options>();
  s->add_option("--seats", o->seats, "in the hall")->capture_default_str()->check(CLI::Range(5'000u, 200'000u));
  s->add_option("--json", o->json_file, "write all figures to this file as JSON; - for standard output");
  s->callback([o, &chosen] { chosen = [o] { return measure_best(*o); }; });
}

} // namespace sluice::bench
