// Opens a node's store. A damaged one is first replaced by a new store with its intact replicas; Raft then copies the others.
#pragma once

#include "base/storage/rocks_store.hpp"

namespace sluice::control {

struct opened_store {
  std::unique_ptr<storage::rocks_store> store;
  std::string obstacle = {}; // why known damage cannot be repaired, and what to do; empty: there is none
};

/// A repair that costs a replica its vote waits for `damage_files::request_rebuild`, unless the store cannot be opened. Throws
/// start_failure if it can be neither opened nor repaired; nothing is lost then.
opened_store open_store(const storage::rocks_settings& settings);

/// What an operator can do if the only copy of a partition is damaged.
std::string advice_without_copy(const std::filesystem::path& data, const std::string& cluster);

} // namespace sluice::control
