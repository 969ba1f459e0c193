// How far each replica is known to have come. Owned by one core. Both parts of a sighting only rise, so the order in
// which reports arrive does not matter.
#pragma once

#include "cluster/raft/types.hpp"

#include <cstddef>
#include <utility>
#include <vector>

namespace sluice::raft {

class sighting_table {
public:
  /// Of the table, and of the list in a message.
  static constexpr std::size_t size_max = 64;

  /// A full table makes room by dropping the nodes that are not among `members`.
  void merge(const sighting& report, const membership& members);

  const sighting* find(node_id node) const;

  const std::vector<sighting>& all() const { return items_; }

  /// Whether anything changed since the last call.
  bool take_changed() { return std::exchange(changed_, false); }

  /// Whether a new incarnation was seen since the last call.
  bool take_new_incarnation() { return std::exchange(new_incarnation_, false); }

private:
  void add_incarnation(sighting& known, std::uint64_t incarnation);

  std::vector<sighting> items_;
  bool changed_ = false;
  bool new_incarnation_ = false;
};

} // namespace sluice::raft
