// Replaces items of a hold or booking, which keeps its id and its fence.
#pragma once

#include "domain/session/buyer_view.hpp"
#include "domain/session/exchange/exchange_history.hpp"

#include <optional>
#include <variant>
#include <vector>

namespace sluice::domain {

class item_exchanger {
public:
  item_exchanger(const session_context& ctx, const buyer_view& buyer, session_holds& holds,
                 reservation_table& reservations, exchange_history& history)
      : ctx_{ctx}, buyer_{buyer}, holds_{holds}, reservations_{reservations}, history_{history} {}

  /// Divides the command's hold or booking into `give` and the rest, or says why it cannot be changed.
  std::variant<divided_parts, refusal> split(const exchange_items& c, const std::vector<wanted_part>& give) const;
  /// Replaces `spec.gives` by `taken`, which the blocks hold under `spec.hold`; or releases that, and returns
  /// the refusal or the preview.
  std::optional<reply> complete(const exchange_items& c, const hold_spec& spec,
                                const std::vector<priced_part>& taken) const;
  /// Gives a hold `change.parts`. `from`: the temporary hold of the new items, if there are any.
  void change_hold(items_exchanged change, const std::optional<hold_id>& from) const;

private:
  change_preview outcome_of(const exchange_items& c, const hold_spec& spec, const divided_parts& parts,
                            const std::vector<priced_part>& taken) const;
  void change_booking(items_exchanged change, const hold_spec& spec, std::int64_t amount,
                      const change_terms& terms) const;
  /// Tells `change` to each block in which `before` and `after` differ.
  void replace_parts(replace_part change, const std::vector<priced_part>& before,
                     const std::vector<priced_part>& after) const;

  const session_context& ctx_;
  const buyer_view& buyer_;
  session_holds& holds_;
  reservation_table& reservations_;
  exchange_history& history_;
};

} // namespace sluice::domain
