#include "formats/codec/catalogue.hpp"

#include "formats/codec/json_of.hpp"
#include "formats/codec/pieces.hpp"
#include "formats/codec/reply.hpp"

#include <algorithm>

namespace sluice::codec {

record_pieces save_changed(domain::catalogue& machine) {
  return save_all(machine);
}

record_pieces save_all(const domain::catalogue& machine) {
  return {piece_of(0, wire::write(machine.state()))};
}

domain::catalogue load(const entity_ref&, const loaded_pieces& pieces, const domain::catalogue*) {
  auto state = read_only_piece<domain::catalogue_state>(pieces);
  state.replication = std::max(state.replication, 1u); // 0: written before there was a choice
  return domain::catalogue{std::move(state)};
}

std::string describe(const domain::catalogue& machine) {
  return json_of("CatalogueRecord", wire::write(machine.state()));
}

} // namespace sluice::codec
