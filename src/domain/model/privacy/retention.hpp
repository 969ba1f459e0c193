// The `retention` setting of an event: how long after it everybody in it is erased.
#pragma once

#include "base/core/time/time.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace sluice::domain {

struct event_definition;

constexpr std::uint32_t retention_seconds_max = 3'660 * 86'400;

/// Reads "90d" or "90 days", and likewise hours and seconds. Minutes are refused, since "6m" could be meant as months.
std::optional<std::uint32_t> retention_from(std::string_view text);
std::string retention_text(std::uint32_t seconds);

/// The period runs from the latest of the event's start, the sale's scheduled close and the last sale. Empty: there is none.
std::optional<wall_time> retention_ends(const event_definition& definition, wall_time last_sale = {});

/// Whether a definition sets or shortens the period, or moves its end forward to less than a period or 30 days from now.
/// `before` is null for a new event.
bool hastens_erasure(const event_definition* before, const event_definition& after, wall_time now);

} // namespace sluice::domain
