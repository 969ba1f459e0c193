#include "domain/model/payment/restores.hpp"

#include "base/core/hash/sha256.hpp"
#include "domain/model/definition/lookups.hpp"

#include <algorithm>

namespace sluice::domain {

bool follows_restore(const catalogue_update& catalogue, wall_time at) {
  return catalogue.restored_at != wall_time{} && at < catalogue.restored_at + restore_period;
}

std::uint64_t sale_seed_of(const catalogue_update& catalogue, std::string_view slug) {
  std::uint64_t seed = 0;
  for (auto byte : sha256(std::to_string(catalogue.sale_seed) + " " + std::string{slug}))
    seed = seed << 8 | byte;
  return seed;
}

event_number event_of(const catalogue_update& catalogue, const reservation_id& reservation) {
  return successor_of(catalogue, reservation.event());
}

event_number successor_of(const catalogue_update& catalogue, event_number number) {
  auto lost = std::ranges::find(catalogue.lost_events, number, &former_event::number);
  if (lost == catalogue.lost_events.end())
    return number;
  auto current = std::ranges::find(catalogue.events, lost->slug, &catalogue_entry::slug);
  return current == catalogue.events.end() ? number : current->number;
}

std::optional<event_number> discarded_number_of(const catalogue_update& catalogue, std::string_view slug) {
  std::optional<event_number> latest;
  for (const auto& lost : catalogue.lost_events)
    if (lost.has_lost_bookings && lost.slug == slug)
      latest = lost.number;
  return latest;
}

bool takes_money(const event_definition& d) {
  return std::ranges::any_of(d.categories, [&d](const auto& category) {
    return category.price > 0 ||
           std::ranges::any_of(d.ticket_types, [&](const auto& type) { return price_of(type, category) > 0; });
  });
}

mismatches stop_for_restore(const placed_event& placed, bool awaits_list, bool awaits_orders) {
  mismatches found{1, "seats may have been sold after the backup", {}, awaits_list, awaits_list, awaits_orders};
  for (const auto& block : placed.blocks)
    found.stopped.push_back(block.number);
  return found;
}

refusal frozen_refusal() {
  return {errc::reservation_frozen,
          "the reservation may have been refunded or changed after the backup that was restored; it is frozen until "
          "the organiser has reconciled the event",
          {}};
}

} // namespace sluice::domain
