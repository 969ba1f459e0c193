#include "check_supersteps.hpp"

#include "cluster/partition/superstep.hpp"
#include "domain/event_messages.hpp"

#include <algorithm>

namespace sluice::simulation {

namespace {

static_assert(domain::removal_steps + 1 < partition::superstep::steps_max);

bool is_removal(const entity_ref& to, const partition::inbound& m) {
  const auto* told = static_cast<const domain::event_message*>(m.tell.body.get());
  return to.kind == entity_kind::event && told != nullptr && std::holds_alternative<domain::put_off_removal>(*told);
}

} // namespace

void check_supersteps(scene& run, const partition::delivery& d) {
  if (d.step <= run.counts.longest_chain ||
      std::ranges::all_of(d.messages, [&d](const auto& m) { return is_removal(d.to, m); }))
    return;
  run.counts.longest_chain = d.step;
  if (d.step > domain::removal_steps)
    run.fail("supersteps", to_string(d.to) + " gets a message in superstep " + std::to_string(d.step) + " of index " +
                               std::to_string(d.index) + ", but a removal waits for only " +
                               std::to_string(domain::removal_steps));
}

} // namespace sluice::simulation
