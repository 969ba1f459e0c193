#include "domain/event/stock/inventory.hpp"

#include "domain/model/feature_level.hpp"

#include <algorithm>

namespace sluice::domain {

void inventory::update(block_number block, const stock_counts& counts, const area_shares& reserved) {
  auto& known = state_.blocks[block];
  auto before = known;
  total_ -= before;
  total_ += known = counts;
  if (std::ranges::binary_search(retired_, block))
    retired_available_ = retired_available_ - before.available + counts.available;
  auto shared = layout_.capacities_of(block);
  if (rooms_)
    for (auto index : shared)
      (*rooms_)[index] = layout_.room_left(index, lookup());
  if (!shared.empty() || layout_.is_extra(block)) {
    admissions_.reset();
    surplus_held_.reset();
  } else if (admissions_) {
    *admissions_ -= before;
    *admissions_ += counts;
  }
  if (reserved.empty())
    state_.reserved.erase(block);
  else
    state_.reserved[block].shares = reserved;
}

void inventory::follow(const placed_event& placed) {
  layout_ = stock_layout{placed};
  retired_.clear();
  retired_available_ = 0;
  for (const auto& block : placed.blocks)
    if (block.retired) {
      retired_.push_back(block.number);
      retired_available_ += lookup()(block.number).available;
    }
  std::ranges::sort(retired_);
  rooms_.reset();
  admissions_.reset();
  surplus_held_.reset();
}

stock_layout::count_lookup inventory::lookup() const {
  return [this](block_number block) { return find(block) != nullptr ? *find(block) : stock_counts{}; };
}

const stock_layout::rooms& inventory::rooms() const {
  return rooms_ ? *rooms_ : rooms_.emplace(layout_.rooms_left(lookup()));
}

const stock_counts& inventory::admissions() const {
  return admissions_ ? *admissions_ : admissions_.emplace(layout_.admissions(total_, lookup(), rooms()));
}

std::uint32_t inventory::surplus_held() const {
  return surplus_held_ ? *surplus_held_ : surplus_held_.emplace(layout_.surplus_held(lookup()));
}

stock_counts inventory::admissions_on_sale(std::uint32_t level) const {
  auto stock = admissions();
  if (level >= retired_stock_level)
    stock.available -= std::min(stock.available, retired_available_);
  return stock;
}

std::uint32_t inventory::available_in(block_number area) const {
  const auto* own = find(area);
  return own != nullptr ? layout_.capped(area, *own, rooms()).available : 0;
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
