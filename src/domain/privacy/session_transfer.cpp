#include "domain/privacy/session_transfer.hpp"

#include "domain/privacy/free_text.hpp"
#include "domain/privacy/personal_fields.hpp"
#include "domain/session/session_context.hpp"
#include "domain/session/session_state.hpp"

#include <memory>
#include <utility>

namespace sluice::domain {

void wake_partners(const session_context& ctx, const session_state& state) {
  for (const auto& partner : partners_in(state))
    if (partner != ctx.user)
      ctx.tell_session(partner, pulse{});
}

void release_state(const session_context& ctx, session_state& state, bool is_busy) {
  session_released released{ctx.user, nullptr};
  if (!is_busy && !obstacles_in(state).any()) {
    auto before = std::exchange(state, {});
    state.limit.take_unreported(before.limit);
    released.state = std::make_shared<const session_state>(std::move(before));
  }
  ctx.tell_event(std::move(released));
}

void adopt_state(const session_context& ctx, session_state& state, const session_state& adopted) {
  // The alias has a state already only if the user was erased as a mere party member, and came back during the erasure.
  auto before = std::exchange(state, adopted);
  state.limit.merge_charges(before.limit);
  state.limit.take_unreported(before.limit);
  state.reservations.merge(before.reservations);
  if (ctx.now.level >= free_text_level)
    drop_free_text(state);
}

} // namespace sluice::domain
