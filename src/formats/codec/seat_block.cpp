#include "formats/codec/seat_block.hpp"

#include "formats/codec/json_of.hpp"
#include "formats/codec/pieces.hpp"
#include "formats/codec/written_seat_block.hpp"

namespace sluice::codec {

namespace {

std::string bytes_of(const domain::seat_block& machine) {
  const auto& state = machine.state();
  written_block written;
  for (seat_index s = 0; s < state.seats.size(); ++s) {
    const auto& seat = state.seats[s];
    written.statuses.push_back(seat.status);
    written.categories.push_back(seat.terms.category);
    written.prices.push_back(seat.terms.price);
    written.retired.push_back(seat.terms.retired ? 1 : 0);
    if (seat.status == domain::seat_status::confirmed)
      written.confirmed[seat.hold].seats.push_back(s);
  }
  written.holds = state.holds;
  for (auto& [hold, c] : written.confirmed)
    c.fence = state.fences.at(hold);
  written.sale_open = state.sale_open;
  written.terms = state.terms;
  written.stopped = state.stopped;
  written.tracked = state.tracked;
  return wire::write(written);
}

} // namespace

record_pieces save_changed(domain::seat_block& machine) {
  return machine.take_changed() ? save_all(machine) : record_pieces{};
}

record_pieces save_all(const domain::seat_block& machine) {
  return {piece_of(0, bytes_of(machine))};
}

domain::seat_block load(const entity_ref& ref, const loaded_pieces& pieces, const domain::seat_block*) {
  if (pieces.empty())
    return {ref.event, ref.block};
  auto written = read_only_piece<written_block>(pieces);
  domain::seat_block_state state;
  state.sale_open = written.sale_open;
  state.stopped = written.stopped;
  state.tracked = written.tracked;
  state.terms = std::move(written.terms);
  for (std::size_t s = 0; s < written.statuses.size(); ++s)
    state.seats.push_back(
        {{written.categories.at(s), written.prices.at(s), written.retired.at(s) != 0}, written.statuses[s], {}});
  for (const auto& [hold, h] : written.holds)
    for (auto s : h.seats)
      state.seats.at(s).hold = hold;
  state.holds = std::move(written.holds);
  for (const auto& [hold, c] : written.confirmed) {
    for (auto s : c.seats)
      state.seats.at(s).hold = hold;
    state.fences.emplace(hold, c.fence);
  }
  return {ref.event, ref.block, std::move(state)};
}

std::string describe(const domain::seat_block& machine) {
  return json_of("SeatBlockRecord", bytes_of(machine));
}

} // namespace sluice::codec
