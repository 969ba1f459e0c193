// A node's data folder: its locks, its store, and the checks and restores that precede a start.
#pragma once

#include "base/storage/rocks_store.hpp"
#include "node/config/config.hpp"
#include "services/backup/opened_backup.hpp"
#include "services/control/cluster.hpp"
#include "services/control/folder_lock.hpp"
#include "services/control/identity.hpp"
#include "services/control/twin.hpp"

#include <atomic>
#include <filesystem>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

namespace sluice::node {

/// An absolute path.
std::filesystem::path backup_folder_of(const config& settings);

class data_folder {
public:
  /// Locks the folder, opens the store, and runs a restore or recovery if one is requested. Throws start_failure or
  /// `finished`. If the store meets damage, `restart_at_once` is called on any thread; it replaces the process, or is empty.
  data_folder(const config& settings, std::function<void()> restart_at_once);

  /// Loads or creates the node's identity, and checks that no other process has it. Throws start_failure.
  control::identity claim(control::cluster& peers, const std::string& http_address);

  storage::rocks_store& store() { return *store_; }

  /// Why the damage that was known at the start cannot be repaired, and what to do. Empty: there is no such damage.
  const std::string& obstacle_to_repair() const { return obstacle_to_repair_; }

  /// Whether the data was restored or recovered, and has not been compared with the payment provider yet. Thread-safe.
  bool awaits_comparison() const { return awaits_comparison_; }

  /// Whether the restored data has payments that the provider's list cannot show.
  bool has_unlisted_payments();
  void mark_compared();

  /// From now on, damage does not restart the process.
  void begin_stop() { may_restart_ = false; }

  /// Closes the store. The locks are kept.
  void close() { store_.reset(); }

private:
  /// Always throws, so the node does not go on to serve.
  [[noreturn]] void recover();
  void check_access() const;
  void on_damage(const std::string& what);
  backup::restore_options restore_options() const;
  std::string restore();
  std::string restore_continuous();
  std::string restore_snapshot();

  const config& settings_;
  std::function<void()> restart_at_once_;
  std::string obstacle_to_repair_;
  std::atomic<bool> may_restart_{false};
  std::mutex damage_lock_;
  std::optional<control::folder_lock> lock_; // declared before the store, so that it is released after it
  std::unique_ptr<control::disk_lock> disk_lock_;
  std::unique_ptr<storage::rocks_store> store_;
  std::atomic<bool> awaits_comparison_{false};
};

} // namespace sluice::node
