// Gives the blocks and seats of a definition the numbers their entities go by, keeps these for good, and sees to it that a
// seat which is somebody's stays theirs, whatever the next definition says.
#pragma once

#include "base/core/result.hpp"
#include "domain/model/publications.hpp"

#include <map>
#include <vector>

namespace sluice::domain {

/// What has to be known about the stock before a definition can follow another. Seats that stay as they are need no
/// question; nor does anything of a first definition.
struct stock_question {
  std::map<block_number, std::vector<seat_index>> seats; // that are moved, left out or printed otherwise; ascending
  bool all =
      false; // how much is held or sold, everywhere: the currency changes, names of blocks, or an area has fewer places

  bool empty() const { return seats.empty() && !all; }
};

stock_question question_for(const placed_event& before, const event_definition& next);

/// The answer.
struct taken_stock {
  std::map<block_number, std::vector<seat_index>> seats; // those of the question that are held or sold, ascending
  std::map<block_number, std::uint32_t> counts;          // held or sold in all, of those that were asked

  bool any() const;
};

/// The numbers and indexes for a sound definition, keeping those `before` (may be null) gave to the same ids. Refuses what
/// stock already sold forbids.
///
/// A seat is its id within the event. One that is held or sold stays in its block and at its printed place (block, row,
/// number): anything else is refused, by name. With `force` such seats stay as they are, `kept`, and what may be the same chair in
/// the new definition is `withheld`: sold to nobody until a later definition finds the owner gone. Areas likewise keep the
/// places that are somebody's; `allows_cuts` does that for a lower capacity alone.
/// `taken` is null below feature level 4: then only whole blocks are looked at.
result<placed_event> place(event_number number, const placed_event* before,
                           const std::map<block_number, stock_counts>& stock, const event_definition& definition,
                           const taken_stock* taken, bool force, bool allows_cuts = false);

/// Some seat is kept or withheld: the same definition may give another placement than the last time.
bool has_conflicts(const placed_event& placed);

/// "2 seats stay with their owners as they were; 1 is not on sale: B-7". Empty: there are none.
std::string describe_conflicts(const placed_event& placed);

} // namespace sluice::domain
