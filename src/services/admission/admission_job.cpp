#include "services/admission/admission_job.hpp"

#include "base/crypto/crypto.hpp"
#include "base/json/times.hpp"
#include "base/logging/logging.hpp"

#include <utility>

namespace sluice::admission {

admission_job::admission_job(parts p)
    : parts_{std::move(p)}, commands_{parts_.routes}, silences_{parts_.models, parts_.calls},
      outflow_{{&commands_, parts_.read_node}}, order_{{&parts_.models, &commands_, parts_.secrets, &parts_.feeds}},
      visits_{commands_}, activity_{silences_}, estimates_{parts_.calls}, caps_{commands_, parts_.accounts,
                                                                                parts_.budget} {
  parts_.jobs.every(std::chrono::seconds{1}, "admission", [this](time_point now) { step(now); });
}

void admission_job::step(time_point now) {
  if (parts_.models.catalogue()->feature_level < domain::oldest_served_level)
    return;
  if (auto catalogue = parts_.models.catalogue(); std::exchange(catalogue_, catalogue) != catalogue) {
    visits_.forget_deleted(parts_.models);
    activity_.forget_deleted(parts_.models);
    outflow_.forget_deleted(parts_.models);
    order_.forget_deleted(parts_.models);
  }
  auto others = parts_.reachable_others();
  std::vector<std::shared_ptr<views::event_view>> led;
  for (const auto& event : parts_.models.polled(polled_to_)) {
    visits_.look(now, *event);
    activity_.look(now, event, others);
    estimates_.look(now, event);
    audit_unchecked(*event);
    if (!parts_.leads(event->number())) {
      event->clients().set_dominant_share(0);
      continue;
    }
    outflow_.look(now, *event);
    order_.look(now, event);
    led.push_back(event);
    // An event learns of an activation with its next entry, which nobody else may cause once its sale is over.
    if (catalogue_->feature_level >= domain::recount_level &&
        event->with_board([](const auto& board) { return board.known() && !board.figures().has_begun_recount; }))
      commands_.propose(event->number(), domain::pulse{});
  }
  clients_.step(now, led, parts_.secrets());
  caps_.step(now, led);
}

/// Warns when the gate begins to fail open, and writes the audit entry once the event's partition has a leader again.
void admission_job::audit_unchecked(views::event_view& event) const {
  auto plan = event.summary();
  if (!plan)
    return;
  if (event.passed_unchecked().has_begun())
    logging::warn(
        "gate.open-unchecked event={}: the event's partition has no leader. The gate admits all requests (fail-open), as the event file specifies",
        plan->definition().id);
  if (parts_.is_leaderless(event.number()))
    return;
  if (auto record = event.passed_unchecked().take())
    parts_.write_audit({"the gate let everybody pass", plan->definition().id, describe_unchecked(*record),
                        parts_.node_name,
                        crypto::sha256_hex(parts_.node_name + json::to_text(record->since)).substr(0, 32)});
}

} // namespace sluice::admission
