// The event's side of tickets: it counts check-ins, and finds the session for a short code.
#include "domain/event/event.hpp"

#include <algorithm>

namespace sluice::domain {

void event::on(const moment&, const check_ins_changed& t, effects&) {
  head_.checked_in = t.by > 0 ? head_.checked_in + 1 : head_.checked_in - 1;
  board_changed_ = true;
}

reply event::owners_of(ticket_number entry) const {
  constexpr std::size_t owners_max = 64;
  owners_reply found;
  if (room_.book().contains(entry))
    found.users.emplace_back(room_.book().user_of(entry));
  for (const auto& [id, restored] : head_.restored)
    if (restored.reservation.queue_entry() == entry && found.users.size() < owners_max &&
        std::ranges::find(found.users, restored.owner()) == found.users.end())
      found.users.push_back(restored.owner());
  return found;
}

} // namespace sluice::domain
