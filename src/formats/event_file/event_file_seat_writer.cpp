#include "formats/event_file/event_file_seat_writer.hpp"

#include "formats/event_file/event_file_sale_writer.hpp"
#include "formats/event_file/made_id.hpp"

#include <algorithm>
#include <charconv>
#include <map>

namespace sluice::event_file {

namespace {

using shared_category = std::optional<std::uint32_t>; // that a block or row names for its seats

void write_seat_marks(json::json_writer& w, const domain::row_definition& row) {
  auto write_numbers = [&](std::string_view name, auto is_marked) {
    std::vector<std::string> numbers;
    for (const auto& seat : row.seats)
      if (is_marked(seat))
        numbers.push_back(seat.number);
    write_texts(w, name, numbers);
  };
  write_numbers("aisleAfter", [](const auto& seat) { return seat.aisle_after; });
  write_numbers("wheelchair", [](const auto& seat) { return seat.kind == domain::seat_kind::wheelchair; });
  write_numbers("companion", [](const auto& seat) { return seat.kind == domain::seat_kind::companion; });
}

/// The number of the row's first seat, if the others follow it and nothing else distinguishes them.
std::optional<std::size_t> start_of_range(const std::string& block, const domain::row_definition& row) {
  constexpr std::size_t number_max = 1'000'000'000;
  if (row.seats.empty())
    return std::nullopt;
  const auto& front = row.seats.front();
  std::size_t first = 0;
  std::from_chars(front.number.data(), front.number.data() + front.number.size(), first);
  for (auto number = first; const auto& seat : row.seats) {
    if (number > number_max || seat.number != std::to_string(number) || seat.category != front.category ||
        seat.id != seat_id(block, row.id, seat.number))
      return std::nullopt;
    ++number;
  }
  return first;
}

struct block_writer {
  json::json_writer& w;
  const domain::event_definition& event;
  const domain::block_definition& block;
  bool is_short;

  void write() {
    w.begin_object().field("id", block.id).field("name", block.name);
    auto usual = share_category(block.rows, std::nullopt);
    w.key("rows").begin_array();
    for (const auto& row : block.rows) {
      w.begin_object().field("id", row.id);
      write_seats(row, share_category({&row, 1}, usual));
      write_seat_marks(w, row);
      write_positions(row.at);
      w.end_object();
    }
    w.end_array().end_object();
  }

  /// Names the most frequent category of these rows, the lowest on a tie.
  shared_category share_category(std::span<const domain::row_definition> rows, shared_category inherited) {
    if (!is_short)
      return std::nullopt;
    std::map<std::uint32_t, std::size_t> counts{{inherited.value_or(0), 0}};
    for (const auto& row : rows)
      for (const auto& seat : row.seats)
        ++counts[seat.category];
    auto usual = std::ranges::max_element(counts, {}, [](const auto& entry) { return entry.second; })->first;
    write_category(usual, inherited);
    return usual;
  }

  void write_category(std::uint32_t category, shared_category inherited) {
    if (category != inherited)
      w.field("category", event.categories.at(category).id);
  }

  void write_seats(const domain::row_definition& row, shared_category usual) {
    if (auto first = is_short ? start_of_range(block.id, row) : std::nullopt) {
      if (*first == 1)
        w.field("seats", row.seats.size());
      else
        w.field("seats", row.seats.front().number + "-" + row.seats.back().number);
      return;
    }
    w.key("seats").begin_array();
    for (const auto& seat : row.seats) {
      w.begin_object();
      if (!is_short || seat.id != seat_id(block.id, row.id, seat.number))
        w.field("id", seat.id);
      w.field("number", seat.number);
      write_category(seat.category, usual);
      w.end_object();
    }
    w.end_array();
  }

  void write_positions(const std::vector<std::int32_t>& at) {
    if (at.empty())
      return;
    auto write_point = [&at](json::json_writer& to, std::size_t i) {
      to.begin_array().integer(at[i]).integer(at[i + 1]).end_array();
    };
    auto last = at.size() - 2;
    if (is_short && at == domain::straight_row(at.size() / 2, {at[0], at[1]}, {at[last], at[last + 1]})) {
      write_point(w.key("from"), 0);
      write_point(w.key("to"), last);
      return;
    }
    w.key("at").begin_array();
    for (std::size_t i = 0; i + 1 < at.size(); i += 2)
      write_point(w, i);
    w.end_array();
  }
};

} // namespace

void write_sections(json::json_writer& w, const domain::event_definition& d, file_style style) {
  w.key("sections").begin_array();
  for (const auto& section : d.sections) {
    w.begin_object().field("id", section.id).field("name", section.name);
    if (!section.floor.empty())
      w.field("floor", section.floor);
    w.key("blocks").begin_array();
    for (const auto& block : section.blocks)
      block_writer{w, d, block, style == file_style::editable}.write();
    w.end_array().end_object();
  }
  w.end_array();
}

} // namespace sluice::event_file
