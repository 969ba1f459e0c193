// The feed records from which rules and quotas can be recounted. Feature level 5.
#pragma once

#include "domain/rules/route_messages.hpp"
#include "domain/rules/rule_set.hpp"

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

  static constexpr std::uint32_t wire_number = 100;

  static void fields(auto& m, auto& f) {
    f(1, m.hold)(2, m.user)(3, m.purpose)(4, m.parts)(5, m.gives)(6, m.groups)(215, m.ignores_limits);
    f(240, m.replaces);
  }
};

/// A definition changed the rules or quotas. These apply to holds from here on.
struct rules_defined {
  rule_set rules;

  static constexpr std::uint32_t wire_number = 101;

  static void fields(auto& m, auto& f) { rule_set::fields(m.rules, f); }
};

} // namespace sluice::domain
