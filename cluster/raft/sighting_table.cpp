#include "cluster/raft/sighting_table.hpp"

#include <algorithm>

namespace sluice::raft {

void sighting_table::merge(const sighting& report, const membership& members) {
  auto known = std::find_if(items_.begin(), items_.end(), [&](const sighting& s) { return s.node == report.node; });
  if (known == items_.end()) {
    if (items_.size() >= size_max)
      std::erase_if(items_, [&](const sighting& s) { return !members.contains(s.node); });
    if (items_.size() >= size_max)
      return;
    known = items_.insert(items_.end(), sighting{.node = report.node});
  }
  add_incarnation(*known, report.incarnation);
  add_incarnation(*known, report.previous);
  if (std::pair{report.term, report.index} > std::pair{known->term, known->index}) {
    known->term = report.term;
    known->index = report.index;
    known->reached_by = report.reached_by;
    changed_ = true;
  }
}

const sighting* sighting_table::find(node_id node) const {
  auto known = std::find_if(items_.begin(), items_.end(), [node](const sighting& s) { return s.node == node; });
  return known == items_.end() ? nullptr : &*known;
}

void sighting_table::add_incarnation(sighting& known, std::uint64_t incarnation) {
  if (incarnation <= known.previous || incarnation == known.incarnation)
    return;
  known.previous = std::min(incarnation, known.incarnation);
  known.incarnation = std::max(incarnation, known.incarnation);
  changed_ = true;
  new_incarnation_ = true;
}

} // namespace sluice::raft
