#include "domain/event/privacy/retention_tracker.hpp"

#include "domain/model/privacy/retention.hpp"

#include <algorithm>

namespace sluice::domain {

std::optional<wall_time> retention_tracker::due(const event_definition& d, ticket_number last_entry,
                                                wall_time last_sale) const {
  auto ends = retention_ends(d, last_sale);
  if (!ends || !applied_)
    return ends;
  if (applied_->last_entry == last_entry && applied_->last_sale == last_sale)
    return std::nullopt;
  return std::max(*ends, applied_->at + std::chrono::seconds{d.retention_seconds});
}

void retention_tracker::record_applied(event_context& ctx, const note_retention& c, ticket_number last_entry,
                                       wall_time last_sale) {
  if (auto at = due(ctx.definition(), last_entry, last_sale); at && *at <= ctx.now().wall)
    applied_ = applied_retention{ctx.now().wall, c.last_entry, last_sale};
  ctx.respond(done{});
}

} // namespace sluice::domain
