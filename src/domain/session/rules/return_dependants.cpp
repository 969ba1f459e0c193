#include "domain/session/rules/return_dependants.hpp"

#include "domain/model/exchange/exchange_rules.hpp"
#include "domain/model/rules/requirements.hpp"

#include <algorithm>

namespace sluice::domain {

void return_dependants::add_to(change_preview& preview) const {
  preview.also_removes = joined(parts_of(own), parts_of(others));
  preview.also_refunds = own_refund + others_refund;
  preview.also_voids_check_in = is_any_used;
}

return_dependants dependants_of_return(const rule_set& rules, const buyer_view& buyer, const reservation_id& booking,
                                       const divided_parts& parts) {
  auto kept_by = [&](const reservation_id& id, const reservation& r) {
    return id == booking                             ? items_of(parts.kept)
           : r.state == reservation_state::confirmed ? items_of(r.parts)
                                                     : std::vector<line_item>{};
  };
  std::vector<line_item> kept;
  for (const auto& [id, r] : buyer.reservations)
    std::ranges::move(kept_by(id, r), std::back_inserter(kept));
  auto lost = items_of(parts.returned);
  auto taken = take_dependants(rules, kept, {}, lost);
  return_dependants found;
  for (const auto& [id, r] : buyer.reservations)
    for (const auto& item : kept_by(id, r))
      if (std::ranges::count(taken, item.block, &line_item::block) > 0) {
        (id == booking ? found.own : found.others).push_back(item);
        (id == booking ? found.own_refund : found.others_refund) += r.is_unpaid() ? 0 : price_of(parts_of({item}));
        found.is_any_used =
            found.is_any_used || r.tickets.would_void_used(r.parts, split_off(r.parts, item.block).kept);
      }
  return found;
}

} // namespace sluice::domain
