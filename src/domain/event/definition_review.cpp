#include "domain/event/definition_review.hpp"

#include "base/core/assert.hpp"
#include "domain/model/definition/issuer.hpp"
#include "domain/model/definition/lookups.hpp"
#include "domain/model/definition/sale_checks.hpp"
#include "domain/model/feature_level.hpp"

#include <string>
#include <utility>

namespace sluice::domain {

namespace {

/// How `next` would harm those who have joined; empty: not at all.
std::string harm_to_queue(const event_definition& d, const event_definition& next,
                          const definition_review::sources& from, const entry_time& now) {
  constexpr std::size_t past_raffles_max = 100;
  if (from.raffle.state().past.size() >= past_raffles_max && d.phases != next.phases)
    return "/sale/phases cannot change after " + std::to_string(past_raffles_max) + " draws: create a new event";
  if (from.room.count().waiting + from.room.visits().size() > 0 && !from.schedule.state().closed_by_hand)
    if (auto why = phase_conflict(d, next, from.schedule.phase_id(), now.wall); !why.empty())
      return why;
  bool has_joins = from.room.book().last().value > 0;
  if (has_joins && !keeps_places_apart(d.identity, next.identity))
    return "/identity cannot change from " + std::string{word_of(d.identity)} + " to " +
           std::string{word_of(next.identity)} +
           " once people have joined: whoever knows an id could get that place and its bookings";
  const auto& phase = from.schedule.phase_id();
  if (from.room.book().last() > from.raffle.state().last_before_phase &&
      from.raffle.is_pending(*phase_named(d, phase)) && phase_named(next, phase)->raffle &&
      d.raffle_value != next.raffle_value)
    return "/raffleValue cannot change once people have joined: they were told what decides";
  for (const auto& [ticket, place] : from.room.apart().all())
    if (auto lane = place.lane - 1;
        lane < d.lanes.size() && (lane >= next.lanes.size() || next.lanes[lane].id != d.lanes[lane].id))
      return "/lanes/" + std::to_string(lane) + " must stay \"" + d.lanes[lane].id +
             "\" while people wait in it: new lanes go behind, and its codes can change";
  return has_joins ? buyer_group_conflict(d, next, now.level) : std::string{};
}

} // namespace

void definition_review::postpone(event_context& ctx, std::shared_ptr<const define_event> command,
                                 std::uint32_t steps) const {
  if (!command->request_id.empty() && pending_->command->request_id == command->request_id)
    return; // its first copy is being decided, and answers the same asker
  if (steps == 0)
    return ctx.refuse(errc::action_not_allowed, "several definitions came at once; try again");
  ctx.send_to_self(put_off_definition{std::move(command), steps - 1});
}

bool definition_review::accept(event_context& ctx, const sources& from, const define_event& c) {
  bool protects_owners = ctx.is_active(seat_ownership_level);
  if (const auto& current = ctx.placement()) {
    if (current->definition == c.definition && !(protects_owners && has_conflicts(*current))) {
      ctx.respond(event_reply{ctx.number(), current->revision, false});
      return false;
    }
    auto why = protects_owners ? harm_to_queue(current->definition, c.definition, from, ctx.now()) : std::string{};
    if (why.empty())
      why = from.cancelled_areas.why_not_reopen(*current, c);
    if (why.empty() && !c.force && ctx.is_active(issuer_level) && (from.has_sales || from.room.book().last()))
      why = issuer_refusal(current->definition, c.definition);
    if (!why.empty()) {
      ctx.refuse(errc::event_in_sale, std::move(why));
      return false;
    }
  }
  auto mistakes = check(c.definition, protects_owners, ctx.now().level);
  if (!mistakes.empty())
    ctx.refuse(errc::definition_invalid, mistakes.front().pointer + " " + mistakes.front().detail);
  return mistakes.empty();
}

bool definition_review::ask_blocks(event_context& ctx, std::shared_ptr<const define_event> command,
                                   bool is_self_check) {
  auto question = question_for(ctx.placed(), command->definition);
  inquiry asked{std::move(command), is_self_check};
  for (const auto& block : ctx.placed().blocks) {
    auto seats = question.seats.find(block.number);
    bool is_about_seats = seats != question.seats.end();
    if (!is_about_seats && !question.all)
      continue;
    ask_taken ask{{}, question.all};
    if (is_about_seats)
      ask.seats = std::move(seats->second);
    asked.blocks.push_back(ctx.address_of(block));
    ctx.send(asked.blocks.back(), std::move(ask));
  }
  if (asked.blocks.empty())
    return false;
  asked.outstanding = asked.blocks.size();
  pending_ = std::move(asked);
  return true;
}

std::optional<definition_review::inquiry> definition_review::collect(const stock_taken& t) {
  SLUICE_ASSERT(pending_ && pending_->outstanding > 0, "a block said what is taken, but nobody asked");
  if (!t.seats.empty())
    pending_->taken.seats.emplace(t.block, t.seats);
  pending_->taken.counts.emplace(t.block, t.count);
  if (--pending_->outstanding > 0)
    return std::nullopt;
  return std::exchange(pending_, std::nullopt);
}

} // namespace sluice::domain
