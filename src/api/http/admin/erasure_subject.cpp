#include "api/http/admin/erasure_subject.hpp"

#include "base/json/document.hpp"
#include "domain/model/privacy/alias.hpp"

#include <algorithm>
#include <span>
#include <vector>

namespace sluice::http::routes {

namespace {

std::span<const json::document> search_list(const json::document& parent, std::string_view name) {
  const auto* list = parent.find(name);
  return list != nullptr ? std::span{list->items} : std::span<const json::document>{};
}

/// Two people can have the same name, or ids that differ only in case, and an order id can look like a user id.
bool identifies_person(std::string_view text, const json::document& match) {
  auto by = match.text_of("matchedBy");
  bool is_address = text.find('@') != std::string_view::npos && (by == "email" || by == "userId");
  return is_address || by == "reservationId" || by == "shortCode" || by == "providerId";
}

bool had_address(const json::document& customer) {
  auto matches = search_list(customer, "matches");
  return !matches.empty() &&
         std::ranges::all_of(matches, [](const auto& match) { return match.text_of("matchedBy") == "formerEmail"; });
}

} // namespace

std::vector<person> former_holders(std::string_view search_json) {
  auto found = json::parse_json(search_json);
  std::vector<person> people;
  for (const auto& customer : found ? search_list(*found, "customers") : std::span<const json::document>{})
    if (had_address(customer))
      people.push_back({std::string{customer.text_of("userId")}, std::string{customer.text_of("issuer")}});
  return people;
}

result<person> erasure_subject(std::string_view text, std::string_view search_json) {
  auto found = json::parse_json(search_json);
  if (!found || !search_list(*found, "missingPartitions").empty() || !search_list(*found, "indexingPartitions").empty())
    return error{errc::node_not_ready, "not all partitions could be searched; nothing was erased, try again"};
  std::vector<const json::document*> customers;
  for (const auto& customer : search_list(*found, "customers"))
    if (auto user = customer.text_of("userId"); !user.empty() && !domain::is_alias(user) && !had_address(customer))
      customers.push_back(&customer);
  if (customers.empty())
    return error{errc::not_found, "no customer matches"};
  const auto* truncated = found->find("truncated");
  if (customers.size() > 1 || (truncated != nullptr && truncated->boolean))
    return error{errc::action_not_allowed, "several customers match, so nothing was erased; list them with `sluicectl "
                                           "find`, and erase each by its user id"};
  if (std::ranges::none_of(search_list(*customers.front(), "matches"),
                           [&](const auto& match) { return identifies_person(text, match); }))
    return error{errc::action_not_allowed,
                 "this is not exactly a user id, and the customer who matches could be somebody else, so nothing was "
                 "erased; check with `sluicectl find`, and erase by the user id that it shows"};
  return person{std::string{customers.front()->text_of("userId")}, std::string{customers.front()->text_of("issuer")}};
}

} // namespace sluice::http::routes
