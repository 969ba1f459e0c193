// A person is a user id and its issuer: two logins can give one id to two people.
#pragma once

#include "base/core/result.hpp"
#include "domain/model/definition/event_definition.hpp"

#include <set>
#include <string>
#include <string_view>

namespace sluice::domain {

/// Of the ids that the organiser's site, the box office or Sluice gives.
inline const std::string no_issuer = "none";
/// Of an event that was deleted below `issuer_level`.
inline const std::string unknown_issuer = "unknown";

/// The event's login, or else the `iss` of its user tokens, or else `no_issuer`.
const std::string& issuer_of(const event_definition& event);

/// Why the event's bookings could go to other people with `next`; empty: they could not.
std::string issuer_conflict(const event_definition& event, const event_definition& next);
/// The same as the reason for a refusal, once the event has buyers.
std::string issuer_refusal(const event_definition& event, const event_definition& next);

/// The people who have one user id, from the issuers of the events that know it.
class namesakes {
public:
  void add(const std::string& issuer) { issuers_.insert(issuer); }

  /// An event with an unknown issuer belongs to the only other one, if there is just one.
  std::string owner_of(const std::string& issuer) const;
  /// The issuer of the person who is meant: `named`, or else the only one. Empty: there is none. Fails with the candidates if
  /// there are several.
  result<std::string> choose(const std::string& named) const;

private:
  std::set<std::string> issuers_;
};

} // namespace sluice::domain
