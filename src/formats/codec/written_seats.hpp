// The wire form of `domain::seats_named`.
#pragma once

#include "base/core/wire/wire_types.hpp"
#include "domain/model/facts.hpp"

#include <string>
#include <utility>
#include <vector>

namespace sluice::codec {

/// As SeatsNamed has it: row by row, with seats, ids and numbers side by side.
struct written_seats {
  struct row {
    std::string name;
    std::vector<seat_index> seats;
    std::vector<std::string> ids;
    std::vector<std::string> numbers;

    static void fields(auto& m, auto& f) { f(1, m.name)(2, m.seats)(3, m.ids)(4, m.numbers); }
  };

  block_number block;
  std::string id;
  std::vector<row> rows;

  static void fields(auto& m, auto& f) { f(1, m.block)(2, m.id)(3, m.rows); }
};

} // namespace sluice::codec

template <>
struct sluice::wire::form<sluice::domain::seats_named> {
  using type = codec::written_seats;

  static type of(const domain::seats_named& m) {
    type written{m.block, m.id, {}};
    for (const auto& seat : m.seats) {
      if (written.rows.empty() || written.rows.back().name != seat.row)
        written.rows.push_back({seat.row, {}, {}, {}});
      auto& row = written.rows.back();
      row.seats.push_back(seat.seat);
      row.ids.push_back(seat.id);
      row.numbers.push_back(seat.number);
    }
    return written;
  }

  static bool into(type&& from, domain::seats_named& to) {
    to = {from.block, std::move(from.id), {}};
    for (const auto& row : from.rows) {
      if (row.ids.size() != row.seats.size() || row.numbers.size() != row.seats.size())
        return false;
      for (std::size_t i = 0; i < row.seats.size(); ++i)
        to.seats.push_back({row.seats[i], row.ids[i], row.name, row.numbers[i]});
    }
    return true;
  }
};
