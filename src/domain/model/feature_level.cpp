#include "domain/model/feature_level.hpp"

namespace sluice::domain {

std::uint32_t feature_level() {
  return 9;
}

} // namespace sluice::domain
