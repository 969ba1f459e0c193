// The issuers of the events' user ids.
#pragma once

#include "domain/model/definition/issuer.hpp"
#include "platform/views/read_models.hpp"

namespace sluice::views {

/// Also of a deleted event. Unknown while the event `is_loading`.
std::string issuer_of(const read_models& models, event_number event);
bool is_loading(const read_models& models, event_number event);

/// Of all events, and `no_issuer`.
std::set<std::string> all_issuers(const read_models& models);

/// Reduces one user id's `items`, which each have an `event`, to those of one person. See `namesakes::choose`.
template <class Item>
result<std::string> keep_person(const read_models& models, std::vector<Item>& items, const std::string& named) {
  domain::namesakes people;
  for (const auto& item : items) {
    if (is_loading(models, item.event) && all_issuers(models).size() > 1)
      return error{errc::node_not_ready, "an event of this customer is not loaded yet; try again"};
    people.add(issuer_of(models, item.event));
  }
  auto chosen = people.choose(named);
  if (chosen)
    std::erase_if(items, [&](const Item& item) { return people.owner_of(issuer_of(models, item.event)) != *chosen; });
  return chosen;
}

} // namespace sluice::views
