// The event's part that gives places in the line by lot: whoever joined before the sale opened has the same chance. People then get
// new tickets behind all that there were, so that the line itself stays first come, first served.
#include "base/core/planted.hpp"
#include "domain/event/event.hpp"

#include <utility>

namespace sluice::domain {

void event::time_raffle(const moment& at, effects& out) {
  using enum raffle_state::stage;
  if (at.now.level < raffle_level)
    return;
  auto& r = head_.raffle;
  if (!has_opened(at.now.wall)) {
    bool was_put_off = r.at == closed || (r.at == over && !r.replaced);
    if (was_put_off) { // by the event's file, or because wall time fell
      if (r.at == closed)
        note_undrawn(at, "raffle_reopened", out);
      r = {};
      board_changed_ = true;
    }
    return;
  }
  if (r.at == closed && !definition().raffle) { // given up before lots were drawn
    if (!is_planted(planted::hides_raffle_removal))
      note_undrawn(at, "raffle_removed", out);
    r.at = over;
    board_changed_ = true;
  }
  if (r.at != gathering)
    return;
  bool has_entrants = definition().raffle && room_.count().waiting > 0;
  r.at = has_entrants ? closed : over;
  r.entrants = has_entrants ? room_.book().last() : ticket_number{};
  board_changed_ = board_changed_ || definition().raffle;
}

/// The public value may be known by now, so an operator could be avoiding its outcome: the public order log must show it.
void event::note_undrawn(const moment& at, const char* what, effects& out) {
  if (at.now.level < queue_rules_level)
    return;
  head_.raffle_was_closed = true;
  const auto& a = definition().admission;
  out.push_back(fact{event_changed{what, a.users_per_minute, a.max_active_users, {}, "after entry had closed"}});
}

std::string event::take_draw_value(const std::string& value) {
  auto& r = head_.raffle;
  if (!definition().raffle)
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

void event::on(const moment& at, const draw_places& c, effects& out) {
  auto& r = head_.raffle;
  if (r.at == raffle_state::stage::closed) {
    auto last = room_.book().last();
    auto order = room_.draw(c.seed, r.entrants, at.now.log);
    r.at = raffle_state::stage::over;
    r.replaced = last;
    r.given = room_.book().last();
    r.seed = c.seed;
    out.push_back(fact{places_drawn{c.seed, c.root, r.value, r.entrants, std::move(order)}});
    publish_draw(out);
    board_changed_ = true;
  }
  out.push_back(answer{done{}});
}

void event::publish_draw(effects& out) const {
  const auto& r = head_.raffle;
  if (!r.replaced)
    return;
  if (!told_draw_) {
    told_draw_.emplace(tickets_drawn{number_, std::vector<ticket_number>(r.replaced.value)});
    auto anew = r.replaced.value;
    for (auto former : room_.lots(r.seed, r.entrants))
      told_draw_->tickets[former.value - 1] = {++anew};
  }
  out.push_back(publish{*told_draw_});
}

void event::on(const moment&, const state_order& c, effects& out) {
  if (c.statement != head_.order_statement) {
    head_.order_statement = c.statement;
    out.push_back(fact{order_stated{c.statement}});
    board_changed_ = true;
  }
  out.push_back(answer{done{}});
}

} // namespace sluice::domain
