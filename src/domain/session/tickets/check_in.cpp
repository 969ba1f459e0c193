#include "domain/session/tickets/check_in.hpp"

#include "domain/session/idempotency/refusal_memory.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

namespace {

/// The ledger is not touched when a whole booking is cancelled.
issued_ticket with_booking_state(issued_ticket ticket, const reservation& r) {
  if (ticket.status == ticket_status::valid && r.state != reservation_state::confirmed)
    ticket.status = r.state == reservation_state::cancelled ? ticket_status::cancelled : ticket_status::refunded;
  return ticket;
}

errc why_void(ticket_status status) {
  switch (status) {
  case ticket_status::refunded:
    return errc::ticket_refunded;
  case ticket_status::exchanged:
    return errc::ticket_exchanged;
  case ticket_status::reissued:
    return errc::ticket_reissued;
  case ticket_status::cancelled:
    return errc::ticket_cancelled;
  case ticket_status::valid:
    break;
  }
  return errc::ok;
}

bool was_undone(const issued_ticket& ticket, const std::string& scan_id) {
  return std::ranges::find(ticket.undone, scan_id) != ticket.undone.end();
}

void keep_scan(std::vector<std::string>& latest, const std::string& scan_id) {
  latest.push_back(scan_id);
  if (latest.size() > issued_ticket::undone_max)
    latest.erase(latest.begin());
}

/// Of equal places, those beyond the pinned ones admit.
bool is_needed_by_pin(const reservation& r, const ticket_key& key, const std::vector<wanted_part>& pinned) {
  auto part = std::ranges::find(pinned, key.block, &wanted_part::block);
  auto parts = part != pinned.end() ? divide(r.parts, {*part}) : std::nullopt;
  if (!parts)
    return false;
  if (!part->area)
    return std::ranges::count(part->seats, key.seat) > 0;
  auto after_scan = r.tickets;
  after_scan.find(r.parts, key)->used = check_in{};
  return after_scan.would_void_used(r.parts, parts->kept);
}

} // namespace

bool was_confirmed(const reservation& r) {
  return r.state == reservation_state::confirmed || r.cancelled_by != 0 || r.is_cancelled_without_record();
}

std::vector<issued_ticket> tickets_of(const reservation& r) {
  if (!was_confirmed(r))
    return {};
  auto tickets = r.tickets.list(r.parts);
  for (auto& ticket : tickets)
    ticket = with_booking_state(std::move(ticket), r);
  return tickets;
}

std::optional<scan_reply> admit_ticket(reservation& r, const ticket_key& key, check_in scan, std::uint32_t level,
                                       const std::vector<wanted_part>& pinned) {
  auto* ticket = was_confirmed(r) ? r.tickets.find(r.parts, key) : nullptr;
  if (ticket == nullptr)
    return std::nullopt;
  auto shown = with_booking_state(*ticket, r);
  if (ticket->used && ticket->used->scan_id == scan.scan_id)
    return scan_reply{errc::ok, true, shown};
  if (shown.status != ticket_status::valid)
    return scan_reply{why_void(shown.status), false, shown};
  if (was_undone(*ticket, scan.scan_id))
    return scan_reply{errc::scan_undone, false, shown};
  bool was_refused = std::ranges::find(ticket->refused, scan.scan_id) != ticket->refused.end();
  if (ticket->used || is_needed_by_pin(r, key, pinned)) {
    if (!was_refused && level >= final_answers_level)
      keep_scan(ticket->refused, scan.scan_id);
    return scan_reply{ticket->used ? errc::already_checked_in : errc::ticket_being_rebooked, false, shown};
  }
  if (was_refused) // the scan or the pin that it met has ended since
    return scan_reply{errc::scan_undone, false, shown};
  ticket->used = std::move(scan);
  return scan_reply{errc::ok, false, *ticket};
}

std::optional<scan_reply> undo_scan(reservation& r, const ticket_key& key, const std::string& scan_id) {
  auto* ticket = was_confirmed(r) ? r.tickets.find(r.parts, key) : nullptr;
  if (ticket == nullptr)
    return std::nullopt;
  if (was_undone(*ticket, scan_id))
    return scan_reply{errc::ok, true, with_booking_state(*ticket, r)};
  if (!ticket->used || ticket->used->scan_id != scan_id)
    return scan_reply{ticket->used ? errc::already_checked_in : errc::not_checked_in, false,
                      with_booking_state(*ticket, r)};
  ticket->used.reset();
  keep_scan(ticket->undone, scan_id);
  return scan_reply{errc::ok, false, with_booking_state(*ticket, r)};
}

} // namespace sluice::domain
