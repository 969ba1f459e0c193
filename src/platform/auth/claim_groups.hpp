// What the claims of a signed identity say: buyer groups, and values for reports.
#pragma once

#include "base/json/document.hpp"
#include "domain/model/definition/identity_provider.hpp"
#include "domain/model/definition/sale_settings.hpp"

#include <span>
#include <string>
#include <vector>

namespace sluice::auth {

/// Whether the claim has one of the values, or is a list that has one. A claim name with dots, such as "realm_access.roles", is
/// a path into objects unless the token has a claim of exactly that name.
bool has_claim_value(const json::document& claims, std::string_view claim, const std::vector<std::string>& values);

/// The ids of the groups whose claim has one of their values.
std::vector<std::string> groups_by_claims(const json::document& claims,
                                          std::span<const domain::buyer_group_definition> groups);

/// The named claims that have a value, as short texts without control characters. The items of a list are joined by commas.
std::vector<domain::claim_value> claim_values(const json::document& claims, const std::vector<std::string>& names);

} // namespace sluice::auth
