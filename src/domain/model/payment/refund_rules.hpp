// Whether a booking can be refunded as a command asks, and what that returns and costs.
#pragma once

#include "domain/model/replies.hpp"
#include "domain/model/session/reservation.hpp"

#include <optional>
#include <variant>

namespace sluice::domain {

constexpr const char* box_office_text = "this reservation was made by the organiser; ask the organiser to change it";

/// All checks of a buyer's return but those that need the event.
std::optional<refusal> why_buyer_cannot_return(const reservation& r, const std::vector<wanted_part>& items);

struct refund_plan {
  divided_parts parts;
  std::int64_t amount = 0;
  std::int64_t withheld = 0; // a partly lost dispute has returned it already
};

std::variant<refund_plan, refusal> plan_refund(const reservation& r, const refund_reservation& c, std::uint32_t level);

} // namespace sluice::domain
