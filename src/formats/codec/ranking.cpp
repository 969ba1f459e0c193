#include "formats/codec/ranking.hpp"

#include "formats/codec/json_of.hpp"
#include "formats/codec/pieces.hpp"

namespace sluice::codec {

record_pieces save_changed(domain::ranking& machine) {
  return save_all(machine);
}

record_pieces save_all(const domain::ranking& machine) {
  return {piece_of(0, wire::write(machine.state()))};
}

domain::ranking load(const entity_ref&, const loaded_pieces& pieces, const domain::ranking*) {
  return domain::ranking{read_only_piece<domain::ranking_state>(pieces)};
}

std::string describe(const domain::ranking& machine) {
  return json_of("RankingRecord", wire::write(machine.state()));
}

} // namespace sluice::codec
