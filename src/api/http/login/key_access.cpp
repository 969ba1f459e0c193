#include "api/http/login/key_access.hpp"

#include "base/core/text/text_id.hpp"
#include "domain/model/payment/restores.hpp"
#include "platform/auth/claim_groups.hpp"

#include <algorithm>

namespace sluice::http {

namespace {

bool reaches(const domain::key_scope& scope, const domain::catalogue_update& catalogue, route_scope kind,
             const std::string& subject) {
  switch (kind) {
  case route_scope::event: {
    auto entry = std::ranges::find(catalogue.events, subject, &domain::catalogue_entry::slug);
    return scope.has_event(subject, entry != catalogue.events.end() ? entry->series : "");
  }
  case route_scope::series:
    return scope.has_series(subject);
  case route_scope::reservation: {
    auto id = reservation_id_from(subject);
    return id && has_event(scope, catalogue, domain::event_of(catalogue, *id));
  }
  case route_scope::filtered:
    return true;
  case route_scope::cluster:
    break;
  }
  return false;
}

/// Only the file names the series of a new event, so `prepare_declared` checks that.
bool may_add_date(const domain::key_scope& scope, const domain::catalogue_update& catalogue, const route& r,
                  const std::string& event) {
  if (scope.series.empty() || r.body != body_kind::file || scope_of(r) != route_scope::event)
    return false;
  auto entry = std::ranges::find(catalogue.events, event, &domain::catalogue_entry::slug);
  return entry == catalogue.events.end() || !entry->defined;
}

void add_missing(std::vector<std::string>& to, const std::vector<std::string>& ids) {
  for (const auto& id : ids)
    if (std::ranges::find(to, id) == to.end())
      to.push_back(id);
}

} // namespace

route_scope scope_of(const route& r) {
  if (r.needs.filters_by_scope)
    return route_scope::filtered;
  auto parameter = r.pattern.substr(std::min(r.pattern.find('{'), r.pattern.size()));
  if (parameter.starts_with("{event}"))
    return route_scope::event;
  if (parameter.starts_with("{series}"))
    return route_scope::series;
  return parameter.starts_with("{reservation}") ? route_scope::reservation : route_scope::cluster;
}

domain::key_scope principal::scope() const {
  domain::key_scope all;
  for (const auto* grant : grants) {
    if (!grant->terms.scope.is_limited())
      return {};
    add_missing(all.events, grant->terms.scope.events);
    add_missing(all.series, grant->terms.scope.series);
  }
  return all;
}

const domain::key_entry* principal::best() const {
  const domain::key_entry* found = nullptr;
  for (const auto* grant : grants)
    if (found == nullptr || domain::covers(grant->role, found->role))
      found = grant;
  return found;
}

void principal::keep_reaching(const route& r, std::span<const std::string> parameters) {
  // With several grants, the role for one series would count for another.
  if (grants.size() == 1 && !parameters.empty() &&
      may_add_date(grants.front()->terms.scope, *catalogue, r, parameters.front()))
    return;
  std::erase_if(grants, [&](const domain::key_entry* grant) {
    const auto& limits = grant->terms.scope;
    return limits.is_limited() &&
           !reaches(limits, *catalogue, scope_of(r), parameters.empty() ? "" : parameters.front());
  });
}

principal staff_principal(const auth::login& who, std::shared_ptr<const domain::catalogue_update> catalogue,
                          wall_time now) {
  principal staff{who.provider + ':' + (who.email.empty() ? who.user : who.email), std::move(catalogue)};
  for (const auto& key : staff.catalogue->keys)
    if (const auto& match = key.terms.staff; key.terms.is_staff() && match.login == who.provider &&
                                             !key.terms.has_expired(now) &&
                                             (who.is_email_verified || match.claim != "email") &&
                                             auth::has_claim_value(who.claims, match.claim, {match.value}))
      staff.grants.push_back(&key);
  return staff;
}

bool has_event(const domain::key_scope& scope, const domain::catalogue_update& catalogue, event_number event) {
  if (!scope.is_limited())
    return true;
  auto entry = std::ranges::find(catalogue.events, event, &domain::catalogue_entry::number);
  return entry != catalogue.events.end() && scope.has_event(entry->slug, entry->series);
}

} // namespace sluice::http
