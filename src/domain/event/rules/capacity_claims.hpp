// Keeps holds within the capacities that areas share. Feature level 8.
#pragma once

#include "domain/event/stock/inventory.hpp"
#include "domain/model/rules/route_messages.hpp"

#include <map>
#include <optional>

namespace sluice::domain {

/// An area reports a hold two supersteps after the event has granted it. So until the log entry ends, a grant counts as taken,
/// even if the hold fails. An exchange ends within its entry, so it counts only with what it adds. Has no stored state.
class capacity_claims {
public:
  /// Refuses a hold that exceeds a shared capacity without the override.
  std::optional<refusal> check(log_index entry, const inventory& stock, const hold_spec& wish,
                               const std::vector<priced_part>& takes, override_set& needed) const;
  /// `asked`: the part of `takes` that the blocks are asked for.
  void add(log_index entry, const placed_event& placed, const inventory& stock, const hold_spec& wish,
           const std::vector<priced_part>& takes, const std::vector<wanted_part>& asked);

private:
  std::uint64_t taken_in(log_index entry, const inventory& stock, block_number area) const;

  log_index entry_ = 0;
  std::map<block_number, std::uint64_t> taken_; // at most, once the areas have decided about this entry's grants
  /// By the id of a shared capacity: the places that exchanges hold in return for others.
  std::map<std::string, std::uint64_t> replaced_;
};

} // namespace sluice::domain
