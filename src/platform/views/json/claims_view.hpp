// The claims of a login, as reports and histories show them.
#pragma once

#include "base/json/document.hpp"
#include "domain/model/definition/identity_provider.hpp"

#include <algorithm>
#include <span>
#include <string>
#include <string_view>

namespace sluice::views {

/// It stands in for a name that the buyer did not give.
constexpr std::string_view name_claim = "name";

/// Empty if the claim is absent.
inline std::string value_of_claim(std::span<const domain::claim_value> claims, std::string_view claim) {
  auto found = std::ranges::find(claims, claim, &domain::claim_value::claim);
  return found == claims.end() ? std::string{} : found->value;
}

/// Of anything with a `name` and `claims`.
std::string shown_name(const auto& contact) {
  return contact.name.empty() ? value_of_claim(contact.claims, name_claim) : contact.name;
}

inline void write_claims(json::json_writer& w, std::span<const domain::claim_value> claims) {
  if (claims.empty())
    return;
  w.key("claims").begin_object();
  for (const auto& [claim, value] : claims)
    w.field(claim, value);
  w.end_object();
}

} // namespace sluice::views
