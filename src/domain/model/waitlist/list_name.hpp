// What pages and mails call a waiting list.
#pragma once

#include "domain/model/publications.hpp"
#include "domain/model/waitlist/waitlist_messages.hpp"

namespace sluice::domain {

/// The name of its area or category, also after that was removed.
inline std::string list_name(const waiting_wish& wish, const placed_event& event) {
  auto name_in = [](const auto& all, const std::string& id) {
    const auto* found = find_by_id(all, id);
    return found == nullptr || found->name.empty() ? id : found->name;
  };
  return wish.area.empty() ? name_in(event.definition.categories, wish.category) : name_in(event.blocks, wish.area);
}

} // namespace sluice::domain
