// The one message that every entity with deadlines understands.
#pragma once

#include <cstdint>

namespace sluice::domain {

/// Command of the partition. Only brings time: something that the entity set a deadline for is due.
struct pulse {
  static constexpr std::uint32_t wire_number = 1;

  static void fields(auto&, auto&) {}
};

} // namespace sluice::domain
