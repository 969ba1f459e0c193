#include "domain/model/definition/fair_share.hpp"

#include <algorithm>

namespace sluice::domain {

namespace {

std::uint64_t stock_on_sale(const event_definition& d) {
  std::uint64_t stock = 0;
  for (const auto& section : d.sections)
    for (const auto& block : section.blocks)
      for (const auto& row : block.rows)
        stock += static_cast<std::uint64_t>(std::ranges::count(row.seats, 0U, &seat_definition::off_sale));
  for (const auto& area : d.areas)
    stock += area.cancelled ? 0 : area.capacity;
  return stock;
}

} // namespace

allowance allowance_of(const event_definition& d) {
  constexpr std::uint64_t usual_seats = 300; // enough for an office or a mobile carrier's address
  constexpr std::uint64_t entries_min = 3;   // a household
  constexpr std::uint64_t entries_max = 1'000'000;
  constexpr std::uint32_t addresses_per_network = 3;
  constexpr std::uint32_t unpaid_visits = 5;
  if (!d.fair_share)
    return {};
  // In front of another site, the stock is the visits, and it returns when they end.
  std::uint64_t stock = d.sells() ? stock_on_sale(d) : d.admission.max_active_users;
  std::uint64_t per_entry = d.sells() ? std::uint64_t{d.limit_per_user} * std::max(d.party_size, 1U) : 1;
  milliseconds period = std::chrono::seconds{d.sells() ? 3'600 : d.admission.visit_seconds()};
  auto seats = std::clamp(usual_seats, stock * 15 / 1'000, stock * 50 / 1'000);
  auto entries = static_cast<std::uint32_t>(std::clamp(seats / per_entry, entries_min, entries_max));
  return {entries, entries * addresses_per_network, unpaid_visits, period / entries};
}

std::string script_warning(const event_definition& d) {
  auto limits_joins = [](const call_limit& limit) {
    return limit.call == limited_call::join && !limit.dry_run &&
           (limit.per == limit_scope::address || limit.per == limit_scope::network);
  };
  if (d.fair_share || d.has_verified_users() || std::ranges::any_of(d.limits, limits_joins))
    return {};
  return std::string{"a script at one address can join again and again, and take "} +
         (d.sells() ? "the whole stock in spite of limitPerUser" : "every turn") + ": set `fairShare: true`";
}

} // namespace sluice::domain
