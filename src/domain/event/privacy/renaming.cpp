// Replaces user ids in the event's tables. Nothing else in them changes.
#include "domain/event/queue/waiting_room.hpp"
#include "domain/event/waitlist/waiting_lists.hpp"
#include "domain/model/privacy/alias.hpp"

#include <algorithm>
#include <unordered_map>

namespace sluice::domain {

void ticket_book::rename(const alias_table& aliases) {
  std::unordered_map<std::string_view, std::string_view> alias_of; // only looked up, for up to a million rows
  ticket_number last_row;
  for (const auto& [user, alias] : aliases)
    if (auto latest = indexed(user)) {
      index_.erase(hash_of_user(user), latest);
      index_.insert(hash_of_user(alias), latest);
      alias_of.emplace(user, alias);
      last_row = std::max(last_row, latest);
    }
  for (std::uint32_t number = 0; last_row && number <= chunk_of(last_row); ++number) {
    auto user_in = [&](std::uint32_t row) { return chunks_[number]->user_at(row); };
    auto rows = chunks_[number]->size();
    rows_used_ += rows;
    std::uint32_t first = 0;
    while (first < rows && !alias_of.contains(user_in(first)))
      ++first;
    if (first == rows)
      continue;
    std::string users;
    std::vector<std::uint32_t> ends;
    for (std::uint32_t row = 0; row < rows; ++row) {
      auto found = alias_of.find(user_in(row));
      users.append(found == alias_of.end() ? user_in(row) : found->second);
      ends.push_back(static_cast<std::uint32_t>(users.size()));
    }
    auto& chunk = writable(number);
    chunk.users = std::move(users);
    chunk.user_ends = std::move(ends);
  }
}

void waiting_room::rename(const alias_table& aliases) {
  book_.rename(aliases);
  for (const auto& [user, alias] : aliases)
    if (auto party = parties_.ticket_of(user); party && !parties_.has(alias)) {
      auto members = parties_.members_of(party);
      std::ranges::replace(members, user, alias);
      parties_.end(party);
      parties_.add(party, members);
      changed_visits_.insert(ticket_book::chunk_of(party));
    }
}

void waiting_lists::rename(const alias_table& aliases) {
  if (!was_used())
    return;
  auto& by_user = indexed().by_user;
  for (const auto& [user, alias] : aliases) {
    auto renamed = by_user.extract(user);
    if (!renamed)
      continue;
    standings_.erase(user);
    auto& numbers = by_user[alias];
    for (auto number : renamed.mapped()) {
      entries_.at(number).user = alias;
      numbers.insert(std::ranges::upper_bound(numbers, number), number);
    }
  }
}

} // namespace sluice::domain
