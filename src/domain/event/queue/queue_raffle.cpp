#include "domain/event/queue/queue_raffle.hpp"

#include "domain/model/feature_level.hpp"

#include <algorithm>

namespace sluice::domain {

void queue_raffle::change_phase(event_context& ctx, std::string from, const std::string& to, ticket_number last_entry) {
  if (is_closed()) {
    record_undrawn(ctx, "raffle_removed");
    state_.progress.at = raffle_state::stage::over;
  }
  if (auto ended = std::exchange(state_.progress, {}); ended.entrants)
    state_.past.push_back({std::move(from), std::move(ended)});
  if (auto known = std::ranges::find(state_.past, to, &past_raffle::phase_id); known != state_.past.end()) {
    state_.progress = std::move(known->progress);
    state_.past.erase(known);
  }
  state_.last_before_phase = last_entry;
  state_.lots.clear();
}

void queue_raffle::follow_schedule(event_context& ctx, const sale_phase& phase, bool has_opened,
                                   const waiting_room& room) {
  using enum raffle_state::stage;
  if (!ctx.is_active(raffle_level))
    return;
  auto& r = state_.progress;
  if (!has_opened) {
    bool was_postponed = r.at == closed || (r.at == over && !r.replaced);
    if (was_postponed) { // by the definition, or because wall time fell
      if (r.at == closed)
        record_undrawn(ctx, "raffle_reopened");
      r = {};
      ctx.mark_board_changed();
    }
    return;
  }
  bool has_raffle = phase.raffle;
  if (r.at == closed && !has_raffle) {
    record_undrawn(ctx, "raffle_removed");
    r.at = over;
    ctx.mark_board_changed();
  }
  if (r.at != gathering)
    return;
  bool has_entrants = has_raffle && room.count().waiting > 0;
  r.at = has_entrants ? closed : over;
  r.entrants = has_entrants ? room.book().last() : ticket_number{};
  if (has_raffle)
    ctx.mark_board_changed();
}

/// The public value may be known by now, so an operator could be avoiding its outcome: the public order log must show it.
void queue_raffle::record_undrawn(event_context& ctx, const char* what) {
  if (!ctx.is_active(queue_rules_level))
    return;
  state_.was_closed = true;
  ctx.record_change(what, {}, "after entry had closed");
}

std::string queue_raffle::set_public_value(const sale_phase& phase, event_phase state, const std::string& value) {
  auto& r = state_.progress;
  if (state == event_phase::closed)
    return "the sale is over";
  if (!phase.raffle)
    return phase.id.empty() ? "the event has no raffle" : "the phase '" + phase.id + "' has no raffle";
  if (r.at == raffle_state::stage::gathering)
    return "people can still enter the raffle: the value counts only if nobody knew it before the sale opened";
  if (r.at == raffle_state::stage::over)
    return r.replaced ? "the raffle is already drawn" : "nobody had entered the raffle when the sale opened";
  if (!r.value.empty())
    return "the value was given already";
  if (value.empty())
    return "the value is missing";
  r.value = value;
  return {};
}

void queue_raffle::draw(event_context& ctx, const sale_phase& phase, const draw_places& c, event_queue& queue) {
  if (is_closed() && c.phase_id == phase.id && !queue.draw_in_steps()) {
    const auto& r = progress();
    auto after = state_.last_before_phase;
    auto last = queue.book().last();
    if (c.step > 0 && last.value - after.value > c.step) {
      queue.draw_in_steps().emplace(stepped_draw::stored{c.seed, c.root, c.step, after, r.entrants, after},
                                    queue.book());
    } else {
      auto order = queue.draw(c.seed, r.entrants, ctx.now().log);
      record_drawn(ctx, {c.seed, c.root, r.value, r.entrants, order, phase.id}, last, queue);
      publish_order(ctx.number(), order, ctx.out());
    }
  }
  ctx.respond(done{});
}

void queue_raffle::advance(event_context& ctx, const sale_phase& phase, event_queue& queue) {
  auto& draw = queue.draw_in_steps();
  if (queue.is_renumbering()) {
    if (!queue.renumber(ctx))
      return;
    draw.reset();
    ctx.record_change("draw_finished", {});
    ctx.mark_board_changed();
  } else if (draw && draw->sort(queue.book())) {
    const auto& d = draw->state();
    auto waiting = queue.commit_draw(ctx.now().log);
    state_.lots = draw->lot_bounds();
    record_drawn(ctx, {d.seed, d.root, progress().value, d.entrants, {}, phase.id, std::move(waiting)}, d.sorted,
                 queue);
  }
}

void queue_raffle::record_drawn(event_context& ctx, places_drawn draw, ticket_number replaced,
                                const event_queue& queue) {
  auto& r = state_.progress;
  r.at = raffle_state::stage::over;
  r.replaced = replaced;
  r.given = queue.book().last();
  r.seed = draw.seed;
  ctx.record(std::move(draw));
  ctx.mark_board_changed();
}

void queue_raffle::publish_result(event_number number, const event_queue& queue, effects& out) const {
  const auto& r = progress();
  if (r.replaced > state_.last_before_phase && r.replaced.value <= draw_places::usual_step && !queue.is_renumbering())
    publish_order(
        number, order_of(r.seed, r.entrants, queue.room().all_in(ticket_state::drawn, state_.last_before_phase)), out);
}

void queue_raffle::publish_order(event_number number, const std::vector<ticket_number>& order, effects& out) const {
  auto given = progress().replaced.value;
  tickets_drawn result{number, std::vector<ticket_number>(given)};
  for (auto former : order)
    result.tickets[former.value - 1] = {++given};
  out.emplace_back(publish{std::move(result)});
}

} // namespace sluice::domain
