#include "services/control/policy/lost_event_sweeper.hpp"

namespace sluice::control {

void lost_event_sweeper::step(const observation& seen, actions& out) {
  if (!epoch_)
    return;
  // An event's location is certain only after every partition has applied this bootstrap and delivered its messages
  // about slots. Seeing that once for each partition is enough: later moves lose no events.
  for (std::uint32_t p = 0; p < seen.replicas.size(); ++p) {
    const auto& r = seen.replicas[p];
    if (r.consensus.members.voters.empty() || (r.founding >= *epoch_ && r.outbox == 0))
      settled_.insert({p});
  }
  if (settled_.size() < seen.cluster.leaders.size())
    return;
  bool is_complete = true;
  for (const auto& entry : seen.cluster.catalogue->events) {
    if (!entry.defined || found_.contains(entry.number))
      continue;
    is_complete = false;
    if (pending_.size() < pending_max && pending_.insert(entry.number).second)
      out.emplace_back(locate_event{{entry.number, entry.slug}});
  }
  if (!is_complete)
    return;
  out.emplace_back(store_sweep{*epoch_});
  epoch_.reset();
}

void lost_event_sweeper::on_located(const listed_event& event, const event_location& where, actions& out) {
  bool is_certain = where.at && !where.moving_to;
  if (is_certain && !where.has_data) {
    out.emplace_back(remove_lost_event{event, *where.at});
    return;
  }
  pending_.erase(event.number);
  if (is_certain)
    found_.insert(event.number);
}

} // namespace sluice::control
