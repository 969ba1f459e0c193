#include "sim/clients/auditor.hpp"

#include "sim/checkers/reconciliation_audit.hpp"

#include "base/core/slot.hpp"
#include "base/core/text/text_id.hpp"

namespace sluice::simulation {

void auditor::begin() {
  if (run_.settings.is_audited)
    think();
}

void auditor::think() {
  run_.time.after(run_.dice.about(second), [this] {
    if (!run_.stormy)
      return;
    if (const auto* event = checkers_.placed(run_.dice.one_of(operators_.shows()).number))
      audit(*event);
    think();
  });
}

void auditor::audit(const domain::placed_event& event) {
  auto to = entity_ref::of_event(event.number);
  domain::note_warm_up warm_up{event.revision, run_.dice.coin() ? "cold" : "", {}};
  net_.call(
      to, [warm_up] { return warm_up; }, [](const outcome&) {});
  if (reconciliation_audit::is_hosted(run_))
    return;
  const auto& block = run_.dice.one_of(event.blocks);
  domain::note_mismatches command;
  if (run_.dice.coin())
    command.found = {1, "in doubt", {block.number}, false};
  net_.call(
      to, [command] { return command; }, [this, to, block](const outcome&) { book_lost_sale(to.event, block); });
}

void auditor::book_lost_sale(event_number event, const domain::placed_block& block) {
  if (!run_.stormy || (!block.area && block.seats.empty()))
    return;
  std::array<std::uint8_t, 14> random{};
  for (auto& byte : random)
    byte = static_cast<std::uint8_t>(run_.dice.next());
  auto id = make_routed_id<reservation_id>(slot_of(event), event, random);
  auto name = to_text(hold_id{id.bytes}); // by which stock_checker knows it
  domain::wanted_part part{block.number, block.area, {}, block.area ? 1u : 0u};
  if (!block.area)
    part.seats = {static_cast<seat_index>(run_.dice.below(block.seats.size()))};
  domain::settle_mismatch command{name, "repaired", {}, "operator", name, id, {part}, 4'500};
  net_.call(
      entity_ref::of_event(event), [command] { return command; }, [](const outcome&) {});
}

} // namespace sluice::simulation
