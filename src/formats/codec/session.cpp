#include "formats/codec/session.hpp"

#include "formats/codec/json_of.hpp"
#include "formats/codec/pieces.hpp"
#include "formats/codec/reply.hpp"

namespace sluice::codec {

record_pieces save_changed(domain::session& machine) {
  return save_all(machine);
}

record_pieces save_all(const domain::session& machine) {
  SLUICE_ASSERT(!machine.mid_entry(), "a session was saved in the middle of an entry");
  if (!machine.state().is_stored())
    return {{0, {}}}; // gone
  return {piece_of(0, wire::write(machine.state()))};
}

domain::session load(const entity_ref& ref, const loaded_pieces& pieces, const domain::session*) {
  return {ref.event, ref.user, read_only_piece<domain::session_state>(pieces)};
}

std::string describe(const domain::session& machine) {
  return json_of("SessionRecord", wire::write(machine.state()));
}

} // namespace sluice::codec
