// The `failure` of a refund that a dispute has kept from being sent, or has settled.
#pragma once

#include <string_view>

namespace sluice::domain {

/// The refund is owed, or an operator has settled it.
constexpr std::string_view disputed_failure = "DISPUTED";
/// A lost dispute has settled the refund, so a won appeal makes it owed again. Since feature level 6.
constexpr std::string_view dispute_lost_failure = "DISPUTE_LOST";
/// The same for a refund that was UNCERTAIN, and becomes so again.
constexpr std::string_view dispute_lost_uncertain_failure = "DISPUTE_LOST_UNCERTAIN";

constexpr bool is_settled_by_dispute(std::string_view failure) {
  return failure == dispute_lost_failure || failure == dispute_lost_uncertain_failure;
}

} // namespace sluice::domain
