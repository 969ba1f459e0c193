// Staff add one user to a buyer group, also before the user has ever joined.
#pragma once

#include "domain/feature_level.hpp"

#include <cstdint>
#include <string>

namespace sluice::domain {

/// Command to a session. Revoking leaves a membership that comes from a code or from claims.
struct set_group_grant {
  std::string group;
  bool is_granted = false;
  std::string by = {};

  static constexpr std::uint32_t wire_number = 249;

  static void fields(auto& m, auto& f) { f(1, m.group)(2, m.is_granted)(3, m.by); }

  static std::uint32_t level() { return catalogue_level; }
};

/// Feed record.
struct group_grant_changed {
  std::string user;
  std::string group;
  bool is_granted = false;
  std::string by = {};

  static constexpr std::uint32_t wire_number = 242;

  static void fields(auto& m, auto& f) { f(1, m.user)(2, m.group)(3, m.is_granted)(4, m.by); }
};

} // namespace sluice::domain
