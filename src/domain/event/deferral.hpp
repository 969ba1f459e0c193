// How a removal or an erasure waits until everything else in its log entry is done.
#pragma once

#include "domain/event/event_context.hpp"
#include "domain/model/feature_level.hpp"

#include <utility>

namespace sluice::domain {

/// True: the partition holds a deferred tell back until the group is idle. False: the event counts supersteps.
inline bool has_deferred_tells(const event_context& ctx) {
  return ctx.is_active(deferral_level);
}

/// How often to defer a message. The first delivery can find a timeout due, which begins another chain of messages.
inline std::uint32_t deferrals_needed(const event_context& ctx, std::uint32_t without_deferred_tells) {
  return has_deferred_tells(ctx) ? 2 : without_deferred_tells;
}

template <class Body>
void defer_to_self(event_context& ctx, Body body) {
  tell message{entity_ref::of_event(ctx.number()), std::move(body)};
  message.is_deferred = has_deferred_tells(ctx);
  ctx.out().emplace_back(std::move(message));
}

} // namespace sluice::domain
