// Finds the definition of a numbered block.
#pragma once

#include "domain/model/definition/lookups.hpp"
#include "domain/model/publications.hpp"

namespace sluice::domain {

/// Null if the block is no area of the current definition.
inline const area_definition* area_at(const placed_event& event, block_number block) {
  bool is_known = block && block.value <= event.blocks.size();
  return is_known ? find_by_id(event.definition.areas, event.blocks[block.value - 1].id) : nullptr;
}

} // namespace sluice::domain
