// Which session has a hold or a reservation. A buyer's ids name their queue entry; the event lists those that were restored or
// made at the box office.
#include "domain/event/event.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

reply event::owner_of(const reservation_id& id) const {
  if (auto known = head_.restored.find(id); known != head_.restored.end())
    return owner_reply{known->second.owner()};
  if (!room_.book().contains(id.queue_entry()))
    return refusal{errc::reservation_unknown, {}, {}};
  return owner_reply{std::string{room_.book().user_of(id.queue_entry())}};
}

std::optional<refusal> event::why_not_restore(const restore_payment& c) const {
  if (head_.restored.size() >= restored_max)
    return refusal{errc::action_not_allowed, "the event has too many restored payments", {}};
  if (c.parts.empty())
    return std::nullopt;
  if (head_.restored.contains(reservation_id{c.hold.bytes}))
    return refusal{errc::order_conflict, "the hold was restored under another reservation id", {}};
  if (!c.currency.empty() && c.currency != definition().currency)
    return refusal{errc::amount_mismatch, "the event sells in " + definition().currency + ", not " + c.currency, {}};
  const auto& blocks = head_.placed->blocks;
  for (const auto& part : c.parts) {
    if (!part.block || part.block.value > blocks.size() || blocks[part.block.value - 1].area != part.area ||
        (!part.area && part.seats.back() >= blocks[part.block.value - 1].seats.size()))
      return refusal{errc::seat_unknown, "the event does not have all of the payment's seats or places", {}};
    if (!std::binary_search(head_.found.stopped.begin(), head_.found.stopped.end(), part.block))
      return refusal{
          errc::action_not_allowed,
          "the payment's seats are on sale; a booking can be restored only while the sale is stopped after a restore",
          {}};
  }
  return std::nullopt;
}

void event::on(const moment& at, const check_restore& t, effects& out) {
  const auto& id = t.wish.reservation;
  if (auto known = head_.restored.find(id); known != head_.restored.end()) {
    out.push_back(tell{entity_ref::of_session(number_, known->second.owner()), report_reservation{id}});
    return;
  }
  if (auto why = why_not_restore(t.wish)) {
    out.push_back(answer{std::move(*why)});
    return;
  }
  restore_checked checked{t.wish};
  if (checked.wish.currency.empty())
    checked.wish.currency = definition().currency;
  if (names_types(t.wish.parts)) {
    router_.prepare(head_.placed, at.index);
    checked.priced = router_.price_sold(t.wish.parts);
  }
  // A shop can send any id, also that of a buyer's hold. Only that buyer's session knows, and passes the message on if not.
  auto entry = t.wish.hold.queue_entry();
  bool asks_buyer = at.now.level >= hold_check_level && !t.wish.parts.empty() && room_.book().contains(entry);
  auto user = asks_buyer ? std::string{room_.book().user_of(entry)} : restored_owner(id);
  out.push_back(tell{entity_ref::of_session(number_, std::move(user)), std::move(checked)});
}

void event::on(const moment&, const owner_changed& t, effects& out) {
  restored_entry entry{t.reservation, is_restored_owner(t.user) ? std::string{} : t.user};
  bool is_new = head_.restored.insert_or_assign(t.reservation, entry).second;
  if (t.hold)
    head_.restored.insert_or_assign(reservation_id{t.hold->bytes}, entry);
  if (head_.cancellation && !is_new) // the walk may have passed the new owner
    tell_cancelled(t.user, true, out);
  if (head_.area_cancellation && !is_new)
    out.push_back(tell{entity_ref::of_session(number_, t.user), areas_cancelled{head_.area_cancellation->areas}});
}

void event::on(const moment&, const check_assignment& t, effects& out) {
  const auto& id = t.wish.reservation;
  auto known = head_.restored.find(id);
  if (known == head_.restored.end() || known->second.reservation != id)
    out.push_back(answer{refusal{errc::reservation_unknown, {}, {}}});
  else if (known->second.user == t.wish.user)
    out.push_back(tell{entity_ref::of_session(number_, t.wish.user), report_reservation{id}});
  else if (known->second.owner() != t.asked)
    out.push_back(
        answer{refusal{errc::action_not_allowed, "the reservation was assigned to another user meanwhile", {}}});
  // Otherwise the first copy of the command is moving it in this entry, and answers the same asker.
}

} // namespace sluice::domain
