// The name that takes the place of an erased user id.
#pragma once

#include "base/core/ids.hpp"
#include "domain/model/feature_level.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>

namespace sluice::domain {

/// "erased-" and 26 characters. It differs from event to event, and is random once `salt` is deleted.
std::string alias_for(std::string_view salt, event_number event, std::string_view user);
bool is_alias(std::string_view user);

struct renaming {
  std::string user;
  std::string alias;

  static void fields(auto& m, auto& f) { f(1, m.user)(2, m.alias); }

  friend bool operator==(const renaming&, const renaming&) = default;
};

/// From user id to alias.
using alias_table = std::map<std::string, std::string, std::less<>>;

/// False: the table does not have the user.
bool replace_by_alias(std::string& user, const alias_table& aliases);

} // namespace sluice::domain
