// The number of a node's process. From the highest bits down: the disk's generation (16 bits), the count of starts on
// that disk (32), and random bits (16), which tell two processes apart if a rolled-back disk repeats a count.
#pragma once

#include "base/storage/log_store.hpp"

#include <cstdint>

namespace sluice::control {

/// Counts this start durably. The result is higher than that of every earlier process under this name, also on earlier
/// disks, unless the disk was rolled back.
std::uint64_t new_incarnation(storage::log_store& store, std::uint32_t generation);

/// The count of starts on this disk.
std::uint64_t start_of(std::uint64_t incarnation);

/// The lowest number that the start of this process could have chosen.
std::uint64_t lowest_of_same_start(std::uint64_t incarnation);

/// Makes the next incarnation higher than `forgotten`, a process that ran before the disk was rolled back. Otherwise the
/// other nodes, which remember it, would prove the same rollback again after the next restart.
void skip_incarnations(storage::log_store& store, std::uint64_t own, std::uint64_t forgotten);

} // namespace sluice::control
