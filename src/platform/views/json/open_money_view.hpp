// The JSON of open money; see domain/model/open_money/open_money.hpp.
#pragma once

#include "base/json/document.hpp"
#include "domain/model/open_money/open_money.hpp"

namespace sluice::views {

/// The field `open` of a booking, unless nothing is open.
void write_open_items(json::json_writer& w, const reservation_id& booking,
                      const std::vector<domain::refund_record>& refunds, const std::vector<domain::open_item>& items);

/// The field `openMoney`, with a count and an amount for each kind that has any.
void write_open_money(json::json_writer& w, const domain::open_money& open);

} // namespace sluice::views
