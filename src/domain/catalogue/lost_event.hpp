// How the catalogue tells an event whose data did not survive a recovery from one that an operator deleted.
#pragma once

#include <string_view>

namespace sluice::domain {

/// Begins `event_summary::by` of such an event; no key can have this name. Stored in logs: never change it.
constexpr std::string_view lost_in_recovery = "recovery or restore: ";

} // namespace sluice::domain
