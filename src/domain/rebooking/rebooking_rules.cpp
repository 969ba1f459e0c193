#include "domain/rebooking/rebooking_rules.hpp"

#include "domain/payment/refund_rules.hpp"
#include "domain/session/buyer_view.hpp"

#include <algorithm>
#include <array>

namespace sluice::domain {

std::string_view word_of(rebooking_state s) {
  constexpr std::array<std::string_view, 4> words{"PENDING", "DONE", "FAILED", "RESOLVED"};
  return words.at(static_cast<std::size_t>(s));
}

std::optional<refusal> why_malformed(const replaced_items& old) {
  constexpr std::size_t currency_size = 3;
  if (!old.event || is_rehearsal(old.event) || old.event == consumers_group || old.parts.empty() ||
      !are_well_formed(old.parts) || old.amount.value_or(0) < 0 || old.by.size() > reason_max ||
      old.currency.size() > currency_size)
    return refusal{errc::bad_value, "replaces needs a reservation, and some of its items, each once", {}};
  return std::nullopt;
}

bool is_being_replaced(const buyer_view& buyer, const reservation_id& booking) {
  auto holds_for_it = [&](const auto& hold) {
    return hold.second.replaces && hold.second.replaces->reservation == booking;
  };
  auto asks_for_it = [&](const auto& pending) {
    const auto& spec = pending.second.spec;
    return !spec.replaces.empty() && !spec.terms.is_trial && spec.terms.reservation == booking;
  };
  auto pays_for_it = [&](const auto& entry) {
    const auto& r = entry.second;
    return r.replaces && r.replaces->old.reservation == booking && r.replaces->state == rebooking_state::pending &&
           counts_against_limit(r);
  };
  return std::any_of(buyer.holds.begin(), buyer.holds.end(), holds_for_it) ||
         std::any_of(buyer.requested.begin(), buyer.requested.end(), asks_for_it) ||
         std::any_of(buyer.reservations.begin(), buyer.reservations.end(), pays_for_it);
}

refusal being_replaced_refusal() {
  return {errc::not_exchangeable, "this booking is being rebooked; pay for the new items, or release their hold", {}};
}

std::variant<std::vector<priced_part>, refusal> items_to_replace(const buyer_view& buyer, const replaced_items& old,
                                                                 refund_source source) {
  const auto* r = buyer.reservations.find(old.reservation);
  if (r == nullptr)
    return refusal{errc::reservation_unknown, "there is no such reservation to replace", {}};
  if (auto why = source == refund_source::buyer ? why_buyer_cannot_return(*r, old.parts) : std::nullopt)
    return std::move(*why);
  if (is_being_replaced(buyer, old.reservation))
    return being_replaced_refusal();
  auto planned = plan_refund(*r, {.reservation = old.reservation, .key = {}, .parts = old.parts, .amount = old.amount});
  if (auto* why = std::get_if<refusal>(&planned))
    return std::move(*why);
  return std::move(std::get<refund_plan>(planned).parts.returned);
}

} // namespace sluice::domain
