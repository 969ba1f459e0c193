// Keeps two processes from running as the same node on copies of its data folder: they would sell the same seats twice.
#pragma once

#include "base/storage/log_store.hpp"

#include <cstdint>
#include <filesystem>

namespace sluice::control {

/// A lock on a data folder's disk id, which copies of the folder share. One process per machine can hold it. Held for
/// the node's life; the kernel releases it even after kill -9.
class disk_lock {
public:
  explicit disk_lock(std::uint64_t disk);
  ~disk_lock();
  disk_lock(const disk_lock&) = delete;
  disk_lock& operator=(const disk_lock&) = delete;

  /// Another process holds the lock. Always false where the system forbids the socket that serves as the lock.
  bool is_taken() const { return is_taken_; }

private:
  int socket_ = -1;
  bool is_taken_ = false;
};

/// Knows whether a data folder is the one its node last ran on, or a copy of it.
class home_folder {
public:
  home_folder(const std::filesystem::path& data, storage::log_store& store);

  /// Call when another process runs as this node: throws start_failure. A copy is first marked as outdated.
  [[noreturn]] void refuse();
  /// Throws start_failure if this folder is marked as outdated. Otherwise records it as the one the node runs on.
  void settle();

private:
  std::filesystem::path data_;
  storage::log_store& store_;
  std::string here_;
  bool is_copy_ = false;
};

/// Name of the store's fact that marks an outdated copy. `recover_unsafe` clears it: the copy is all that is left then.
constexpr const char* outdated_fact = "outdated-copy";

} // namespace sluice::control
