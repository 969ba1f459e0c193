// The option --rewrite: replaces the matches of regular expressions in the cells of a column.
#pragma once

#include "base/core/result.hpp"
#include "base/core/text/edited_text.hpp"

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::ctl {

/// Returns nothing if the expression takes too long for this text.
using text_rewrite = std::function<std::optional<std::string>(const std::string&)>;

/// In ICU's syntax, with $1 for the first group. Empty if either is invalid.
text_rewrite compile_rewrite(const std::string& pattern, const std::string& replacement);

/// An option of the form ROLE:FROM=TO.
struct cell_rule {
  std::string role;
  std::string from;
  std::string to;
};

std::optional<cell_rule> cell_rule_in(const std::string& option);

/// The rewrites of one role are in the order of their options.
template <class Role>
using column_rewrites = std::multimap<Role, text_rewrite>;

/// `roles` lists the names that `role_named` knows, for the error.
template <class Role>
result<column_rewrites<Role>> rewrites_from(const std::vector<std::string>& options,
                                            std::optional<Role> (*role_named)(std::string_view),
                                            const std::string& roles) {
  column_rewrites<Role> rewrites;
  for (const auto& option : options) {
    auto rule = cell_rule_in(option).value_or(cell_rule{});
    auto role = role_named(rule.role);
    if (!role || !rewrites.emplace(*role, compile_rewrite(rule.from, rule.to))->second)
      return error{errc::bad_value, "--rewrite must be ROLE:PATTERN=NEW, with a regular expression that has each group "
                                    "which NEW names, such as --rewrite 'price:(\\d+) .*=$1'. The roles are " +
                                        roles};
  }
  return rewrites;
}

template <class Role>
result<std::string> rewritten(std::string cell, Role role, const column_rewrites<Role>& rewrites) {
  for (auto [rule, end] = rewrites.equal_range(role); rule != end; ++rule) {
    auto text = rule->second(cell);
    if (!text)
      return error{errc::bad_value, "takes too long to match: simplify the pattern of --rewrite"};
    cell = trimmed(*text);
  }
  return cell;
}

} // namespace sluice::ctl
