#include "domain/event/announcements/holder_messenger.hpp"

#include "domain/event/schedule/schedule_announcement.hpp"
#include "domain/model/definition/area_edits.hpp"
#include "domain/model/definition/credits.hpp"
#include "domain/model/definition/lookups.hpp"
#include "domain/model/seating/places.hpp"

#include <map>

namespace sluice::domain {

void holder_messenger::on(event_context& ctx, const message_holders& c, bool is_cancelled) {
  if (c.subject.empty() || c.subject.size() > message_subject_bytes_max)
    return ctx.refuse(errc::bad_value, "subject must be 1 to " + std::to_string(message_subject_bytes_max) + " bytes");
  if (c.text.empty() || c.text.size() > message_text_bytes_max)
    return ctx.refuse(errc::bad_value, "text must be 1 to " + std::to_string(message_text_bytes_max) + " bytes");
  if (ctx.definition().notices == notice_languages::off)
    return ctx.refuse(errc::action_not_allowed, "the event sends no mail; its file must set `notices`");
  const auto* area = find_by_id(ctx.definition().areas, c.place);
  is_cancelled |= area != nullptr && area->cancelled;
  if (is_cancelled && !ctx.is_active(former_holders_level))
    return ctx.refuse(errc::action_not_allowed,
                      "what is cancelled has no holders; the report of refunds has the addresses of its buyers");
  auto blocks = blocks_named(ctx.placed(), c.place, shared_id::section);
  if (!c.place.empty() && blocks.empty())
    return ctx.refuse(errc::block_unknown, "the event has no area, section, block or floor with this id");
  if (state_.pending.size() >= pending_max)
    return ctx.refuse(errc::action_not_allowed, "earlier messages are still being sent; try again in a minute");
  enqueue(ctx, {0, c.subject, c.text, std::move(blocks), clipped(c.by, reason_max), {}, is_cancelled});
  ctx.record_change("holders_messaged", c.by, (c.place.empty() ? "" : c.place + ": ") + c.subject);
  ctx.respond(done{});
}

void holder_messenger::follow_definition(event_context& ctx, const event_definition& before, const inventory& stock) {
  if (!ctx.is_active(registration_level) || ctx.definition().notices == notice_languages::off ||
      stock.total().confirmed == 0)
    return;
  id_index blocks{ctx.placed().blocks};
  std::map<block_number, area_move> moved;
  for (auto& edit : area_edits(before, ctx.definition())) {
    auto block = blocks.find(edit.before.id)->number;
    const auto* counts = stock.find(block);
    area_move move{block, std::move(edit.before.slots)};
    if (edit.has_new_credits && ctx.is_active(correction_level))
      move.credits_before = credit_hundredths(edit.before.credits, before.credit_decimals);
    if (counts != nullptr && counts->confirmed > 0 && (edit.has_new_times || move.credits_before))
      moved.emplace(block, std::move(move));
  }
  if (moved.empty())
    return;
  if (state_.pending.size() > 1 && !state_.pending.back().moves.empty()) { // nobody has heard of those yet
    for (auto& earlier : state_.pending.back().moves) {
      auto& merged = moved[earlier.block];
      if (!earlier.credits_before)
        earlier.credits_before = merged.credits_before;
      merged = std::move(earlier);
    }
    state_.pending.pop_back();
  }
  holder_message notice{0, {}, {}};
  for (auto& [block, move] : moved) {
    notice.blocks.push_back(block);
    notice.moves.push_back(std::move(move));
  }
  enqueue(ctx, std::move(notice));
}

void holder_messenger::enqueue(const event_context& ctx, holder_message message) {
  if (state_.pending.empty())
    state_.due = ctx.now().log + milliseconds{1};
  message.number = ++state_.last_number;
  state_.pending.push_back(std::move(message));
}

void holder_messenger::advance(event_context& ctx, const owner_directory& owners, const ticket_book& book,
                               std::uint32_t sessions) {
  if (state_.pending.empty() || ctx.now().log < state_.due)
    return;
  state_.due = ctx.now().log + schedule_announcement::step_interval;
  deliver_message told{std::make_shared<const holder_message>(state_.pending.front())};
  auto tell = [&](std::string user) { ctx.send_to_session(std::move(user), deliver_message{told}); };
  if (!owners.visit_holders(state_.done, state_.after, book, sessions, tell))
    return;
  if (told.message->moves.empty())
    ctx.record_change("holders_reached", told.message->by, told.message->subject);
  state_.pending.erase(state_.pending.begin());
  state_.done = {};
  state_.after.reset();
}

} // namespace sluice::domain
