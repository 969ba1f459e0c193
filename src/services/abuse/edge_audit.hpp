// Sums up for the audit whom this node limited, challenged or blocked. A flood of refusals must not become a flood of log entries.
#pragma once

#include "domain/model/privacy/erasure_ledger.hpp"
#include "services/abuse/edge_book.hpp"

#include <map>
#include <string>

namespace sluice::abuse {

class edge_audit {
public:
  /// What is new in `book`, by event: at once, then at most every ten minutes, and for ten events a call.
  /// It names only users who have come since the last erasure, which would miss an entry that is written after it.
  std::map<event_number, std::string> news(const edge_book& book, const domain::erasure_ledger& erasures,
                                           wall_time now);

private:
  struct told {
    wall_time at{};
    std::map<edge_deed, std::uint64_t> calls;
  };

  std::map<event_number, told> told_;
  std::uint32_t purge_round_ = 0;
  wall_time erasure_seen_{};
};

} // namespace sluice::abuse
