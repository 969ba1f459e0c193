#include "domain/model/definition/issuer.hpp"

namespace sluice::domain {

const std::string& issuer_of(const event_definition& event) {
  const auto& named = event.provider.login.empty() ? event.provider.issuer : event.provider.login;
  return event.identity == identity_mode::signed_ && !named.empty() ? named : no_issuer;
}

std::string issuer_conflict(const event_definition& event, const event_definition& next) {
  if (!event.has_verified_users() || !next.has_verified_users())
    return {}; // see `keeps_places_apart`
  auto source = [](const event_definition& d) {
    bool has_own_claim = d.provider.login.empty() && d.provider.claim_of_user() != "sub";
    return issuer_of(d) + (has_own_claim ? " (" + d.provider.user_claim + ")" : "");
  };
  if (source(event) == source(next))
    return {};
  return "changes the issuer of user ids from " + source(event) + " to " + source(next) +
         ": whoever has the same id there gets the positions and bookings";
}

std::string issuer_refusal(const event_definition& event, const event_definition& next) {
  auto why = issuer_conflict(event, next);
  return why.empty() ? why : "/identityProvider " + why + ". If they are the same people, apply it with --force";
}

std::string namesakes::owner_of(const std::string& issuer) const {
  if (issuer != unknown_issuer || issuers_.size() != 2)
    return issuer;
  return *issuers_.begin() != unknown_issuer ? *issuers_.begin() : *issuers_.rbegin();
}

result<std::string> namesakes::choose(const std::string& named) const {
  std::set<std::string> people;
  for (const auto& issuer : issuers_)
    people.insert(owner_of(issuer));
  if (!named.empty() || people.empty())
    return issuers_.contains(named) ? owner_of(named) : named;
  if (people.size() == 1)
    return *people.begin();
  std::string listed;
  for (const auto& issuer : people)
    listed.append(listed.empty() ? "" : ", ").append(issuer);
  return error{errc::action_not_allowed,
               "several people have this user id; choose one with `issuer` (--issuer): " + listed};
}

} // namespace sluice::domain
