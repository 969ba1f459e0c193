// The session's side of an erasure: its state leaves through the event, and arrives under the alias two supersteps later.
#include "base/core/planted.hpp"
#include "domain/privacy/free_text.hpp"
#include "domain/privacy/personal_fields.hpp"
#include "domain/session/session.hpp"

#include <memory>
#include <utility>

namespace sluice::domain {

void session::on(const moment&, const prepare_erasure&, effects& out) {
  for (const auto& partner : partners_in(state_))
    if (partner != user_)
      out.push_back(tell{entity_ref::of_session(event_, partner), pulse{}});
}

void session::on(const moment&, const release_session&, effects& out) {
  session_released released{user_, nullptr};
  if (!mid_entry() && !obstacles_in(state_).any())
    released.state = std::make_shared<const session_state>(std::exchange(state_, {}));
  out.push_back(tell{entity_ref::of_event(event_), std::move(released)});
}

void session::on(const moment& at, const adopt_session& t, effects&) {
  // The alias has a state already only if the user was erased as a mere party member, and came back during the erasure.
  auto before = std::exchange(state_, *t.state);
  for (const auto& share : before.shares.by_leader)
    state_.shares.set_charged(share.user, share.seats);
  state_.reservations.merge(before.reservations);
  if (at.now.level >= free_text_level && !is_planted(planted::erasure_keeps_reason))
    drop_free_text(state_);
}

void session::on(const moment&, const rename_partners& t, effects&) {
  replace_partners(state_, *t.aliases);
}

} // namespace sluice::domain
