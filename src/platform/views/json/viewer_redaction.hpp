// What a key of role viewer does not see: access codes, and anything that identifies a customer. Pure functions.
#pragma once

#include "domain/model/definition/event_definition.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace sluice::views {

/// The cluster's or an event's audit as JSON, with only the texts that domain/model/privacy/audit_fields.hpp calls public.
/// Empty: `json` is not an audit.
std::string redacted_audit(std::string_view json);

/// Like domain::difference, but compares only how many access codes a lane or buyer group has. A digest of the codes, or the answer
/// whether they changed, would let a viewer test guesses.
std::vector<domain::definition_change> redacted_difference(domain::event_definition from, domain::event_definition to);

} // namespace sluice::views
