#include "platform/version/version.hpp"

#include "domain/model/feature_level.hpp"

namespace sluice::version {

const char* program_version() {
  return SLUICE_VERSION;
}

std::string version_text() {
  return std::string{program_version()} + " (commit " + program_commit() + ", feature level " +
         std::to_string(domain::feature_level()) + ")";
}

} // namespace sluice::version
