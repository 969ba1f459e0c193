// Which bookings Sluice issues receipts for.
#pragma once

#include "domain/box_office/box_office_sale.hpp"
#include "domain/payment/payment_types.hpp"

#include <optional>

namespace sluice::domain {

/// A shop issues its own, and an invoice may not have been paid yet.
inline bool has_receipts(payment_method method, const std::optional<box_office_sale>& sale) {
  return method != payment_method::external && !(sale && sale->paid_by == tender::invoice);
}

} // namespace sluice::domain
