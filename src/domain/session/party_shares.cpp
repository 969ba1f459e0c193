#include "domain/session/party_shares.hpp"

#include <algorithm>

namespace sluice::domain {

std::uint64_t party_shares::share_of(std::string_view user) const {
  std::uint64_t seats = 0;
  for (const auto& [id, hold] : holds)
    for (const auto& share : hold.shares)
      seats += share.user == user ? share.seats : 0;
  return seats;
}

std::uint64_t party_shares::share_of_others(std::string_view user) const {
  std::uint64_t seats = 0;
  for (const auto& [id, hold] : holds)
    for (const auto& share : hold.shares)
      seats += share.user == user ? 0 : share.seats;
  return seats;
}

std::uint64_t party_shares::charged(std::string_view except_by) const {
  std::uint64_t seats = 0;
  for (const auto& share : by_leader)
    seats += share.user == except_by ? 0 : share.seats;
  return seats;
}

void party_shares::set_charged(const std::string& leader, std::uint64_t seats) {
  std::erase_if(by_leader, [&](const auto& share) { return share.user == leader; });
  if (seats > 0)
    by_leader.push_back({leader, seats});
}

std::vector<std::uint64_t> spread_seats(const std::vector<std::uint64_t>& had, std::uint64_t seats) {
  auto has = had;
  // Each round raises the lowest counts to the next higher one, so the work does not depend on `seats`.
  while (seats > 0 && !has.empty()) {
    auto lowest = *std::min_element(has.begin(), has.end());
    auto people = static_cast<std::uint64_t>(std::count(has.begin(), has.end(), lowest));
    auto step = std::max<std::uint64_t>(seats / people, 1);
    for (auto count : has)
      if (count > lowest)
        step = std::min(step, count - lowest);
    for (auto& count : has)
      if (count == lowest && seats > 0) {
        count += step;
        seats -= step;
      }
  }
  for (std::size_t i = 0; i < has.size(); ++i)
    has[i] -= had[i];
  return has;
}

bool shrink_shares(shared_hold& hold, std::uint64_t seats) {
  std::uint64_t total = 0;
  for (const auto& share : hold.shares)
    total += share.seats;
  if (total <= seats)
    return false;
  // Taking from the largest share is giving to the smallest distance from the total.
  std::vector<std::uint64_t> distances;
  distances.reserve(hold.shares.size());
  for (const auto& share : hold.shares)
    distances.push_back(total - share.seats);
  auto taken = spread_seats(distances, total - seats);
  for (std::size_t i = 0; i < taken.size(); ++i)
    hold.shares[i].seats -= taken[i];
  return true;
}

} // namespace sluice::domain
