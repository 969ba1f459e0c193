// The consumers' checkpoint: one piece.
#pragma once

#include "base/core/entity.hpp"
#include "base/core/wire/record.hpp"
#include "domain/catalogue/consumers.hpp"

namespace sluice::codec {

record_pieces save_changed(domain::consumers& machine);
/// Everything, changed or not; changes nothing. For comparing replicas.
record_pieces save_all(const domain::consumers& machine);
domain::consumers load(const entity_ref& ref, const loaded_pieces& pieces, const domain::consumers*);

/// For people: the state as JSON.
std::string describe(const domain::consumers& machine);

} // namespace sluice::codec
