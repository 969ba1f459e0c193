#include "domain/model/definition/fair_share.hpp"

#include "domain/model/definition/lookups.hpp"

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

std::uint64_t extras_on_sale(const event_definition& d) {
  std::uint64_t stock = 0;
  for (const auto& area : d.areas)
    stock += area.cancelled || extra_group_of(d, area) == nullptr ? 0 : area.capacity;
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
  milliseconds period = d.sells() ? demand_memory : std::chrono::seconds{d.admission.visit_seconds()};
  auto seats = std::clamp(usual_seats, stock * 15 / 1'000, stock * 50 / 1'000);
  auto entries = static_cast<std::uint32_t>(std::clamp(seats / per_entry, entries_min, entries_max));
  auto admissions = stock - extras_on_sale(d);
  return {.order = per_entry,
          .address_seats = std::max(admissions * 2 / 100, per_entry),
          .network_seats = std::max(admissions * 5 / 100, 2 * per_entry),
          .per_user = unpaid_visits,
          .period = period,
          .per_address = entries,
          .per_network = entries * addresses_per_network,
          .interval = period / entries};
}

std::string script_warning(const event_definition& d) {
  auto limits_joins = [](const call_limit& limit) {
    return limit.call == limited_call::join && !limit.dry_run &&
           (limit.per == limit_scope::address || limit.per == limit_scope::network);
  };
  if (d.fair_share || d.has_verified_users() || std::ranges::any_of(d.limits, limits_joins))
    return {};
  return std::string{"a script at one address can join again and again, and take "} +
         (d.sells() ? "the whole stock in spite of limitPerUser" : "every turn") + ": remove `fairShare: false`";
}

} // namespace sluice::domain
