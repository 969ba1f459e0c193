// The sending side of a slot's move to another partition: reads its placement groups out of a checkpoint, part by part.
// Free of CAF: nodes and the simulator use it.
#pragma once

#include "base/storage/log_store.hpp"
#include "cluster/partition/types.hpp"

#include <cstddef>
#include <string>

namespace sluice::actors {

/// Returns the part at `wanted.position` as an encoded PartitionStep, which the receiver proposes: about `bytes_max`
/// long, or one larger piece. Empty if the position is invalid, the slot is not moving to `to`, or the checkpoint
/// predates `wanted.fenced`, the entry that froze the slot. Since it is frozen, any replica can read any part again.
std::string read_slot(const storage::checkpoint_image& image, const partition::slot_pull& wanted, partition_id to,
                      std::size_t bytes_max);

} // namespace sluice::actors
