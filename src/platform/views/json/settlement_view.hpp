// How staff can settle a refund, as JSON.
#pragma once

#include "base/json/document.hpp"
#include "domain/model/replies.hpp"

#include <optional>

namespace sluice::views {

/// `settleBy`, if the refund is OWED and cannot simply be paid out.
void write_settlement(json::json_writer& w, const std::optional<domain::box_office_sale>& sale,
                      const domain::refund_record& refund);

} // namespace sluice::views
