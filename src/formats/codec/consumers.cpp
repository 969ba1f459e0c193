#include "formats/codec/consumers.hpp"

#include "formats/codec/json_of.hpp"
#include "formats/codec/pieces.hpp"
#include "formats/codec/reply.hpp"

namespace sluice::codec {

record_pieces save_changed(domain::consumers& machine) {
  return save_all(machine);
}

record_pieces save_all(const domain::consumers& machine) {
  return {piece_of(0, wire::write(machine.state()))};
}

domain::consumers load(const entity_ref&, const loaded_pieces& pieces, const domain::consumers*) {
  return domain::consumers{read_only_piece<domain::consumers_state>(pieces)};
}

std::string describe(const domain::consumers& machine) {
  return json_of("ConsumersRecord", wire::write(machine.state()));
}

} // namespace sluice::codec
