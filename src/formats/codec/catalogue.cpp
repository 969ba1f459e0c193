#include "formats/codec/catalogue.hpp"

#include "formats/codec/json_of.hpp"
#include "formats/codec/pieces.hpp"
#include "formats/codec/reply.hpp"

#include <algorithm>

namespace sluice::codec {

namespace {

record_piece asset_piece(const domain::asset_store& assets, std::uint32_t number) {
  auto found = assets.contents().find(number);
  if (found == assets.contents().end())
    return {number, {}};
  return {number, [content = found->second] { return *content; }};
}

} // namespace

record_pieces save_changed(domain::catalogue& machine) {
  record_pieces pieces{piece_of(0, wire::write(machine.state()))};
  for (auto number : machine.take_changed_assets())
    pieces.push_back(asset_piece(machine.state().assets, number));
  return pieces;
}

record_pieces save_all(const domain::catalogue& machine) {
  record_pieces pieces{piece_of(0, wire::write(machine.state()))};
  for (const auto& [number, content] : machine.state().assets.contents())
    pieces.push_back(asset_piece(machine.state().assets, number));
  return pieces;
}

domain::catalogue load(const entity_ref&, const loaded_pieces& pieces, const domain::catalogue*) {
  auto state = read_only_piece<domain::catalogue_state>(pieces);
  state.replication = std::max(state.replication, 1u); // 0: written before there was a choice
  for (const auto& [number, content] : pieces)
    if (number > 0)
      state.assets.load(number, content);
  return domain::catalogue{std::move(state)};
}

std::string describe(const domain::catalogue& machine) {
  return json_of("CatalogueRecord", wire::write(machine.state()));
}

} // namespace sluice::codec
