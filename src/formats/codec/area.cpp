#include "formats/codec/area.hpp"

#include "formats/codec/json_of.hpp"
#include "formats/codec/pieces.hpp"
#include "formats/codec/written_area.hpp"

namespace sluice::codec {

namespace {

constexpr std::uint32_t area_head_piece = 0;

constexpr std::uint32_t holds_piece(std::uint32_t chunk) {
  return 1 + chunk;
}

record_piece head_piece_of(const domain::area& machine) {
  return piece_of(area_head_piece, wire::write(written_area<const domain::area_state&>{machine.state(), {}}));
}

/// Encoded when the piece is written, on another thread: the chunk no longer changes.
record_piece holds_of(std::uint32_t number, std::shared_ptr<const domain::hold_book::chunk> chunk) {
  if (chunk->empty())
    return {holds_piece(number), {}};
  return {holds_piece(number), [shared = std::move(chunk)] {
            return wire::write(written_holds{{shared->begin(), shared->end()}});
          }};
}

void add(const sorted_holds& holds, domain::hold_book& to) {
  for (const auto& [hold, h] : holds)
    to.add(hold, h);
}

} // namespace

record_pieces save_changed(domain::area& machine) {
  if (!machine.take_changed())
    return {};
  record_pieces pieces{head_piece_of(machine)};
  for (auto& [number, chunk] : machine.take_changed_holds())
    pieces.push_back(holds_of(number, std::move(chunk)));
  return pieces;
}

record_pieces save_all(const domain::area& machine) {
  record_pieces pieces{head_piece_of(machine)};
  const auto& chunks = machine.state().holds.chunks();
  for (std::uint32_t number = 0; number < chunks.size(); ++number)
    if (chunks[number] && !chunks[number]->empty())
      pieces.push_back(holds_of(number, chunks[number]));
  return pieces;
}

domain::area load(const entity_ref& ref, const loaded_pieces& pieces, const domain::area*) {
  if (pieces.empty())
    return {ref.event, ref.block};
  SLUICE_ASSERT(pieces.front().first == area_head_piece, "an area without its first piece");
  auto head = read_piece<written_area<domain::area_state>>(pieces.front().second);
  auto& state = head.state;
  for (auto piece = pieces.begin() + 1; piece != pieces.end(); ++piece)
    add(read_piece<written_holds>(piece->second).holds, state.holds);
  state.holds.take_changed();
  add(head.holds, state.holds); // counts as changed, and so moves into pieces of its own
  return {ref.event, ref.block, std::move(state)};
}

std::string describe(const domain::area& machine) {
  written_area<const domain::area_state&> all{machine.state(), {}};
  for (const auto& chunk : machine.state().holds.chunks())
    if (chunk)
      all.holds.insert(chunk->begin(), chunk->end());
  return json_of("AreaRecord", wire::write(all));
}

} // namespace sluice::codec
