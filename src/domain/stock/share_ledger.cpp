#include "domain/stock/share_ledger.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

void share_ledger::counted_share::add(const hold_id& hold, std::uint32_t quantity) {
  if (quantity > 0)
    uses[hold].quantity += quantity;
  taken += quantity;
}

std::uint32_t share_ledger::counted_share::remove(hold_id hold, std::uint32_t quantity) {
  auto found = uses.find(hold);
  if (found == uses.end())
    return 0;
  auto freed = std::min(quantity, found->second.quantity);
  taken -= freed;
  if ((found->second.quantity -= freed) == 0)
    uses.erase(found);
  return freed;
}

void share_ledger::define(const area_shares& shares, std::uint32_t off_sale) {
  while (off_sale_.taken > off_sale) // an operator has released them
    off_sale_.remove(off_sale_.uses.begin()->first, off_sale_.taken - off_sale);
  auto before = std::exchange(shares_, {});
  for (const auto& terms : shares) {
    auto known = std::ranges::find_if(before, [&](const auto& share) { return share.terms.groups == terms.groups; });
    shares_.push_back(known == before.end() ? counted_share{terms}
                                            : counted_share{terms, known->taken, std::move(known->uses)});
  }
}

area_shares share_ledger::untaken() const {
  area_shares left;
  for (const auto& share : shares_)
    left.push_back({share.terms.groups, share.left(), share.terms.until});
  return left;
}

void share_ledger::take(const hold_id& hold, const std::vector<std::string>& groups, std::uint32_t quantity,
                        wall_time now) {
  for (bool applies : {true, false}) // a running share must not stay reserved because an ended one was used
    for (auto& share : shares_) {
      auto used = std::min(quantity, share.left());
      if (used == 0 || share.terms.applies_at(now) != applies || !share.terms.is_for(groups))
        continue;
      share.add(hold, used);
      quantity -= used;
    }
}

void share_ledger::give_back(const hold_id& hold, std::uint32_t quantity) {
  quantity -= off_sale_.remove(hold, quantity);
  for (auto& share : shares_)
    quantity -= share.remove(hold, quantity);
}

void share_ledger::transfer(const hold_id& from, const hold_id& to, std::uint32_t quantity) {
  auto move_within = [&](counted_share& share) {
    auto moved = share.remove(from, quantity);
    share.add(to, moved);
    quantity -= moved;
  };
  move_within(off_sale_);
  std::ranges::for_each(shares_, move_within);
}

} // namespace sluice::domain
