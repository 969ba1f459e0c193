#include "platform/views/json/settlement_view.hpp"

#include "domain/model/rebooking/settlement.hpp"

#include <array>

namespace sluice::views {

void write_settlement(json::json_writer& w, const std::optional<domain::box_office_sale>& sale,
                      const domain::refund_record& refund) {
  constexpr std::array<std::string_view, 4> settlements{"payout", "retry", "retryOrPayout", "retryOrConfirm"};
  if (auto way = settlement_of(sale, refund.failure);
      refund.state == domain::refund_state::payout_due && way != domain::settlement::payout)
    w.field("settleBy", settlements.at(static_cast<std::size_t>(way)));
  if (refund.is_assignable())
    w.field("assignable", true);
}

} // namespace sluice::views
