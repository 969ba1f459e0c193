#include "domain/model/definition/sale_phase.hpp"

#include "domain/model/definition/json_pointer.hpp"
#include "domain/model/definition/lookups.hpp"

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

std::span<const sale_phase> remaining_phases(const event_definition& d, wall_time now) {
  return {std::ranges::find_if(d.phases, [now](const sale_phase& phase) { return !phase.has_closed_by(now); }),
          d.phases.end()};
}

phase_ref phase_at(const event_definition& d, wall_time now) {
  if (d.phases.empty())
    return phase_ref{only_phase(d)};
  auto remaining = remaining_phases(d, now);
  return phase_ref{remaining.empty() ? &d.phases.back() : remaining.data()};
}

phase_ref phase_named(const event_definition& d, std::string_view id) {
  if (d.phases.empty())
    return phase_ref{only_phase(d)};
  const auto* found = find_by_id(d.phases, id);
  return phase_ref{found != nullptr ? found : d.phases.data()};
}

std::string pointer_in_phase(const event_definition& d, const sale_phase& phase, std::string_view setting) {
  auto index = static_cast<std::size_t>(std::ranges::find(d.phases, phase.id, &sale_phase::id) - d.phases.begin());
  auto parent = !d.phases.empty() ? pointer_to("/sale/phases", index) : setting.ends_with("At") ? "/sale" : "";
  return parent.append("/").append(setting);
}

} // namespace sluice::domain
