#include "domain/queue/queue_raffle.hpp"

#include "base/core/planted.hpp"
#include "domain/feature_level.hpp"

namespace sluice::domain {

void queue_raffle::follow_schedule(event_context& ctx, bool has_opened, const waiting_room& room) {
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
  bool has_raffle = ctx.definition().raffle;
  if (r.at == closed && !has_raffle) {
    if (!is_planted(planted::hides_raffle_removal))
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

std::string queue_raffle::set_public_value(const event_definition& d, event_phase phase, const std::string& value) {
  auto& r = state_.progress;
  if (phase == event_phase::closed)
    return "the sale is over";
  if (!d.raffle)
    return "the event has no raffle";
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

void queue_raffle::draw(event_context& ctx, const draw_places& c, event_queue& queue) {
  if (is_closed()) {
    auto& r = state_.progress;
    r.replaced = queue.book().last();
    auto order = queue.draw(c.seed, r.entrants, ctx.now().log);
    r.at = raffle_state::stage::over;
    r.given = queue.book().last();
    r.seed = c.seed;
    ctx.record(places_drawn{c.seed, c.root, r.value, r.entrants, std::move(order)});
    publish_result(ctx.number(), queue.room(), ctx.out());
    ctx.mark_board_changed();
  }
  ctx.respond(done{});
}

void queue_raffle::publish_result(event_number number, const waiting_room& room, effects& out) {
  const auto& r = progress();
  if (!r.replaced)
    return;
  if (!result_) {
    result_.emplace(tickets_drawn{number, std::vector<ticket_number>(r.replaced.value)});
    auto given = r.replaced.value;
    for (auto former : room.lots(r.seed, r.entrants))
      result_->tickets[former.value - 1] = {++given};
  }
  out.emplace_back(publish{*result_});
}

} // namespace sluice::domain
