#include "sim/checkers/check_accounts.hpp"

#include "base/core/text/text_id.hpp"

#include <algorithm>

namespace sluice::simulation {

void accounts_checker::on(const entry_stamp& at, const domain::fact& fact) {
  const auto* id = reports::history_of(fact);
  if (id == nullptr)
    return;
  if (at.level >= domain::billing_level && std::holds_alternative<domain::reservation_moved>(fact))
    histories_.try_emplace(*id, unplaced_);
  if (auto known = histories_.find(*id); known != histories_.end())
    known->second.take(at.wall, fact);
}

void accounts_checker::at_the_end() {
  for (const auto& [id, history] : histories_) {
    if (!history.was_confirmed() || lines_.removed(id.event()))
      continue;
    auto all = history.ledger();
    run_.counts[deed::taxed_refund] +=
        std::ranges::count_if(all, [](const auto& line) { return line.amount.tax() < 0; });
    auto difference = differs_in_tax(history, all);
    if (const auto* p = provider_.find(id); difference.empty() && p != nullptr && !p->is_tampered && p->captured > 0)
      difference = differs_from(*p, history, all);
    if (!difference.empty())
      return run_.fail("accounts", "in the ledger of reservation " + to_text(id) + ", " + difference);
  }
}

std::string accounts_checker::differs_in_tax(const reports::booking_history& history, const ledger_lines& all) {
  // Where a refund is skipped or undone, the later ones keep the tax of their receipts.
  if (all.size() != 1 + history.refunds().size() ||
      std::ranges::count(all, "refund", &domain::ledger_line::kind) != std::ssize(history.refunds()))
    return {};
  domain::taxed_amount kept;
  std::int64_t by_hand = 0; // the provider's dashboard can refund the same money again, which then has no tax to return
  for (const auto& line : all)
    by_hand -= line.payment == "other" ? line.amount.gross() : 0;
  for (const auto& line : all) // unassigned money may be what staff have paid, and then has the same tax
    if (by_hand == 0 || line.refund == 0 || history.refunds().at(line.refund - 1).unassigned == 0)
      kept.add(line.amount);
  for (const auto& [rate, gross] : kept.gross_by_rate())
    if (gross < (rate == 0 ? -by_hand : 0) ||
        kept.taxes[rate] != domain::tax_in(std::max<std::int64_t>(gross, 0), rate))
      return std::to_string(kept.taxes[rate]) + " is the tax in " + std::to_string(gross) + " at " +
             domain::tax_rate_text(rate) + " %";
  return {};
}

std::string accounts_checker::differs_from(const payment& p, const reports::booking_history& history,
                                           const ledger_lines& all) {
  std::int64_t kept = 0;
  int lost = 0;
  for (const auto& line : all)
    if (line.kind.starts_with("dispute"))
      lost += line.kind == "dispute" ? 1 : -1;
    else if (line.payment != "other" && line.kind != "move")
      kept += line.amount.gross();
  if (lost != (p.dispute == domain::dispute_state::lost ? 1 : 0))
    return "the dispute is not " + std::string{word_of(p.dispute)};
  // Only an operator can tell whether a refund in the provider's dashboard settles one that is owed.
  bool is_open = std::ranges::any_of(history.refunds(), [](const domain::refund_record& refund) {
    return refund.state != domain::refund_state::succeeded && refund.replaced_by == 0;
  });
  if (is_open || kept == p.left())
    return {};
  return std::to_string(kept) + " is left, and at the provider " + std::to_string(p.left());
}

} // namespace sluice::simulation
