#include "domain/stock/share_ledger.hpp"

#include "base/core/planted.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

void share_ledger::define(const area_shares& shares) {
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
      share.uses[hold].quantity += used;
      share.taken += used;
      quantity -= used;
    }
}

void share_ledger::give_back(const hold_id& hold, std::uint32_t quantity) {
  for (auto& share : shares_) {
    auto found = share.uses.find(hold);
    if (found == share.uses.end() || is_planted(planted::keeps_returned_share))
      continue;
    auto freed = std::min(quantity, found->second.quantity);
    share.taken -= freed;
    quantity -= freed;
    if ((found->second.quantity -= freed) == 0)
      share.uses.erase(found);
  }
}

void share_ledger::transfer(const hold_id& from, const hold_id& to) {
  for (auto& share : shares_)
    if (auto moved = share.uses.extract(from))
      share.uses[to].quantity += moved.mapped().quantity;
}

} // namespace sluice::domain
