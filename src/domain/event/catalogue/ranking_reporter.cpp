#include "domain/event/catalogue/ranking_reporter.hpp"

#include <algorithm>

namespace sluice::domain {

void ranking_reporter::flush(event_context& ctx, const sales_totals& sales, std::uint64_t extras) {
  if (!state_.is_changed || state_.sequence != state_.acknowledged || is_rehearsal(ctx.number()))
    return;
  ++state_.sequence;
  state_.is_changed = false;
  sold_count count{ctx.number(), state_.sequence, ctx.definition().local_date,
                   sales.sold() - std::min(sales.sold(), extras), sales.last_sale()};
  ctx.out().emplace_back(note{entity_ref::of_ranking(), std::move(count)});
}

void ranking_reporter::retract(event_context& ctx, const sales_totals& sales) const {
  if (state_.sequence == 0)
    return;
  sold_count none{ctx.number(), state_.sequence + 1, ctx.definition().local_date, 0, sales.last_sale()};
  ctx.out().emplace_back(note{entity_ref::of_ranking(), std::move(none)});
}

} // namespace sluice::domain
