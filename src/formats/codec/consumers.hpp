// The consumers' checkpoint: one piece.
#pragma once

#include "core/entity.hpp"
#include "core/record.hpp"
#include "domain/consumers.hpp"

namespace sluice::codec {

record_pieces save_changed(domain::consumers& machine);
/// Everything, changed or not; changes nothing. For comparing replicas.
record_pieces save_all(const domain::consumers& machine);
domain::consumers load(const entity_ref& ref, const loaded_pieces& pieces, const domain::consumers*);

/// For people: the state as JSON.
std::string describe(const domain::consumers& machine);

} // namespace sluice::codec
