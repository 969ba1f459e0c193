// An event's checkpoint: piece 0 is the head, piece 1 the plan, then for each chunk k of 4 096 tickets a piece 2 + 2k with
// the tickets and a piece 3 + 2k with the visits.
#pragma once

#include "base/core/entity.hpp"
#include "base/core/wire/record.hpp"
#include "domain/event/event.hpp"

namespace sluice::codec {

/// In the oldest records categories have no numbers of their own: there the definition's order counts.
std::shared_ptr<const domain::placed_event> with_categories(std::shared_ptr<const domain::placed_event> placed);

/// What changed since the last call. Tickets are encoded later, from chunks the machine no longer touches.
record_pieces save_changed(domain::event& machine);
/// Everything, changed or not; changes nothing. For comparing replicas.
record_pieces save_all(const domain::event& machine);
domain::event load(const entity_ref& ref, const loaded_pieces& pieces, const domain::event*);

/// For people: the state as JSON.
std::string describe(const domain::event& machine);

} // namespace sluice::codec
