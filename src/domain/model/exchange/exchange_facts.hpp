// The feed record of an exchange. Feature level 5.
#pragma once

#include "base/core/ids.hpp"
#include "domain/model/changes/overrides.hpp"
#include "domain/model/payment/payment_types.hpp"
#include "domain/model/stock/parts.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace sluice::domain {

/// A hold or a booking has other items from here on. A hold that loses a cancelled area takes nothing in return.
struct items_exchanged {
  std::optional<reservation_id> reservation; // empty: it is a hold
  hold_id hold;
  std::string user;
  std::vector<priced_part> gave;
  std::vector<priced_part> took;
  std::vector<priced_part> parts; // all that it has afterwards
  std::int64_t refund = 0;        // a `refund_moved` without parts follows if it is above 0
  std::string currency = {};
  refund_source source = refund_source::buyer;
  std::string reason = {};
  std::string by = {};
  needed_overrides overrides = {};   // since feature level 6
  std::uint32_t link_generation = 0; // see `reservation`

  static constexpr std::uint32_t wire_number = 120;

  static void fields(auto& m, auto& f) {
    f(1, m.reservation)(2, m.hold)(3, m.user)(4, m.gave)(5, m.took)(6, m.parts)(7, m.refund)(8, m.currency);
    f(9, m.source)(10, m.reason)(11, m.by).unless(needed_overrides{}, 240, m.overrides)(241, m.link_generation);
  }
};

} // namespace sluice::domain
