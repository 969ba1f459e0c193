#include "sim/stalled_move.hpp"

#include "base/core/slot.hpp"

#include <algorithm>

namespace sluice::simulation {

void stalled_move::begin() {
  const auto& plan = run_.settings;
  if (plan.kind == scenario::stalled_move && plan.partitions > 1 &&
      plan.faults[static_cast<std::size_t>(fault::late_note)])
    run_.time.after(std::max<micros>(plan.storm - 4 * second, 0), [this] { stall(); });
}

void stalled_move::stall() {
  auto catalogue = home_.assigned().of_event({});
  auto partitions = home_.assigned().partitions();
  for (std::size_t which = 0; which < operators_.shows().size(); ++which)
    for (std::uint32_t p = 0; p < partitions; ++p) {
      const auto& chosen = operators_.shows()[which];
      auto* leader = home_.leader({p});
      if (!chosen.defined || leader == nullptr || !leader->core().slots().is_here(chosen.number))
        continue;
      ++run_.counts[fault::late_note];
      run_.stalled_notes = {{partition_id{p}, catalogue}};
      operators_.rename(which);
      partition_id to{(p + 1) % partitions};
      if (to == catalogue) // its announcement would wait behind the stalled message
        to = {(p + 2) % partitions};
      run_.time.after(second, [this, event = chosen.number, p, to] { move(event, {p}, to); });
      run_.time.after(3 * second, [this, which] { operators_.rename(which); });
      return;
    }
}

void stalled_move::move(event_number event, partition_id from, partition_id to) {
  auto* leader = home_.leader(from);
  if (leader == nullptr || !run_.untrue.empty() || leader->node().clock().paused() ||
      leader->core().prospect(slot_of(event), to).is != partition::slot_prospect::kind::possible)
    return;
  ++run_.counts[fault::moved_slot];
  leader->node().clock().after(0, [leader, event, to] { leader->handle(partition::move_slot{slot_of(event), to}); });
}

} // namespace sluice::simulation
