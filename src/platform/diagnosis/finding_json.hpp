// Findings as JSON, for /readyz, GET /admin/v1/cluster and sluicectl.
#pragma once

#include "base/json/document.hpp"
#include "platform/diagnosis/finding.hpp"

#include <string>

namespace sluice::diagnosis {

/// An array of objects. Empty texts are left out.
std::string to_json(const findings& all);
/// Reads such an array. Unknown codes are kept, and unknown members ignored.
findings from_json(const json::document& array);

} // namespace sluice::diagnosis
