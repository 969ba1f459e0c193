#include "domain/event/cancellation/area_cancellation.hpp"

#include "domain/model/changes/change_rules.hpp"
#include "domain/model/definition/lookups.hpp"
#include "domain/model/exchange/exchange_rules.hpp"

#include <algorithm>

namespace sluice::domain {

namespace {

void record_area(event_context& ctx, const char* what, const cancelled_area& area) {
  ctx.record_change(what, area.by, ctx.placed().blocks[area.block.value - 1].id);
}

} // namespace

bool area_cancellation::accept(event_context& ctx, const cancel_area& c, const inventory& stock,
                               bool is_definition_pending) {
  auto refuse = [&](errc why, std::string detail) {
    ctx.refuse(why, std::move(detail));
    return false;
  };
  if (c.reason.empty() || c.reason.size() > reason_max)
    return refuse(errc::bad_value, "reason must be 1 to " + std::to_string(reason_max) + " bytes");
  const auto* area = find_by_id(ctx.definition().areas, c.area);
  if (area == nullptr)
    return refuse(errc::block_unknown, "the event has no such area");
  if (is_definition_pending)
    return refuse(errc::action_not_allowed, "an event file is being applied; try again");
  const auto* counts = stock.find(area_named(ctx.placed(), c.area)->number);
  if (c.expected && !area->cancelled && *c.expected != sales_fingerprint(counts != nullptr ? counts->confirmed : 0, 0))
    return refuse(errc::preview_outdated, outdated_refusal().detail);
  ctx.respond(done{});
  return !area->cancelled;
}

std::string area_cancellation::why_not_reopen(const placed_event& placed, const define_event& c) const {
  if (walk_) {
    id_index wished{c.definition.areas};
    for (const auto& area : walk_->areas) {
      const auto& id = placed.blocks[area.block.value - 1].id;
      if (const auto* next = wished.find(id); next == nullptr || !next->cancelled)
        return "area '" + id + "' is cancelled and its buyers are being refunded; give it `cancelled: true`";
    }
  }
  return c.force ? std::string{} : reopened_area(placed.definition, c.definition);
}

void area_cancellation::start(event_context& ctx, const placed_event& before, const std::string& reason,
                              const std::string& by) {
  auto known = cancelled_areas(before);
  for (auto block : cancelled_areas(ctx.placed())) {
    if (std::binary_search(known.begin(), known.end(), block))
      continue;
    // The walk begins anew, and in a later entry, when the holds of this one are settled.
    auto areas = walk_ ? std::move(walk_->areas) : std::vector<cancelled_area>{};
    areas.push_back({block, reason, clipped(by, reason_max), refund_stamp(ctx.now())});
    record_area(ctx, "area_cancelled", areas.back());
    walk_ = area_cancellation_walk{std::move(areas), {}, std::nullopt, ctx.now().log + milliseconds{1}};
  }
}

std::optional<log_time> area_cancellation::next_deadline(const refund_sources& from) const {
  if (!walk_ || refund_capacity(from) <= 0)
    return std::nullopt;
  return walk_->due;
}

void area_cancellation::advance(event_context& ctx, const refund_sources& from) {
  auto due = next_deadline(from);
  if (!due || ctx.now().log < *due)
    return;
  walk_->due = ctx.now().log + cancellation_step;
  bool has_owners = std::any_of(walk_->areas.begin(), walk_->areas.end(), [&](const cancelled_area& area) {
    const auto* counts = from.stock.find(area.block);
    return counts != nullptr && counts->held + counts->confirmed > 0;
  });
  if (has_owners && !walk_owners(ctx, from))
    return;
  for (const auto& area : walk_->areas)
    record_area(ctx, "area_cancellation_finished", area);
  walk_.reset();
}

void area_cancellation::refund_late_owner(event_context& ctx, const refund_sources& from, const std::string& user) {
  if (!walk_)
    return;
  if (!from.has_frozen)
    return ctx.send_to_session(user, areas_cancelled{walk_->areas});
  walk_->done = {};
  walk_->after.reset();
}

bool area_cancellation::walk_owners(event_context& ctx, const refund_sources& from) {
  auto budget = from.sales.revenue() > 0 ? refund_capacity(from) : unpaid_sessions_per_step;
  return from.owners.visit_holders(walk_->done, walk_->after, from.room.book(), budget, [&](std::string user) {
    ctx.send_to_session(std::move(user), areas_cancelled{walk_->areas});
  });
}

} // namespace sluice::domain
