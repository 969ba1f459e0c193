// The promises about who may have what: limits, rules, stock and the waiting list.
#pragma once

#include "model/sale.hpp"

namespace sluice::model {

/// Checks what people have booked.
void check_rules(sale& s);

/// Staff have given `took` to `b` with these overrides. `limits` covers the rules that the preview named, or all without a preview.
void record_overrides(sale& s, booking& b, const ticket_list& took, const std::string& overrides,
                      const json_value& preview);

/// Whether this entry waits, and certainly qualifies for an offer if so many places are free.
bool can_use(const sale& s, const std::string& date, const waiting_entry& entry, std::int64_t places);

/// Checks that stock which a refusal calls taken is taken by somebody. `gives`: what the request would return on that date.
void check_refusal(const sale& s, const response& refusal, const std::string& date, const ticket_list& wanted,
                   const ticket_list& gives);

} // namespace sluice::model
