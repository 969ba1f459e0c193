// The catalogue's checkpoint: piece 0 has its state, and each further one the content of an asset.
#pragma once

#include "base/core/entity.hpp"
#include "base/core/wire/record.hpp"
#include "domain/catalogue/catalogue.hpp"

namespace sluice::codec {

record_pieces save_changed(domain::catalogue& machine);
/// Everything, changed or not; changes nothing. For comparing replicas.
record_pieces save_all(const domain::catalogue& machine);
domain::catalogue load(const entity_ref& ref, const loaded_pieces& pieces, const domain::catalogue*);

/// For people: the state as JSON.
std::string describe(const domain::catalogue& machine);

} // namespace sluice::codec
