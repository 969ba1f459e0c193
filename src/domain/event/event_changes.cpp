// Changes of an event's placement, and the order in which its components follow them.
#include "domain/event/event.hpp"

#include "base/core/assert.hpp"
#include "domain/model/definition/sale_checks.hpp"
#include "domain/model/feature_level.hpp"
#include "domain/model/seating/off_sale.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

namespace {

void publish_placement(event_context& ctx) {
  ctx.out().emplace_back(publish{event_placed{ctx.placement()}});
}

} // namespace

// ---- a new definition -----------------------------------------------------------------------------------------------

void event::on(event_context& ctx, const put_off_definition& t) {
  SLUICE_ASSERT(t.wish, "a definition was put off without being told");
  if (review_.is_pending())
    return review_.postpone(ctx, t.wish, t.steps);
  if (!definition_review::accept(ctx, {room(), raffle_, cancelled_areas_, schedule_, sales_.sold() > 0}, *t.wish))
    return;
  if (!ctx.is_active(seat_ownership_level))
    return apply_definition(ctx, *t.wish, nullptr);
  if (!is_defined() || !review_.ask_blocks(ctx, t.wish, false)) {
    taken_stock none;
    apply_definition(ctx, *t.wish, &none);
  }
}

void event::on(event_context& ctx, const stock_taken& t) {
  auto inquiry = review_.collect(t);
  if (!inquiry)
    return;
  auto first_effect = ctx.out().size();
  if (inquiry->is_self_check)
    finish_self_check(ctx, inquiry->taken);
  else
    apply_definition(ctx, *inquiry->command, &inquiry->taken);
  for (auto i = first_effect; i < ctx.out().size(); ++i)
    if (const auto* given = std::get_if<answer>(&ctx.out()[i]))
      requests_.remember(inquiry->command->request_id, given->body);
  // After the definition's own messages, so that holds which waited for the decision find the block up to date.
  for (const auto& block : inquiry->blocks)
    ctx.send(block, definition_decided{});
}

void event::apply_definition(event_context& ctx, const define_event& c, const taken_stock* taken) {
  auto before = placement_.current();
  if (!placement_.define(ctx, c, stock_, taken, sales_.last_sale() != wall_time{}))
    return;
  auto extras_before = stock_.layout().extras();
  stock_.follow(ctx.placed());
  if (before)
    schedule_.follow_definition(ctx, before->definition);
  else
    queue_.reset(c.index_seed);
  queue_.configure(ctx);
  if (before && before->definition.gate == gate_mode::off && definition().gate != gate_mode::off)
    queue_.announce_visits();
  blocks_.send_placement(ctx, before.get(), sale_flags());
  const auto& d = definition();
  auto conflicts = taken ? describe_conflicts(ctx.placed()) : std::string{};
  auto detail = c.force && !conflicts.empty() ? "by force: " + conflicts : conflicts;
  ctx.out().emplace_back(note{
      entity_ref::of_catalogue(),
      event_summary{
          number_, d.id, d.name, d.venue, d.starts_at, d.time_zone, false, {}, d.series, {}, {}, d.asset_digests()}});
  if (before && sales_.sold() > 0 &&
      (before->definition.local_date != d.local_date || extras_before != stock_.layout().extras()))
    ranking_.mark_changed();
  ctx.record(event_changed{"defined", d.admission.users_per_minute, d.admission.max_active_users, c.by,
                           std::move(detail), ctx.is_active(queue_rules_level) ? d.limit_per_user : 0});
  follow_seating(ctx, before.get(), c.by);
  hold_routing::record_rules(ctx, before.get());
  if (before) {
    announcement_.follow_definition(ctx, before->definition, c.by, queue_.book().last());
    if (!cancellation_.is_cancelled()) {
      messages_.follow_definition(ctx, before->definition, stock_);
      waitlists_.follow_terms(ctx, before->definition);
    }
  }
  publish_placement(ctx);
  ctx.respond(event_reply{number_, ctx.placed().revision, true, std::move(conflicts)});
  guard_.follow_definition(ctx, c, before.get());
  if (before)
    cancelled_areas_.start(ctx, *before, {}, c.by);
  waitlists_.define(ctx, for_waitlists(), cancellation_.is_cancelled());
  ctx.mark_board_changed();
}

void event::start_self_check(event_context& ctx) {
  if (!ctx.is_active(seat_ownership_level) || review_.is_pending() || blocks_.has_sent_terms())
    return;
  blocks_.send_terms(ctx, sale_flags());
  review_.ask_blocks(ctx, std::make_shared<const define_event>(define_event{definition(), 0, {}, {}, true}), true);
}

void event::finish_self_check(event_context& ctx, const taken_stock& taken) {
  auto before = placement_.current();
  if (!placement_.keep_taken(number_, stock_, taken))
    return;
  blocks_.send_placement(ctx, before.get(), sale_flags());
  ctx.record_change("checked", {}, describe_conflicts(ctx.placed()));
  publish_placement(ctx);
}

// ---- live changes ---------------------------------------------------------------------------------------------------

void event::on(event_context& ctx, const set_admission& c) {
  auto settings = patched(definition().admission, c.patch);
  if (auto mistakes = check(settings, ""); !mistakes.empty())
    return ctx.refuse(errc::definition_invalid, mistakes.front().pointer + " " + mistakes.front().detail);
  if (settings != definition().admission) {
    auto changes = placement_.change_admission(ctx, settings);
    queue_.configure(ctx);
    ctx.record_change("admission", c.by, std::move(changes));
    publish_placement(ctx);
    ctx.mark_board_changed();
  }
  ctx.respond(event_reply{number_, ctx.placed().revision, true});
}

void event::on(event_context& ctx, const cancel_area& c) {
  if (!area_cancellation::accept(ctx, c, stock_, review_.is_pending()))
    return;
  auto before = placement_.current();
  placement_.mark_cancelled(c.area);
  stock_.follow(ctx.placed());
  blocks_.send_placement(ctx, before.get(), sale_flags());
  hold_routing::record_rules(ctx, before.get());
  cancelled_areas_.start(ctx, *before, c.reason, c.by);
  waitlists_.define(ctx, for_waitlists(), cancellation_.is_cancelled());
  publish_placement(ctx);
  ctx.mark_board_changed();
}

void event::on(event_context& ctx, const set_off_sale& c) {
  auto items = items_named_by(ctx.placed(), c);
  if (!items)
    return ctx.refuse(items.why().code, items.why().detail);
  auto note =
      (c.group.empty() ? "" : " of " + c.group) + (c.reason.empty() ? "" : ": " + clipped(c.reason, reason_max));
  bool has_changed = change_off_sale(ctx, *items, c.off_sale, c.by, note);
  ctx.respond(event_reply{number_, ctx.placed().revision, has_changed});
}

bool event::change_off_sale(event_context& ctx, const std::vector<wanted_part>& items, bool off_sale,
                            const std::string& by, const std::string& note) {
  auto before = placement_.current();
  auto count = placement_.mark_off_sale(items, off_sale);
  if (count == 0)
    return false;
  blocks_.send_placement(ctx, before.get(), sale_flags());
  const char* noun = std::ranges::any_of(items, &wanted_part::area) ? " place" : " seat";
  ctx.record_change(off_sale ? "withhold" : "release", by,
                    std::to_string(count) + noun + (count == 1 ? "" : "s") + note);
  follow_seating(ctx, before.get(), by);
  publish_placement(ctx);
  return true;
}

void event::follow_seating(event_context& ctx, const placed_event* before, const std::string& by) {
  if (!ctx.is_active(seating_level))
    return;
  for (auto& change : off_sale_changes(before, ctx.placed(), by))
    ctx.record(std::move(change));
  const auto& categories = definition().categories;
  if (std::any_of(categories.begin(), categories.end(), [](const auto& c) { return c.waiting_list; }))
    ensure_seats_tracked(ctx);
}

bool event::ensure_seats_tracked(event_context& ctx) {
  if (seats_.start_tracking(ctx))
    blocks_.send_terms(ctx, sale_flags());
  return seats_.is_complete(ctx.placed());
}

} // namespace sluice::domain
