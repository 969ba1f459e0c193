// When an event's people are next due for erasure under its `retention` setting.
#pragma once

#include "domain/event/event_context.hpp"

#include <optional>

namespace sluice::domain {

/// Remembers how far the retention was last applied. A later join or sale makes it due again.
class retention_tracker {
public:
  using stored = std::optional<applied_retention>;

  retention_tracker() = default;

  explicit retention_tracker(const stored& state) : applied_{state} {}

  const stored& state() const { return applied_; }

  /// See `retention_reply`.
  std::optional<wall_time> due(const event_definition& d, ticket_number last_entry, wall_time last_sale) const;
  void record_applied(event_context& ctx, const note_retention& c, ticket_number last_entry, wall_time last_sale);

private:
  stored applied_;
};

} // namespace sluice::domain
