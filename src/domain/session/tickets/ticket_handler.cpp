#include "domain/session/tickets/ticket_handler.hpp"

#include "base/core/text/ascii.hpp"
#include "domain/session/rebooking/pin_rules.hpp"
#include "domain/session/session_context.hpp"
#include "domain/session/tickets/check_in.hpp"
#include "domain/session/tickets/contact_store.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

namespace {

constexpr std::size_t buyer_resends_max = 5;
constexpr std::size_t resends_remembered = 16;
constexpr std::uint32_t reissues_max = 20; // each one keeps the tickets that it has replaced

bool is_scan_id(const std::string& id) {
  return !id.empty() && id.size() <= scan_id_bytes_max;
}

refusal bad_scan_id() {
  return {errc::bad_value, "scanId must be 1 to " + std::to_string(scan_id_bytes_max) + " characters", {}};
}

/// A first address replaces nothing. If mail went to the user id, the bridge asks for a reissue.
bool asks_for_reissue(const send_tickets& c, const reservation& r) {
  if (c.reissue != reissue_rule::if_address_changes)
    return c.reissue == reissue_rule::always;
  return c.contact && !r.contact.email.empty() &&
         ascii_lower_case(c.contact->email) != ascii_lower_case(r.contact.email);
}

/// `record` lacks the ticket's type.
void conclude_scan(const session_context& ctx, const reservation& r, std::optional<scan_reply> scan,
                   ticket_scanned record) {
  if (!scan)
    return ctx.refuse(errc::ticket_unknown, "the booking has no such ticket");
  if (scan->why == errc::ok && !scan->repeated) {
    record.ticket_type = scan->ticket.ticket_type;
    if (!record.is_redemption)
      ctx.tell_event(check_ins_changed{record.undone ? -1 : 1});
    ctx.record(std::move(record));
  }
  scan->is_test = r.pay.account.mode == account_mode::test;
  ctx.respond(std::move(*scan));
}

} // namespace

void ticket_handler::on(const check_in_ticket& c) {
  if (!is_scan_id(c.scan_id))
    return ctx_.respond(bad_scan_id());
  auto by = clipped(c.by, reason_max);
  auto pinned = ctx_.now.level >= pin_level ? pinned_items(buyer_, c.reservation) : std::nullopt;
  if (auto r = reservations_.open_or_refuse(ctx_, c.reservation))
    conclude_scan(ctx_, *r,
                  admit_ticket(*r, c.ticket, {c.scan_id, by, ctx_.now.wall, c.is_redemption}, ctx_.now.level,
                               pinned.value_or(std::vector<wanted_part>{})),
                  {c.reservation, ctx_.user, c.ticket, {}, c.scan_id, by, false, c.is_redemption});
}

void ticket_handler::on(const undo_check_in& c) {
  if (!is_scan_id(c.scan_id))
    return ctx_.respond(bad_scan_id());
  auto r = reservations_.open_or_refuse(ctx_, c.reservation);
  if (!r)
    return;
  bool is_redemption = std::ranges::any_of(
      tickets_of(*r), [&c](const issued_ticket& t) { return t.key == c.ticket && t.used && t.used->is_redemption; });
  conclude_scan(ctx_, *r, undo_scan(*r, c.ticket, c.scan_id),
                {c.reservation, ctx_.user, c.ticket, {}, c.scan_id, clipped(c.by, reason_max), true, is_redemption});
}

void ticket_handler::on(const send_tickets& c) {
  if (auto why = c.contact ? why_not_storable(*c.contact) : std::nullopt)
    return ctx_.respond(std::move(*why));
  auto r = reservations_.open_or_refuse(ctx_, c.reservation);
  if (!r)
    return;
  auto request = clipped(c.request_id, scan_id_bytes_max);
  if (std::ranges::find(r->resends, request) == r->resends.end()) {
    if (r->state != reservation_state::confirmed)
      return ctx_.refuse(errc::action_not_allowed, "only the mail of a confirmed booking can be sent again");
    // An erasure of the event passes over aliases, so it would never delete the address.
    if (c.contact && is_alias(ctx_.user))
      return ctx_.refuse(errc::action_not_allowed,
                         "this booking's customer was erased, so it takes no address; use the link to its tickets");
    if (c.by.empty() && r->resends.size() >= buyer_resends_max)
      return ctx_.refuse(errc::action_not_allowed, "this booking's mail was sent too often; contact the organiser");
    bool reissues = ctx_.now.level >= reissue_level && asks_for_reissue(c, *r);
    if (reissues && r->link_generation >= reissues_max)
      return ctx_.refuse(errc::action_not_allowed,
                         "this booking was reissued too often; cancel it, and book its seats again");
    if (reissues) {
      r->tickets.reissue(r->parts);
      ++r->link_generation;
    }
    bool corrects_offers =
        ctx_.now.level >= reissue_level && c.contact && !offers_.empty() &&
        ascii_lower_case(offers_.ask({}, reservations_).contact.email) == ascii_lower_case(r->contact.email);
    r->resends.push_back(std::move(request));
    if (r->resends.size() > resends_remembered)
      r->resends.erase(r->resends.begin());
    if (c.contact && c.contact->email != r->contact.email)
      ctx_.record(contact_noted{ctx_.user, c.reservation, c.contact->email, r->contact.name, r->contact.claims,
                                r->contact.phone});
    r->contact.email = c.contact.value_or(r->contact).email;
    r->contact.muted = c.contact && c.contact->muted;
    ctx_.record(
        tickets_requested{c.reservation, ctx_.user, r->parts, clipped(c.by, reason_max), reissues, r->link_generation});
    if (corrects_offers)
      return offers_.on(ctx_, set_offer_contact{*c.contact});
  }
  ctx_.respond(done{});
}

reply list_tickets(const ask_tickets& q, const reservation_table& reservations) {
  tickets_reply found;
  for (const auto& [id, r] : reservations)
    if (q.reservation ? id == *q.reservation : was_confirmed(r))
      found.bookings.push_back(
          {describe_reservation(id, r), tickets_of(r), r.contact, r.bought, r.confirmed, r.link_generation});
  if (q.reservation && found.bookings.empty())
    return refusal{errc::reservation_unknown, {}, {}};
  return found;
}

} // namespace sluice::domain
