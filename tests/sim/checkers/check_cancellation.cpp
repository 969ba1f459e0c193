#include "sim/checkers/check_cancellation.hpp"

#include "domain/event/owner_index.hpp"
#include "domain/model/privacy/alias.hpp"

#include <algorithm>

namespace sluice::simulation {

void check_cancellation_work(scene& run, const history& asked, const partition::delivery& d) {
  if (d.to.kind != entity_kind::session || d.now.level < domain::owner_index_level || run.settings.level_6_from > 0)
    return;
  bool cancels = std::ranges::any_of(d.messages, [](const partition::inbound& m) {
    const auto* told = static_cast<const domain::session_message*>(m.tell.body.get());
    return told != nullptr && (std::holds_alternative<domain::event_cancelled>(*told) ||
                               std::holds_alternative<domain::areas_cancelled>(*told));
  });
  if (cancels && !domain::is_alias(d.to.user) && !domain::is_restored_owner(d.to.user) &&
      !asked.wanted_stock(d.to.event, d.to.user))
    run.fail("liveness", "a cancellation wakes " + to_string(d.to) + ", who never asked for anything");
}

} // namespace sluice::simulation
