#include "domain/tickets/contact_store.hpp"

#include "domain/session/reservation_table.hpp"
#include "domain/session/session_context.hpp"
#include "domain/tickets/check_in.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

void contact_store::on(const session_context& ctx, const set_offer_contact& c) {
  if (auto why = why_not_storable(c.contact))
    return ctx.respond(std::move(*why));
  if (c.contact.email != contact_.email) {
    contact_ = c.contact;
    ctx.record(contact_noted{ctx.user, std::nullopt, c.contact.email});
  } else if (!c.contact.muted) {
    contact_.muted = false;
  }
  ctx.respond(done{});
}

void contact_store::add_claims_to(const session_context& ctx, reservation_table& reservations) const {
  if (claims_.empty())
    return;
  reservations.open_each(ctx, [&](reservation_handle r) {
    if (r->state != reservation_state::confirmed || r->contact.claims == claims_)
      return;
    r->contact.claims = claims_;
    if (r->contact.email.empty())
      r->contact.email = ask({}, reservations).contact.email;
    r.record_contact();
  });
}

contact_reply contact_store::ask(const ask_contact& q, const reservation_table& reservations) const {
  if (!q.reservation && !empty())
    return {contact_};
  const reservation* latest = nullptr;
  for (const auto& [id, r] : reservations)
    if ((!q.reservation || id == *q.reservation) && was_confirmed(r) && !r.contact.email.empty() &&
        (latest == nullptr || r.created > latest->created))
      latest = &r;
  if (latest != nullptr)
    return {latest->contact};
  auto of_login = std::ranges::find(claims_, "email", &claim_value::claim);
  return {buyer_contact{of_login != claims_.end() && !q.reservation ? of_login->value : std::string{}}};
}

std::optional<refusal> why_not_storable(const buyer_contact& contact) {
  if (!contact.email.empty() && contact.email.size() <= email_bytes_max)
    return std::nullopt;
  return refusal{errc::bad_value, "email must be 1 to " + std::to_string(email_bytes_max) + " characters", {}};
}

} // namespace sluice::domain
