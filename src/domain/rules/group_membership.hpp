// The buyer groups that a user's joins have granted.
#pragma once

#include "domain/rules/route_messages.hpp"

#include <algorithm>
#include <string>
#include <vector>

namespace sluice::domain {

class group_membership {
public:
  const std::vector<std::string>& names() const { return names_; }

  void on(const groups_granted& t) {
    for (const auto& group : t.revoked)
      std::erase(names_, group);
    for (const auto& group : t.groups)
      if (std::find(names_.begin(), names_.end(), group) == names_.end())
        names_.push_back(group);
  }

  static void fields(auto& m, auto& f) { f(100, m.names_); }

  bool operator==(const group_membership&) const = default;

private:
  std::vector<std::string> names_;
};

} // namespace sluice::domain
