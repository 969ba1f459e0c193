// Recounts a sale from the facts in the feed, independently of the machines, to prove that no seat was sold twice, that
// every seat is accounted for, and that nobody has more than the limit.
#pragma once

#include "base/core/hash/facts_seal.hpp"
#include "platform/indexing/event_feed.hpp"
#include "platform/views/read_models.hpp"

#include <optional>
#include <string>

namespace sluice::audit {

struct verified_stock {
  std::map<block_number, std::string> misfits; // how each block's counts differ from the recount
  std::uint64_t oversold = 0;                  // times that a block had too little, or a seat two owners
  facts_seal seal;
};

/// The part of `verify_event` that the reconciler repeats. It keeps nothing for each visitor in the queue, so its memory does
/// not grow with the crowd. `also` sees each readable fact.
verified_stock verify_stock(const indexing::event_feed& feed, const views::event_view& event,
                            const views::plan_view& plan, const std::function<void(const indexing::told_fact&)>& also);

/// Reads the event's whole feed and compares it, block by block, with what the machines report. JSON: {ok, event,
/// index, facts, unreadable, seal, joined, admitted, available, held, confirmed, blocked, capacity, oversold,
/// seatsWithTwoOwners, admissionInversions, seatsOverLimit, rulesBroken, brokenRules:[…],
/// twoOwners:[…], kept:[…], keptSeats, withheld:[…],
/// withheldSeats, blocks:[…], mismatches:[…]}; with an `older` seal also sealHolds, which must be true for `ok`. Takes longer the
/// longer the feed: call it off the request path. Both functions throw as `event_feed::each` does.
std::string verify_event(const indexing::event_feed& feed, const views::event_view& event, const views::plan_view& plan,
                         std::optional<facts_seal> older);

/// What operators did to the event, oldest first. JSON: {records:[…], seal}; with an `older` seal also sealHolds.
std::string audit_event(const indexing::event_feed& feed, std::optional<facts_seal> older);

} // namespace sluice::audit
