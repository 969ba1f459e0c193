// The session's side of tickets and contact addresses.
#include "domain/session/session.hpp"
#include "domain/tickets/check_in.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

namespace {

constexpr std::size_t buyer_resends_max = 5;
constexpr std::size_t resends_remembered = 16;

bool is_scan_id(const std::string& id) {
  return !id.empty() && id.size() <= scan_id_bytes_max;
}

answer bad_scan_id() {
  return {refusal{errc::bad_value, "scanId must be 1 to " + std::to_string(scan_id_bytes_max) + " characters", {}}};
}

bool is_storable(const buyer_contact& contact) {
  return !contact.email.empty() && contact.email.size() <= email_bytes_max;
}

answer bad_contact() {
  return {refusal{errc::bad_value, "email must be 1 to " + std::to_string(email_bytes_max) + " characters", {}}};
}

/// `record` lacks the ticket's type.
void conclude_scan(event_number event, std::optional<scan_reply> scan, ticket_scanned record, effects& out) {
  if (!scan) {
    out.push_back(answer{refusal{errc::ticket_unknown, "the booking has no such ticket", {}}});
    return;
  }
  if (scan->why == errc::ok && !scan->repeated) {
    record.ticket_type = scan->ticket.ticket_type;
    out.push_back(tell{entity_ref::of_event(event), check_ins_changed{record.undone ? -1 : 1}});
    out.push_back(fact{std::move(record)});
  }
  out.push_back(answer{std::move(*scan)});
}

} // namespace

void session::on(const moment& at, const check_in_ticket& c, effects& out) {
  if (!is_scan_id(c.scan_id))
    return out.push_back(bad_scan_id());
  auto by = clipped(c.by, reason_max);
  if (auto* r = find_or_refuse(c.reservation, out))
    conclude_scan(event_, admit_ticket(*r, c.ticket, {c.scan_id, by, at.now.wall}, at.now.level),
                  {c.reservation, user_, c.ticket, {}, c.scan_id, by, false}, out);
}

void session::on(const moment&, const undo_check_in& c, effects& out) {
  if (!is_scan_id(c.scan_id))
    return out.push_back(bad_scan_id());
  if (auto* r = find_or_refuse(c.reservation, out))
    conclude_scan(event_, undo_scan(*r, c.ticket, c.scan_id),
                  {c.reservation, user_, c.ticket, {}, c.scan_id, clipped(c.by, reason_max), true}, out);
}

void session::on(const moment&, const send_tickets& c, effects& out) {
  auto refuse = [&](errc why, const char* detail) { out.push_back(answer{refusal{why, detail, {}}}); };
  if (c.contact && !is_storable(*c.contact))
    return out.push_back(bad_contact());
  auto* r = find_or_refuse(c.reservation, out);
  if (r == nullptr)
    return;
  auto request = clipped(c.request_id, scan_id_bytes_max);
  if (std::ranges::find(r->resends, request) == r->resends.end()) {
    if (r->state != reservation_state::confirmed)
      return refuse(errc::action_not_allowed, "only the mail of a confirmed booking can be sent again");
    // An erasure of the event passes over aliases, so it would never delete the address.
    if (c.contact && is_alias(user_))
      return refuse(errc::action_not_allowed,
                    "this booking's customer was erased, so it takes no address; use the link to its tickets");
    if (c.by.empty() && r->resends.size() >= buyer_resends_max)
      return refuse(errc::action_not_allowed, "this booking's mail was sent too often; contact the organiser");
    r->resends.push_back(std::move(request));
    if (r->resends.size() > resends_remembered)
      r->resends.erase(r->resends.begin());
    if (c.contact && c.contact->email != r->contact.email)
      out.push_back(fact{contact_noted{user_, c.reservation, c.contact->email, r->contact.name}});
    r->contact.email = c.contact.value_or(r->contact).email;
    r->contact.muted = c.contact && c.contact->muted;
    out.push_back(fact{tickets_requested{c.reservation, user_, r->parts, clipped(c.by, reason_max)}});
  }
  out.push_back(answer{done{}});
}

void session::on(const moment&, const set_offer_contact& c, effects& out) {
  if (!is_storable(c.contact))
    return out.push_back(bad_contact());
  if (c.contact.email != state_.offer_contact.email) {
    state_.offer_contact = c.contact;
    out.push_back(fact{contact_noted{user_, std::nullopt, c.contact.email}});
  } else if (!c.contact.muted) {
    state_.offer_contact.muted = false;
  }
  out.push_back(answer{done{}});
}

void session::note_contact(const reservation_id& id, const reservation& r, effects& out) const {
  if (!r.contact.email.empty() || !r.contact.name.empty())
    out.push_back(fact{contact_noted{user_, id, r.contact.email, r.contact.name}});
}

reply session::answer_tickets(const ask_tickets& q) const {
  tickets_reply found;
  for (const auto& [id, r] : state_.reservations)
    if (q.reservation ? id == *q.reservation : was_confirmed(r))
      found.bookings.push_back({describe(id, r), tickets_of(r), r.contact});
  if (q.reservation && found.bookings.empty())
    return refusal{errc::reservation_unknown, {}, {}};
  return found;
}

reply session::answer_contact(const ask_contact& q) const {
  if (!q.reservation && !state_.offer_contact.email.empty())
    return contact_reply{state_.offer_contact};
  const reservation* latest = nullptr;
  for (const auto& [id, r] : state_.reservations)
    if ((!q.reservation || id == *q.reservation) && was_confirmed(r) && !r.contact.email.empty() &&
        (latest == nullptr || r.created > latest->created))
      latest = &r;
  return contact_reply{latest != nullptr ? latest->contact : buyer_contact{}};
}

} // namespace sluice::domain
