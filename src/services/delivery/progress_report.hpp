// Turns the finished part of a backlog into the command that commits it.
#pragma once

#include "services/delivery/backlog.hpp"

namespace sluice::delivery {

/// What the sender last read of the webhook's stored letters.
struct letter_list {
  std::set<std::string> ids;
  std::size_t room = 0;     // for new letters
  bool has_retries = false; // some are not dead, so room may appear without an operator
};

letter_list letter_list_of(const std::vector<domain::letter>& stored);

struct report_context {
  host_time now;
  std::uint64_t streak = 0; // see receiver_breaker::streak
  milliseconds hold{};      // what is left of a Retry-After
};

/// Adds the outcomes of settled letters to `report`. Then moves its offset over the window for as long as each record is
/// finished or can become a letter, and takes those records out of the window.
void collect_progress(backlog& from, const letter_list& letters, const report_context& at, domain::report_sent& report);

} // namespace sluice::delivery
