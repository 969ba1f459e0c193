#include "platform/auth/claim_groups.hpp"

#include "domain/model/payment/payment_types.hpp"

#include <algorithm>
#include <optional>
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

/// Empty for what is no text, number or boolean.
std::optional<std::string> text_of_scalar(const json::document& value) {
  using enum json::document::kind;
  switch (value.is) {
  case string:
  case real:
    return value.text;
  case integer:
    return std::to_string(value.integer);
  case boolean:
    return value.boolean ? "true" : "false";
  case array:
  case null:
  case object:
    break;
  }
  return std::nullopt;
}

/// The claim's value, or the items of its list.
std::vector<std::string> texts_of_claim(const json::document& claims, std::string_view claim) {
  std::vector<std::string> texts;
  const auto* value = claim.empty() ? nullptr : claim_at(claims, claim);
  if (value != nullptr)
    for (const auto& item : value->is == json::document::kind::array ? std::span{value->items} : std::span{value, 1})
      if (auto text = text_of_scalar(item))
        texts.push_back(std::move(*text));
  return texts;
}

} // namespace

bool has_claim_value(const json::document& claims, std::string_view claim, const std::vector<std::string>& values) {
  auto texts = texts_of_claim(claims, claim);
  return std::ranges::find_first_of(texts, values) != texts.end();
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

std::vector<domain::claim_value> claim_values(const json::document& claims, const std::vector<std::string>& names) {
  std::vector<domain::claim_value> values;
  for (const auto& name : names) {
    std::string joined;
    for (const auto& text : texts_of_claim(claims, name))
      joined.append(joined.empty() ? "" : ", ").append(text);
    std::ranges::replace_if(
        joined, [](unsigned char c) { return c < ' ' || c == 0x7F; }, ' ');
    if (!joined.empty())
      values.push_back({name, domain::clipped(joined, domain::claim_value_bytes_max)});
  }
  return values;
}

} // namespace sluice::auth
