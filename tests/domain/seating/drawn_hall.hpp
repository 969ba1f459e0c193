// Halls for tests, drawn as text.
#pragma once

#include "domain/model/definition/placement.hpp"

#include <string>
#include <vector>

namespace sluice::test {

/// A character for each seat: `o` standard, `d` of the dearer category, `W` wheelchair space, `C` companion seat, `H` house seat,
/// `x` standard (which finder tests treat as sold). `|` is an aisle. The second seat of row 1 of block A has the id "A1-2".
inline domain::block_definition drawn_block(const std::string& id, const std::vector<std::string>& rows) {
  domain::block_definition block{id, id, {}};
  for (const auto& drawn : rows) {
    auto& row = block.rows.emplace_back();
    row.id = std::to_string(block.rows.size());
    for (char c : drawn) {
      if (c == '|') {
        row.seats.back().aisle_after = true;
        continue;
      }
      auto& seat = row.seats.emplace_back();
      seat.number = std::to_string(row.seats.size());
      seat.id = id + row.id + "-" + seat.number;
      seat.category = c == 'd' ? 1 : 0;
      seat.off_sale = c == 'H' ? 1 : 0;
      if (c == 'W' || c == 'C')
        seat.kind = c == 'W' ? domain::seat_kind::wheelchair : domain::seat_kind::companion;
    }
  }
  return block;
}

inline domain::event_definition hall_of(std::vector<domain::block_definition> blocks) {
  domain::event_definition d;
  d.id = d.name = "hall";
  d.local_date = "2027-03-01";
  d.starts_at = wall_time_from_ms(1'900'000'000'000);
  d.categories = {{"cheap", "Cheap", 0}, {"dear", "Dear", 5'000}};
  d.sections.push_back({"s", "S", std::move(blocks)});
  d.off_sale = {{"house", "House seats"}};
  d.admission.users_per_minute = 600'000;
  return d;
}

inline domain::placed_event placed_hall(const domain::event_definition& d) {
  return *domain::place(event_number{1}, nullptr, {}, d, nullptr, false);
}

} // namespace sluice::test
