#include "domain/model/rebooking/rebooking_rules.hpp"

#include "domain/model/payment/refund_rules.hpp"
#include "domain/model/rebooking/settlement.hpp"

#include <array>

namespace sluice::domain {

std::string_view word_of(rebooking_state s) {
  constexpr std::array<std::string_view, 4> words{"PENDING", "DONE", "FAILED", "RESOLVED"};
  return words.at(static_cast<std::size_t>(s));
}

std::optional<refusal> why_malformed(const replaced_items& old) {
  constexpr std::size_t currency_size = 3;
  auto is_event = [](event_number event) { return event && !is_rehearsal(event) && event != consumers_group; };
  if (!is_event(old.event) || (old.pin && !is_event(old.pin->event)) || (old.moved && old.by.empty()) ||
      old.parts.empty() || !are_well_formed(old.parts) || old.amount.value_or(0) < 0 || old.by.size() > reason_max ||
      old.currency.size() > currency_size)
    return refusal{errc::bad_value, "replaces needs a reservation, and some of its items, each once", {}};
  return std::nullopt;
}

refusal being_replaced_refusal() {
  return {errc::not_exchangeable, "this booking is being rebooked; pay for the new items, or release their hold", {}};
}

refusal other_series_refusal() {
  return {errc::not_exchangeable, "a booking can be rebooked only for another date of its series", {}};
}

refund_source source_of(const replaced_items& old) {
  return old.by.empty() ? refund_source::buyer : refund_source::admin;
}

std::variant<refund_plan, refusal> plan_replacement(const reservation& r, const replaced_items& old,
                                                    std::uint32_t level) {
  if (auto why = old.by.empty() ? why_buyer_cannot_return(r, old.parts) : std::nullopt)
    return std::move(*why);
  if (auto why = old.is_paid_out ? why_no_payout(r) : std::nullopt)
    return std::move(*why);
  if (old.moved && r.is_unpaid())
    return refusal{
        errc::not_exchangeable,
        "it is not paid, so it has no value to move; record its payment, or rebook it with the payment invoice",
        {}};
  return plan_refund(
      r,
      {.reservation = old.reservation, .key = {}, .parts = old.parts, .amount = old.moved ? std::nullopt : old.amount},
      level);
}

} // namespace sluice::domain
