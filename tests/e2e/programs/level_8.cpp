// Makes a program of the last release's feature level: linked in front of domain/model/feature_level.cpp. It reads no command of a
// newer level.
#include "domain/model/feature_level.hpp"

namespace sluice::domain {

std::uint32_t feature_level() {
  return oldest_served_level;
}

} // namespace sluice::domain
