// How waiting lists slow a client below `share_level`: by a delay for each entry beyond its allowance.
#pragma once

#include "domain/event/waitlist/waiting_lists.hpp"
#include "domain/model/definition/fair_share.hpp"

namespace sluice::domain::paced_lists {

/// Empty if the new entry is not slowed.
inline wall_time slowed_until(wall_time now, const allowance& allowed, std::uint64_t excess) {
  return excess > 0 ? now + allowed.interval * static_cast<std::int64_t>(excess) : wall_time{};
}

inline bool may_offer(wall_time now, const waiting_entry& slowed, bool others_wait) {
  return now >= slowed.slowed_until && !others_wait;
}

} // namespace sluice::domain::paced_lists
