#include "domain/announcements/holder_messenger.hpp"

#include "domain/definition/lookups.hpp"
#include "domain/schedule/schedule_announcement.hpp"
#include "domain/seating/places.hpp"

namespace sluice::domain {

void holder_messenger::on(event_context& ctx, const message_holders& c, bool is_cancelled) {
  if (c.subject.empty() || c.subject.size() > message_subject_bytes_max)
    return ctx.refuse(errc::bad_value, "subject must be 1 to " + std::to_string(message_subject_bytes_max) + " bytes");
  if (c.text.empty() || c.text.size() > message_text_bytes_max)
    return ctx.refuse(errc::bad_value, "text must be 1 to " + std::to_string(message_text_bytes_max) + " bytes");
  if (ctx.definition().notices == notice_languages::off)
    return ctx.refuse(errc::action_not_allowed, "the event sends no mail; its file must set `notices`");
  if (const auto* area = find_by_id(ctx.definition().areas, c.place);
      is_cancelled || (area != nullptr && area->cancelled))
    return ctx.refuse(errc::action_not_allowed,
                      "what is cancelled has no holders; the report of refunds has the addresses of its buyers");
  auto blocks = blocks_named(ctx.placed(), c.place, shared_id::section);
  if (!c.place.empty() && blocks.empty())
    return ctx.refuse(errc::block_unknown, "the event has no area, section, block or floor with this id");
  if (state_.pending.size() >= pending_max)
    return ctx.refuse(errc::action_not_allowed, "earlier messages are still being sent; try again in a minute");
  if (state_.pending.empty())
    state_.due = ctx.now().log + milliseconds{1};
  state_.pending.push_back({++state_.last_number, c.subject, c.text, std::move(blocks), clipped(c.by, reason_max)});
  ctx.record_change("holders_messaged", c.by, (c.place.empty() ? "" : c.place + ": ") + c.subject);
  ctx.respond(done{});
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
  ctx.record_change("holders_reached", told.message->by, told.message->subject);
  state_.pending.erase(state_.pending.begin());
  state_.done = {};
  state_.after.reset();
}

} // namespace sluice::domain
