// What lets a restored cluster find the payments of the cluster that it replaces. Feature level 5.
#pragma once

#include "domain/model/publications.hpp"
#include "domain/model/replies.hpp"

#include <string_view>

namespace sluice::domain {

/// An event that is applied within this time after a restore may be one that was created after the backup.
constexpr std::chrono::days restore_period{7};

/// A restored cluster skips this many event numbers, which the lost cluster may have used after the backup.
constexpr std::uint32_t event_numbers_skipped = 10'000;

/// Whether the cluster was restored, and `at` is not beyond the restore period.
bool follows_restore(const catalogue_update& catalogue, wall_time at);

/// The number that the event had before a restore discarded it, if it had bookings that no provider knows.
std::optional<event_number> discarded_number_of(const catalogue_update& catalogue, std::string_view slug);

/// The `index_seed` for an event with this id, from which its sale name follows. It is the same in every cluster that was
/// restored from this one, and in no other. 0: the feature level is too low; use a random one.
std::uint64_t sale_seed_of(const catalogue_update& catalogue, std::string_view slug);

/// The event that has this reservation: the one in its id, unless that was lost in a restore and applied again.
event_number event_of(const catalogue_update& catalogue, const reservation_id& reservation);
/// The same for the number in such an id.
event_number successor_of(const catalogue_update& catalogue, event_number number);

/// Whether anything of the event costs money.
bool takes_money(const event_definition& d);

/// Stops every block until the provider's list or the shop's orders have shown what was sold after the backup.
mismatches stop_for_restore(const placed_event& placed, bool awaits_list, bool awaits_orders);

refusal frozen_refusal();

} // namespace sluice::domain
