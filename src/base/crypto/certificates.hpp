// Reads what a node needs to know about X.509 certificates in order to warn before they expire.
#pragma once

#include "base/core/time/time.hpp"

#include <string>
#include <vector>

namespace sluice::crypto {

struct certificate_summary {
  std::string subject; // such as "/CN=n1"
  wall_time expires;
};

/// All certificates of a PEM file, in order; empty if it cannot be read.
std::vector<certificate_summary> certificates_in(const std::string& file);

} // namespace sluice::crypto
