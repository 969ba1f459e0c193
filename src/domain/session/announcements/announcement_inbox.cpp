#include "domain/session/announcements/announcement_inbox.hpp"

#include "domain/session/reservation_table.hpp"
#include "domain/session/session_context.hpp"
#include "domain/session/tickets/check_in.hpp"

#include <algorithm>
#include <set>

namespace sluice::domain {

namespace {

/// The first booking for each address, among those that have an item in `blocks`; empty: in any block.
std::vector<reservation_id> addressed_bookings(const reservation_table& reservations,
                                               const std::vector<block_number>& blocks,
                                               bool is_after_cancellation = false) {
  auto is_concerned = [&](const priced_part& part) {
    return blocks.empty() || std::ranges::binary_search(blocks, part.block);
  };
  auto was_taken = [&](const refund_record& refund) {
    return refund.source == refund_source::event && std::ranges::any_of(refund.parts, is_concerned);
  };
  auto has_item = [&](const reservation& r) {
    return (r.state == reservation_state::confirmed && std::ranges::any_of(r.parts, is_concerned)) ||
           (is_after_cancellation && std::ranges::any_of(r.refunds, was_taken));
  };
  std::set<std::pair<std::string_view, bool>> addresses; // a muted booking gets no mail, so it stands for no other
  std::vector<reservation_id> bookings;
  for (const auto& [id, r] : reservations)
    if (has_item(r) && addresses.emplace(r.contact.email, r.contact.muted).second)
      bookings.push_back(id);
  return bookings;
}

areas_moved moves_among(const holder_message& message, const reservation_table& reservations) {
  std::set<block_number> booked;
  for (const auto& [id, r] : reservations)
    for (const auto& part : r.parts)
      if (part.area && r.state == reservation_state::confirmed)
        booked.insert(part.block);
  areas_moved told{{}, {}, {}, {booked.begin(), booked.end()}};
  for (auto block : booked)
    if (auto move = std::ranges::lower_bound(message.moves, block, {}, &area_move::block);
        move != message.moves.end() && move->block == block)
      told.moves.push_back(*move);
  return told;
}

/// Undoes the check-ins up to `until`, and notes in `told` what became of the user's check-ins.
void readmit(reservation_handle r, wall_time until, user_rescheduled& told) {
  for (const auto& ticket : tickets_of(*r)) {
    if (!ticket.used || ticket.status != ticket_status::valid)
      continue;
    if (ticket.used->at > until) {
      told.is_checked_in = true;
      continue;
    }
    told.is_readmitted = true;
    undo_scan(*r, ticket.key, ticket.used->scan_id);
    bool is_redemption = ticket.used->is_redemption;
    if (!is_redemption)
      r.context().tell_event(check_ins_changed{-1});
    r.context().record(ticket_scanned{
        r.id(), told.user, ticket.key, ticket.ticket_type, ticket.used->scan_id, {}, true, is_redemption});
  }
}

} // namespace

void announcement_inbox::on(const session_context& ctx, const event_rescheduled& t, reservation_table& reservations) {
  user_rescheduled record{ctx.user, t.change, t.ticket};
  auto bookings = addressed_bookings(reservations, {});
  if (ctx.now.level < announcements_level)
    bookings.resize(std::min<std::size_t>(bookings.size(), 1));
  if (t.of_booking && (bookings.empty() || bookings.front() != *t.of_booking))
    return;
  if (ctx.now.level >= announcements_level)
    reservations.open_each(ctx, [&](reservation_handle r) { readmit(r, t.readmits_until, record); });
  if (t.is_silent)
    return;
  record.is_on_waiting_list = bookings.empty() && t.is_on_waiting_list;
  if (bookings.empty() && (record.ticket || record.is_on_waiting_list))
    ctx.record(record);
  for (const auto& id : bookings) {
    record.reservation = id;
    record.link_generation = reservations.at(id).link_generation;
    ctx.record(record);
  }
}

void announcement_inbox::on(const session_context& ctx, const deliver_message& t,
                            const reservation_table& reservations) {
  const auto& message = *t.message;
  if (message.number <= last_message_)
    return;
  for (const auto& id : addressed_bookings(reservations, message.blocks, message.is_after_cancellation)) {
    last_message_ = message.number;
    auto generation = reservations.at(id).link_generation;
    if (message.moves.empty()) {
      ctx.record(holder_messaged{ctx.user, id, message.number, message.subject, message.text, generation,
                                 message.is_after_cancellation && message.blocks.empty()});
      continue;
    }
    auto told = moves_among(message, reservations);
    ctx.record(areas_moved{ctx.user, id, std::move(told.moves), std::move(told.booked), generation});
  }
}

} // namespace sluice::domain
