// Changes of a user's buyer groups outside a join: by staff, also before the user has ever joined, or by their login.
#pragma once

#include "domain/model/definition/identity_provider.hpp"
#include "domain/model/feature_level.hpp"

#include <cstdint>
#include <string>
#include <vector>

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

/// Command to the event, answered with `done`: the user has shown their identity, or staff have signed them out.
struct note_identity {
  std::string user;
  bool has_claims = false;              // otherwise the next two are not known
  std::vector<std::string> groups = {}; // replace those from earlier claims
  std::vector<claim_value> claims = {}; // see `report_claims`
  bool is_signed_out = false;

  static constexpr std::uint32_t wire_number = 268;

  static void fields(auto& m, auto& f) { f(1, m.user)(2, m.has_claims)(3, m.groups)(4, m.claims)(5, m.is_signed_out); }

  static std::uint32_t level() { return eligibility_level; }
};

/// Feed record of that command. Readers of the feed never get it.
struct identity_noted {
  std::string user;
  std::vector<std::string> groups = {};
  bool is_signed_out = false;

  static constexpr std::uint32_t wire_number = 245;

  static void fields(auto& m, auto& f) { f(1, m.user)(2, m.groups)(3, m.is_signed_out); }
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
