// A cluster's id says whether it is for tests, so every node, backup and token has the mode with it.
#pragma once

#include <string_view>

namespace sluice {

// Each is followed by 12 hexadecimal digits. Versions before 2.0 wrote only "sluice-" before them.
constexpr std::string_view test_cluster_prefix = "sluice-test-";
constexpr std::string_view live_cluster_prefix = "sluice-live-";

} // namespace sluice
