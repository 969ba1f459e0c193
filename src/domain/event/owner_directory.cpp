#include "domain/event/owner_directory.hpp"

#include "domain/model/feature_level.hpp"

#include <algorithm>

namespace sluice::domain {

bool owner_directory::visit_holders(ticket_number& done, std::optional<reservation_id>& after, const ticket_book& book,
                                    std::int64_t budget, const std::function<void(std::string)>& visit) const {
  auto rows = index().is_complete ? owner_index::rows_per_step : unindexed_rows_per_step;
  for (; rows > 0 && budget > 0 && done < book.last(); --rows) {
    ++done.value;
    // Without the index, a person's last row stands for all.
    if (index().is_complete ? index().holders.contains(done) : book.find(book.user_of(done)) == done) {
      visit(std::string{book.user_of(done)});
      --budget;
    }
  }
  auto next = restored_after(after);
  for (; rows > 0 && budget > 0 && next != restored().end(); --rows, ++next) {
    after = next->first;
    if (next->first == next->second.reservation) { // otherwise the entry of its hold
      visit(next->second.owner());
      --budget;
    }
  }
  return done == book.last() && next == restored().end();
}

reply owner_directory::owner_of(const reservation_id& id, const ticket_book& book) const {
  if (auto known = restored().find(id); known != restored().end())
    return owner_reply{known->second.owner()};
  if (!book.contains(id.queue_entry()))
    return refusal{errc::reservation_unknown, {}, {}};
  return owner_reply{std::string{book.user_of(id.queue_entry())}};
}

reply owner_directory::owners_of(ticket_number entry, const ticket_book& book) const {
  constexpr std::size_t owners_max = 64;
  owners_reply found;
  if (book.contains(entry))
    found.users.emplace_back(book.user_of(entry));
  for (const auto& [id, listed] : restored())
    if (listed.reservation.queue_entry() == entry && found.users.size() < owners_max &&
        std::ranges::find(found.users, listed.owner()) == found.users.end())
      found.users.push_back(listed.owner());
  return found;
}

void owner_directory::add_holders(const std::vector<std::string>& users, const ticket_book& book) {
  if (state_.index.is_complete)
    for (const auto& user : users)
      state_.index.holders.insert(book.find(user));
}

void owner_directory::add_buyer(const std::string& user, const ticket_book& book) {
  if (state_.index.is_complete)
    state_.index.buyers.insert(book.find(user));
}

bool owner_directory::set_owner(const owner_changed& t) {
  restored_entry entry{t.reservation, is_restored_owner(t.user) ? std::string{} : t.user};
  bool is_new = state_.restored.insert_or_assign(t.reservation, entry).second;
  if (t.hold)
    state_.restored.insert_or_assign(reservation_id{t.hold->bytes}, entry);
  return !is_new;
}

void owner_directory::rename(const alias_table& aliases) {
  for (auto& [id, entry] : state_.restored)
    replace_by_alias(entry.user, aliases);
}

bool owner_directory::accept_restore(event_context& ctx, const restore_payment& c, const sale_guard& guard) const {
  if (auto known = restored().find(c.reservation); known != restored().end()) {
    ctx.send_to_session(known->second.owner(), report_reservation{c.reservation});
    return false;
  }
  if (auto why = why_not_restore(ctx.placed(), c, guard)) {
    ctx.respond(std::move(*why));
    return false;
  }
  return true;
}

std::optional<refusal> owner_directory::why_not_restore(const placed_event& placed, const restore_payment& c,
                                                        const sale_guard& guard) const {
  if (restored().size() >= restored_max)
    return refusal{errc::action_not_allowed, "the event has too many restored payments", {}};
  if (c.parts.empty())
    return std::nullopt;
  if (restored().contains(reservation_id{c.hold.bytes}))
    return refusal{errc::order_conflict, "the hold was restored under another reservation id", {}};
  if (!c.currency.empty() && c.currency != placed.definition.currency)
    return refusal{
        errc::amount_mismatch, "the event sells in " + placed.definition.currency + ", not " + c.currency, {}};
  const auto& blocks = placed.blocks;
  for (const auto& part : c.parts) {
    if (!part.block || part.block.value > blocks.size() || blocks[part.block.value - 1].area != part.area ||
        (!part.area && part.seats.back() >= blocks[part.block.value - 1].seats.size()))
      return refusal{errc::seat_unknown, "the event does not have all of the payment's seats or places", {}};
    if (!guard.is_stopped(part.block))
      return refusal{
          errc::action_not_allowed,
          "the payment's seats are on sale; a booking can be restored only while the sale is stopped after a restore",
          {}};
  }
  return std::nullopt;
}

void owner_directory::forward_restore(event_context& ctx, const restore_payment& c, std::vector<priced_part> priced,
                                      const ticket_book& book) {
  restore_checked checked{c};
  if (checked.wish.currency.empty())
    checked.wish.currency = ctx.definition().currency;
  checked.priced = std::move(priced);
  // A shop can send any id, also that of a buyer's hold. Only that buyer's session knows, and passes the message on if not.
  auto entry = c.hold.queue_entry();
  bool asks_buyer = ctx.is_active(hold_check_level) && !c.parts.empty() && book.contains(entry);
  ctx.send_to_session(asks_buyer ? std::string{book.user_of(entry)} : restored_owner(c.reservation),
                      std::move(checked));
}

void owner_directory::resolve_assignment(event_context& ctx, const check_assignment& t) const {
  const auto& id = t.wish.reservation;
  auto known = restored().find(id);
  if (known == restored().end() || known->second.reservation != id)
    ctx.refuse(errc::reservation_unknown);
  else if (known->second.user == t.wish.user)
    ctx.send_to_session(t.wish.user, report_reservation{id});
  else if (known->second.owner() != t.asked)
    ctx.refuse(errc::action_not_allowed, "the reservation was assigned to another user meanwhile");
  // Otherwise the first copy of the command is moving it in this entry, and answers the same asker.
}

} // namespace sluice::domain
