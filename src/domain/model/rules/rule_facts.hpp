// The feed records from which rules and quotas can be recounted. Feature level 5.
#pragma once

#include "domain/model/definition/area_share.hpp"
#include "domain/model/definition/sale_phase.hpp"
#include "domain/model/rules/route_messages.hpp"
#include "domain/model/rules/rule_set.hpp"

#include <string>
#include <vector>

namespace sluice::domain {

/// A routed hold is whole. The `stock_moved` records with its id tell what becomes of it.
struct items_held {
  hold_id hold;
  std::string user;
  hold_purpose purpose = hold_purpose::hold;
  std::vector<priced_part> parts = {};
  std::vector<priced_part> gives = {};    // that the buyer gives up for it
  std::vector<std::string> groups = {};   // the buyer's, as the rules were checked
  bool ignores_limits = false;            // by an operator's override
  std::vector<priced_part> replaces = {}; // see `hold_spec`; since feature level 6
  bool takes_over = false;                // likewise, since level 7

  static constexpr std::uint32_t wire_number = 100;

  static void fields(auto& m, auto& f) {
    f(1, m.hold)(2, m.user)(3, m.purpose)(4, m.parts)(5, m.gives)(6, m.groups)(215, m.ignores_limits);
    f(240, m.replaces)(250, m.takes_over);
  }
};

struct reserved_places {
  block_number area;
  area_share share;

  static void fields(auto& m, auto& f) { f(1, m.area)(2, m.share); }

  friend bool operator==(const reserved_places&, const reserved_places&) = default;
};

/// A definition changed the rules or quotas. These apply to holds from here on.
struct rules_defined {
  rule_set rules;
  // Since feature level 7.
  std::vector<sale_phase> phases = {};
  std::vector<reserved_places> reserved = {};

  static constexpr std::uint32_t wire_number = 101;

  static void fields(auto& m, auto& f) {
    rule_set::fields(m.rules, f);
    f(250, m.phases)(251, m.reserved);
  }

  friend bool operator==(const rules_defined&, const rules_defined&) = default;
};

} // namespace sluice::domain
