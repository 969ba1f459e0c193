// A finding also disappears when its source does: a dead node reports no full disk. That must not resolve its alert.
#pragma once

#include "platform/diagnosis/finding.hpp"

namespace sluice::alerts {

/// Whether the node named `observer`, whose findings are `present`, would notice the cause of `f`.
bool is_visible(const diagnosis::finding& f, const diagnosis::findings& present, const std::string& observer);

} // namespace sluice::alerts
