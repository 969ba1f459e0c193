#include "platform/auth/claim_groups.hpp"

#include <algorithm>
#include <string_view>

namespace sluice::auth {

namespace {

const json::document* claim_at(const json::document& object, std::string_view path) {
  if (const auto* exact = object.find(path))
    return exact;
  auto dot = path.find('.');
  const auto* inner = dot == std::string_view::npos ? nullptr : object.find(path.substr(0, dot));
  return inner == nullptr ? nullptr : claim_at(*inner, path.substr(dot + 1));
}

bool is_among(const json::document& value, const std::vector<std::string>& values) {
  using enum json::document::kind;
  auto has = [&](const std::string& text) { return std::ranges::find(values, text) != values.end(); };
  switch (value.is) {
  case string:
  case real:
    return has(value.text);
  case integer:
    return has(std::to_string(value.integer));
  case boolean:
    return has(value.boolean ? "true" : "false");
  case array:
    return std::ranges::any_of(value.items,
                               [&](const auto& item) { return item.is != array && is_among(item, values); });
  case null:
  case object:
    break;
  }
  return false;
}

} // namespace

bool has_claim_value(const json::document& claims, std::string_view claim, const std::vector<std::string>& values) {
  const auto* value = claim.empty() ? nullptr : claim_at(claims, claim);
  return value != nullptr && is_among(*value, values);
}

std::vector<std::string> groups_by_claims(const json::document& claims,
                                          std::span<const domain::buyer_group_definition> groups) {
  std::vector<std::string> ids;
  auto is_met = [&claims](const domain::claim_condition& c) { return has_claim_value(claims, c.claim, c.values); };
  for (const auto& group : groups)
    if (auto conditions = group.conditions(); !conditions.empty() && std::ranges::all_of(conditions, is_met))
      ids.push_back(group.id);
  return ids;
}

} // namespace sluice::auth
