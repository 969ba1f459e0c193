#include "domain/session/tickets/contact_store.hpp"

#include "domain/session/reservation_table.hpp"
#include "domain/session/session_context.hpp"
#include "domain/session/tickets/check_in.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

void contact_store::on(const session_context& ctx, const set_offer_contact& c) {
  if (!c.contact.language.empty() && c.contact.email.empty()) {
    contact_.language = c.contact.language;
    return ctx.respond(done{});
  }
  if (auto why = why_not_storable(c.contact))
    return ctx.respond(std::move(*why));
  if (c.contact.email != contact_.email) {
    contact_ = c.contact;
    ctx.record(contact_noted{ctx.user, std::nullopt, c.contact.email});
  } else if (!c.contact.muted) {
    contact_.muted = false;
  }
  if (!c.contact.language.empty())
    contact_.language = c.contact.language;
  ctx.respond(done{});
}

void contact_store::add_claims_to(const session_context& ctx, reservation_table& reservations) const {
  reservations.open_each(ctx, [&](reservation_handle r) {
    if (r->state != reservation_state::confirmed)
      return;
    bool gains_claims = !claims_.empty() && r->contact.claims != claims_;
    // It had no checkout, so it takes the first address that its buyer gives.
    bool gains_address =
        r->is_from_selection && r->contact.email.empty() && !ask({}, reservations).contact.email.empty();
    if (!gains_claims && !gains_address)
      return;
    if (gains_claims)
      r->contact.claims = claims_;
    if (r->contact.email.empty())
      r->contact.email = ask({}, reservations).contact.email;
    r.record_contact();
  });
}

contact_reply contact_store::ask(const ask_contact& q, const reservation_table& reservations) const {
  if (!q.reservation && !contact_.email.empty())
    return {contact_};
  auto latest_with = [&](auto has_detail) {
    const reservation* latest = nullptr;
    for (const auto& [id, r] : reservations)
      if ((!q.reservation || id == *q.reservation) && has_detail(r) &&
          (latest == nullptr || r.created > latest->created))
        latest = &r;
    return latest;
  };
  if (const auto* latest =
          latest_with([](const reservation& r) { return was_confirmed(r) && !r.contact.email.empty(); }))
    return {latest->contact};
  auto of_login = std::ranges::find(claims_, "email", &claim_value::claim);
  buyer_contact contact{of_login != claims_.end() && !q.reservation ? of_login->value : std::string{}};
  const auto* latest = latest_with([](const reservation& r) { return !r.contact.language.empty(); });
  contact.language = latest != nullptr ? latest->contact.language : contact_.language;
  return {contact};
}

std::optional<refusal> why_not_storable(const buyer_contact& contact) {
  if (!contact.email.empty() && contact.email.size() <= email_bytes_max)
    return std::nullopt;
  return refusal{errc::bad_value, "email must be 1 to " + std::to_string(email_bytes_max) + " characters", {}};
}

} // namespace sluice::domain
