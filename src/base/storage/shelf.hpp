// Sorted keys and values that a node derives from its replicas and keeps for itself: history, archives and indexes. No sale depends on them.
#pragma once

#include "base/storage/key_layout.hpp"

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace sluice::storage {

/// Thread-safe; for background threads. Not synced: a crash undoes the last calls, each as a whole and the newest first.
class shelf {
public:
  using items = std::vector<std::pair<std::string, std::string>>;
  using changes = std::vector<std::pair<std::string, std::optional<std::string>>>; // no value: remove the key
  using visitor = std::function<bool(std::string_view rest_of_key, std::string_view value)>;

  virtual ~shelf() = default;

  virtual void put(const items& all) = 0;
  /// Applies the changes in order, as one call.
  virtual void apply(const changes& all) = 0;
  /// Visits the keys that begin with `prefix`, from `prefix + from` on, until `visit` returns false.
  virtual void scan(const std::string& prefix, std::string_view from, const visitor& visit) const = 0;
  /// Removes the keys that begin with `prefix`.
  virtual void erase(const std::string& prefix) = 0;
  virtual std::optional<std::string> get(const std::string& key) const = 0;
};

/// The first letter of every key.
enum class shelf_part : char { archives = 'A', stretch_data = 'D', projections = 'P', stretches = 'S' };

inline std::string shelf_key(shelf_part part, event_number event) {
  std::string key(1, static_cast<char>(part));
  append_be(key, event.value);
  return key;
}

/// The node's fact that changes whenever a snapshot is installed, which may replace records of the partition's feed.
inline std::string installed_fact(partition_id partition) {
  return "installed." + std::to_string(partition.value);
}

inline std::string with_number(std::string key, std::uint64_t number) {
  append_be(key, number);
  return key;
}

} // namespace sluice::storage
