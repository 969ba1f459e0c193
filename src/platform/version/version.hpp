// Which Sluice this program is.
#pragma once

#include <string>

namespace sluice::version {

/// The release number, such as "0.3.0".
const char* program_version();

/// The abbreviated commit that was built; "unknown" outside a git checkout.
const char* program_commit();

/// What `--version` prints: "0.3.0 (commit 1a2b3c4, feature level 5)".
std::string version_text();

} // namespace sluice::version
