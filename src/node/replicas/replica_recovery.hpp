// Reads replicas from the store at start-up, and discards those that are damaged or have diverged.
#pragma once

#include "base/storage/rocks_store.hpp"
#include "cluster/partition/core.hpp"
#include "services/control/identity.hpp"

#include <filesystem>

namespace sluice::node {

/// Deletes history and archives, which may derive from log entries that no longer count.
void clear_derived_data(storage::rocks_store& store);

/// Reads a replica's state. One that lost part of its log must not vote, and rejoins as a learner. Throws start_failure
/// if it was the only voter, since there is no other replica to copy from.
partition::start recover_replica(storage::rocks_store& store, const control::identity& who,
                                 const std::filesystem::path& data, partition_id partition);

} // namespace sluice::node
