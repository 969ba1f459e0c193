#include "services/audit/verify/payment_entry.hpp"

#include "base/core/text/text_id.hpp"
#include "domain/model/money.hpp"
#include "domain/model/session/reservation.hpp"

#include <algorithm>

namespace sluice::audit {

namespace {

std::string refund_summary(const domain::refund_moved& m) {
  std::uint32_t seats = 0;
  for (const auto& part : m.refund.parts)
    seats += part.count();
  auto text = domain::amount_text(m.refund.amount, m.currency) + " " + m.currency;
  for (auto [amount, word] :
       {std::pair{m.refund.moved, " moved"}, {m.refund.credited, " credited"}, {m.refund.assigned, " assigned"}})
    if (amount > 0)
      text.append(", ").append(domain::amount_text(amount, m.currency)).append(word);
  if (seats > 0)
    text += ", " + std::to_string(seats) + (seats == 1 ? " seat or place" : " seats or places");
  return text + " (refund " + std::to_string(m.refund.number) + ")";
}

std::optional<payment_entry> entry_of(const domain::refund_moved& m) {
  using source = domain::refund_source;
  using state = domain::refund_state;
  const auto& r = m.refund;
  auto entry = [&](const char* what, const std::string& by, const std::string& reason) {
    return payment_entry{what, m.reservation, by, refund_summary(m), reason};
  };
  if (r.assigned > 0 && !m.before)
    return entry("refund assigned", r.by, r.reason);
  if (r.state == state::resolved) // also by an operator after a lost dispute
    return entry("refund resolved", m.by, m.note);
  if (m.before == state::payout_due && r.state == state::payout_due)
    return r.is_forwarded ? entry("refund sent to the original payment", m.by, m.note)
                          : entry("refund failed", {}, r.failure);
  if (m.before == state::payout_due && !r.is_forwarded)
    return entry("refund paid out", m.by, m.note);
  if (m.before == r.state)
    return std::nullopt;
  if (r.state == state::failed || r.state == state::uncertain)
    return entry(r.state == state::failed ? "refund failed" : "refund uncertain", {}, r.failure);
  if (m.before)
    return std::nullopt;
  if (r.source == source::provider)
    return entry("refunded at the provider", {}, r.reason);
  if (!m.is_new)
    return entry("refund retried", r.by, r.reason);
  if (r.source == source::buyer || r.source == source::event)
    return std::nullopt;
  return entry("refund", r.by, r.rebooked_to ? "rebooked to " + to_text(*r.rebooked_to) : r.reason);
}

std::string overrides_note(const domain::override_set& overrides) {
  return overrides.empty() ? "" : "; overrides: " + text_of(overrides);
}

std::optional<payment_entry> entry_of(const domain::items_exchanged& m) {
  if (!m.reservation || m.source == domain::refund_source::buyer)
    return std::nullopt;
  auto detail = std::to_string(domain::count_of(m.gave)) + " for " + std::to_string(domain::count_of(m.took));
  detail.append(" seats or places").append(overrides_note(m.overrides.which));
  if (m.overrides.waived > 0)
    detail.append(" (")
        .append(domain::amount_text(m.overrides.waived, m.currency))
        .append(" " + m.currency + " waived)");
  return payment_entry{"exchange", *m.reservation, m.by, std::move(detail), m.reason};
}

std::optional<payment_entry> entry_of(const domain::reservation_moved& m) {
  if (!m.box_office || m.state != domain::reservation_state::confirmed)
    return std::nullopt;
  const auto& sale = *m.box_office;
  auto detail = std::to_string(m.seats) + (m.seats == 1 ? " seat or place, " : " seats or places, ");
  detail.append(domain::amount_text(m.amount, m.currency)).append(" ").append(m.currency).append(", ");
  detail.append(word_of(sale.paid_by)).append(sale.ignores_limits ? ", limits ignored" : "");
  detail.append(overrides_note(sale.overrides));
  return payment_entry{"box office booking", m.reservation, sale.by, std::move(detail), sale.reason};
}

std::optional<payment_entry> entry_of(const domain::payment_noted& m) {
  if (m.what == "assigned")
    return payment_entry{"reservation assigned", m.reservation, m.by, {}, "to " + m.user + ": " + m.detail};
  if (m.what == "received" || m.what == "reversed")
    return payment_entry{"payment " + m.what, m.reservation, m.by, {}, m.detail};
  if (m.what == "rebooking_failed")
    return payment_entry{"rebooking failed", m.reservation, {}, "both bookings stand: " + m.detail, {}};
  if (m.what == "rebooking_resolved")
    return payment_entry{"rebooking resolved", m.reservation, m.by, {}, m.detail};
  if (m.what == "rejected")
    return payment_entry{"payment rejected", m.reservation, {}, {}, m.detail};
  if (!m.what.starts_with("dispute"))
    return std::nullopt;
  auto what = m.what;
  std::ranges::replace(what, '_', ' ');
  return payment_entry{what, m.reservation, {}, {}, {}};
}

} // namespace

std::optional<payment_entry> payment_entry_of(const domain::fact& f) {
  if (const auto* refund = std::get_if<domain::refund_moved>(&f))
    return entry_of(*refund);
  if (const auto* note = std::get_if<domain::payment_noted>(&f))
    return entry_of(*note);
  if (const auto* exchanged = std::get_if<domain::items_exchanged>(&f))
    return entry_of(*exchanged);
  if (const auto* moved = std::get_if<domain::reservation_moved>(&f))
    return entry_of(*moved);
  return std::nullopt;
}

} // namespace sluice::audit
