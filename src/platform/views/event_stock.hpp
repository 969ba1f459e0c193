// The counts of all blocks of an event, read once, so that sums over them agree.
#pragma once

#include "platform/views/read_models.hpp"

#include <vector>

namespace sluice::views {

class event_stock {
public:
  /// `plan` must outlive this object.
  event_stock(const event_view& event, const plan_view& plan);
  /// `counts`: by block, as `plan_view::listed` gives them.
  event_stock(std::vector<domain::stock_counts> counts, const plan_view& plan);

  domain::stock_counts all() const;
  /// Without extras, and within the shared capacities.
  domain::stock_counts admissions() const;
  /// The places that a shared capacity keeps from sale count as blocked.
  domain::stock_counts of(block_number block) const;
  /// Likewise by block, for a category's sum: room that several of its areas share counts in only one of them.
  std::vector<domain::stock_counts> allotted(const plan_view& plan) const;

private:
  domain::stock_layout::count_lookup lookup() const;

  const domain::stock_layout& layout_;
  std::vector<domain::stock_counts> counts_;
  domain::stock_layout::rooms rooms_ = layout_.rooms_left(lookup());
};

/// How many of the board's `sold` are extras.
std::uint64_t extras_sold(const event_view& event, const plan_view& plan);

} // namespace sluice::views
