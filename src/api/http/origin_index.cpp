#include "api/http/origin_index.hpp"

#include "api/http/login/buyer_login.hpp"

#include <utility>

namespace sluice::http {

bool origin_index::lists(std::string_view origin, std::optional<std::string_view> login) const {
  if (origin.empty())
    return false;
  refresh();
  auto found = logins_.find(origin);
  return found != logins_.end() && (!login || found->second.contains(*login));
}

void origin_index::refresh() const {
  if (auto changes = views::plan_cache::changes(); std::exchange(plan_changes_, changes) == changes)
    return;
  logins_.clear();
  for (const auto& event : models_.all()) {
    auto plan = event->summary();
    if (!plan)
      continue;
    const auto& definition = plan->definition();
    for (const auto& origin : definition.origins) {
      auto& logins = logins_[origin];
      if (!definition.provider.login.empty() || has_mail_logins(definition))
        logins.insert(definition.provider.login);
    }
  }
}

} // namespace sluice::http
