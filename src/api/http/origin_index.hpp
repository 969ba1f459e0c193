// The origins that the events' files list, so that a cross-origin request need not look at every event.
#pragma once

#include "platform/views/read_models.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace sluice::http {

/// Owned by one bridge. Rebuilt at the first use after a plan has changed.
class origin_index {
public:
  explicit origin_index(const views::read_models& models) : models_{models} {}

  /// Whether any event lists the origin. With `login`: any event with that login, where "" is the one by mail.
  bool lists(std::string_view origin, std::optional<std::string_view> login = {}) const;

private:
  void refresh() const;

  const views::read_models& models_;
  mutable std::uint64_t plan_changes_ = 0;
  mutable std::map<std::string, std::set<std::string, std::less<>>, std::less<>> logins_; // by origin
};

} // namespace sluice::http
