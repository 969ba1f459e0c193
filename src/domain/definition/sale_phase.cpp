#include "domain/definition/sale_phase.hpp"

#include "domain/definition/json_pointer.hpp"
#include "domain/definition/lookups.hpp"

#include <algorithm>

namespace sluice::domain {

namespace {

sale_phase only_phase(const event_definition& d) {
  return {{}, {}, d.sale_opens_at, d.sale_closes_at, d.pre_queue_seconds, d.raffle};
}

} // namespace

std::vector<sale_phase> phases_of(const event_definition& d) {
  return d.phases.empty() ? std::vector{only_phase(d)} : d.phases;
}

sale_phase phase_at(const event_definition& d, wall_time now) {
  if (d.phases.empty())
    return only_phase(d);
  return *std::find_if(d.phases.begin(), d.phases.end() - 1,
                       [now](const sale_phase& phase) { return !phase.has_closed_by(now); });
}

sale_phase phase_named(const event_definition& d, std::string_view id) {
  const auto* found = find_by_id(d.phases, id);
  return found != nullptr ? *found : d.phases.empty() ? only_phase(d) : d.phases.front();
}

std::string pointer_in_phase(const event_definition& d, const sale_phase& phase, std::string_view setting) {
  auto index = static_cast<std::size_t>(std::ranges::find(d.phases, phase.id, &sale_phase::id) - d.phases.begin());
  auto parent = !d.phases.empty() ? pointer_to("/sale/phases", index) : setting.ends_with("At") ? "/sale" : "";
  return parent.append("/").append(setting);
}

} // namespace sluice::domain
