// The files in a data folder that let a node repair its store: what it has found, a copy of its identity, and replaced stores.
#pragma once

#include "base/core/time/time.hpp"

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace sluice::control {

using fact_map = std::map<std::string, std::string>;

struct past_repair {
  wall_time at{};
  std::string damage{};
};

/// Whatever writes throws std::runtime_error.
class damage_files {
public:
  explicit damage_files(std::filesystem::path data) : data_{std::move(data)} {}

  /// Both last until the store is replaced.
  void note_damage(const std::string& what) const;
  void request_rebuild() const;
  std::optional<std::string> damage() const;
  bool is_rebuild_requested() const;

  void save_facts(const fact_map& all) const;
  /// Empty if the copy is missing or damaged.
  fact_map saved_facts() const;

  /// Returns an empty folder for the store that is to replace the present one.
  std::filesystem::path begin_replacement() const;
  /// The new store must be closed. The old one moves to a folder of `replaced_stores`.
  void commit_replacement(const past_repair& why) const;
  /// Completes a replacement that was committed, and discards one that was not.
  void settle_replacement() const;
  std::optional<past_repair> last_repair() const;

  std::vector<std::filesystem::path> replaced_stores() const;
  /// For stores that may hold the only trace of what was lost. Renames them, so that only an operator deletes them.
  void keep_replaced_stores() const;

private:
  std::filesystem::path free_name(const std::string& prefix) const;

  std::filesystem::path data_;
};

} // namespace sluice::control
