// The steps of one seed, and their execution.
#pragma once

#include "model/operations.hpp"

namespace sluice::model {

struct step {
  const operation* what;
  std::uint64_t seed;
};

/// Each seed has a theme, and uses only some other operations, so that those meet often.
std::vector<step> steps_of(std::uint64_t seed, const series& show);

/// Checks the promises after each step, and stops at the first that is broken.
std::optional<violation> play(sale& s, const std::vector<step>& steps);

} // namespace sluice::model
