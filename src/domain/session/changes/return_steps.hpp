// The steps that all returns of booked items share.
#pragma once

#include "domain/model/changes/change_rules.hpp"

namespace sluice::domain {

struct divided_parts;
struct reservation;
struct session_context;

/// The part of a preview that says what the booking has, gives and gets back.
change_preview preview_of_return(const reservation& r, const divided_parts& parts, std::int64_t amount,
                                 std::optional<std::int64_t> assigned = std::nullopt);

/// Call before the items go back to their blocks, so that nobody can hold them in between.
void keep_off_sale(const session_context& ctx, const std::vector<priced_part>& parts, const std::string& by);

} // namespace sluice::domain
