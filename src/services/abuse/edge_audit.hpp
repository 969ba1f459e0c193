// Sums up for the audit whom this node limited, challenged or blocked. A flood of refusals must not become a flood of log entries.
#pragma once

#include "services/abuse/edge_book.hpp"

#include <map>
#include <string>

namespace sluice::abuse {

class edge_audit {
public:
  /// What is new in `book`, by event: at once, then at most every ten minutes, and for ten events a call.
  std::map<event_number, std::string> news(const edge_book& book, wall_time now);

private:
  struct told {
    wall_time at{};
    std::map<edge_deed, std::uint64_t> calls;
  };

  std::map<event_number, told> told_;
};

} // namespace sluice::abuse
