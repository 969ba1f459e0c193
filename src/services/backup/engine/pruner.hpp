// Deletes the files that no restore within the retention period needs.
#pragma once

#include "services/backup/engine/layout.hpp"

#include <functional>

namespace sluice::backup {

class pruner {
public:
  /// Finds what only a restore to before `horizon` would read: of this node, of removed nodes, and of the clusters that this one
  /// was restored from. Throws destination_error.
  void plan(destination& at, const series& own, wall_time horizon, const std::function<bool(node_id)>& is_removed);

  /// Deletes one file. False: nothing is left. Throws destination_error.
  bool step(destination& at);

private:
  std::vector<series> expired_;    // the next one is last
  std::vector<std::string> files_; // likewise
};

} // namespace sluice::backup
