#include "platform/views/event_stock.hpp"

#include <map>

namespace sluice::views {

namespace {

std::vector<domain::stock_counts> listed_counts(const event_view& event, const plan_view& plan) {
  std::vector<domain::stock_counts> counts(plan.placed().blocks.size());
  for (const auto& block : plan.placed().blocks)
    event.with_block(block.number, [&](const block_view& b) {
      counts[block.number.value - 1] = plan.listed(block.number, b.counts);
    });
  return counts;
}

} // namespace

event_stock::event_stock(const event_view& event, const plan_view& plan)
    : event_stock{listed_counts(event, plan), plan} {}

event_stock::event_stock(std::vector<domain::stock_counts> counts, const plan_view& plan)
    : layout_{plan.layout()}, counts_{std::move(counts)} {}

domain::stock_layout::count_lookup event_stock::lookup() const {
  return [this](block_number block) { return counts_[block.value - 1]; };
}

domain::stock_counts event_stock::all() const {
  domain::stock_counts total;
  for (const auto& counts : counts_)
    total += counts;
  return total;
}

domain::stock_counts event_stock::admissions() const {
  return layout_.admissions(all(), lookup(), rooms_);
}

domain::stock_counts event_stock::of(block_number block) const {
  return layout_.capped(block, counts_[block.value - 1], rooms_);
}

std::vector<domain::stock_counts> event_stock::allotted(const plan_view& plan) const {
  auto shares = counts_;
  std::map<std::uint32_t, domain::stock_layout::rooms> left; // by category
  for (const auto& block : plan.placed().blocks)
    if (auto& own = shares[block.number.value - 1]; !layout_.capacities_of(block.number).empty())
      own = layout_.allotted(block.number, own, left.try_emplace(block.category, rooms_).first->second);
  return shares;
}

std::uint64_t extras_sold(const event_view& event, const plan_view& plan) {
  std::uint64_t sold = 0;
  for (auto block : plan.layout().extras())
    event.with_block(block, [&sold](const block_view& b) { sold += b.counts.confirmed; });
  return sold;
}

} // namespace sluice::views
