#include "services/audit/deletion_check.hpp"

#include "base/core/hash/facts_seal.hpp"
#include "base/core/text/text_id.hpp"
#include "domain/model/payment/restores.hpp"

namespace sluice::audit {

namespace {

domain::open_money open_money_of(const views::event_view& event) {
  return event.with_board([](const views::serving_board& b) { return b.figures().open; });
}

bool may_refund(const views::event_view& event, const domain::event_definition& definition, wall_time now) {
  return now < definition.starts_at || open_money_of(event).refunds().count > 0;
}

} // namespace

std::optional<error> event_still_needed(const views::event_view& event, const views::plan_view& plan, wall_time now) {
  if (auto unfinished = unfinished_sale(event, plan))
    return unfinished;
  const auto& definition = plan.definition();
  auto board = event.with_board([](const views::serving_board& b) { return b.figures(); });
  if (board.refunds_failed + board.payouts_due > 0)
    return error{errc::event_in_sale, "money is owed; see: sluicectl refund list " + definition.id + " --owed"};
  if (board.sold > 0 && now < definition.starts_at && !board.cancellation)
    return error{errc::event_in_sale, "it has not taken place, and its buyers still need their bookings"};
  return std::nullopt;
}

std::optional<error> records_still_needed(const reconciliation::sale_snapshot& sale, const std::string& seal,
                                          const bookings::event_filter& needs_payments) {
  domain::open_money open;
  for (const auto& b : sale.records.book.all()) {
    open.add(b.open_items(needs_payments));
    if (open[domain::open_kind::disputed].count > 0)
      return error{errc::event_in_sale, "the dispute about reservation " + to_text(b.last.reservation) +
                                            " is not decided; wait for its outcome"};
  }
  if (auto text = open_money_text(open); !text.empty())
    return error{errc::event_in_sale,
                 "money is open (" + text + "); see: sluicectl report open " + sale.placed->definition.id};
  if (auto given = facts_seal_from(seal); given && given->is_lasting) // `verify` returns one during an erasure
    return error{errc::action_not_allowed,
                 "the seal is a lasting one, as during an erasure; export the event again when that has finished"};
  if (!seal.empty() && seal != to_text(sale.seal))
    return error{errc::action_not_allowed, "its records have changed since the export; export it again"};
  return std::nullopt;
}

bookings::event_filter events_that_need_payments(const views::read_models& models, wall_time now) {
  return [&models, now](event_number in_id) {
    auto number = domain::successor_of(*models.catalogue(), in_id);
    auto event = models.find(number);
    auto plan = event ? event->summary() : nullptr;
    if (!plan)
      return models.exists(number);
    if (may_refund(*event, plan->definition(), now))
      return true;
    // The value may have moved on, to any date of the series.
    return open_money_of(*event)[domain::open_kind::moved].count > 0 &&
           std::ranges::any_of(models.all(), [&](const auto& other) {
             auto summary = other->summary();
             return summary && summary->definition().series.id == plan->definition().series.id &&
                    may_refund(*other, summary->definition(), now);
           });
  };
}

} // namespace sluice::audit
