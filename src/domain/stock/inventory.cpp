#include "domain/stock/inventory.hpp"

#include <algorithm>

namespace sluice::domain {

void inventory::update(block_number block, const stock_counts& counts, const area_shares& reserved) {
  auto& known = state_.blocks[block];
  total_ -= known;
  total_ += known = counts;
  if (reserved.empty())
    state_.reserved.erase(block);
  else
    state_.reserved[block].shares = reserved;
}

const area_shares& inventory::reserved_in(block_number block) const {
  static const area_shares none;
  auto known = state_.reserved.find(block);
  return known == state_.reserved.end() ? none : known->second.shares;
}

bool inventory::frees_reserved_places(const stock_changed& t) const {
  const auto& before = reserved_in(t.block);
  auto has_same_terms = [](const area_share& a, const area_share& b) {
    return a.groups == b.groups && a.until == b.until;
  };
  if (!std::ranges::equal(before, t.reserved, has_same_terms))
    return true;
  std::uint32_t used = 0;
  bool has_grown = false;
  for (std::size_t i = 0; i < before.size(); ++i) {
    used += before[i].places - std::min(before[i].places, t.reserved[i].places);
    has_grown = has_grown || t.reserved[i].places > before[i].places;
  }
  // Members who take their share also lower what is available.
  return has_grown || (used > 0 && t.counts.available + used > find(t.block)->available);
}

} // namespace sluice::domain
