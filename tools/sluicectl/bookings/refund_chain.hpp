// Follows a refund to the one that pays it: its replacement, or that of a moved booking's original payment.
#pragma once

#include "sluicectl/cli/admin_api.hpp"

namespace sluice::ctl {

inline std::string reservation_path(const std::string& id) {
  return "/admin/v1/reservations/" + id;
}

/// `id` may lack its stamp.
const json::document& refund_called(const json::document& reservation, const std::string& id);

/// Goes from a forwarded refund to the one that the original payment has made for it, in `told` and `id`.
void follow_to_original(admin_api& api, admin_api::answer& told, std::string& id);

/// A refund that meets one made at the provider is replaced by what remains of it.
void follow_replacement(const json::document& reservation, std::string& id);

struct original_refund {
  std::string reservation; // the original booking
  json::document refund;
};

/// Reads it again, and follows it if it has been forwarded or replaced since.
void refresh(admin_api& api, original_refund& r);

/// For each refund that the event's moved bookings have forwarded. It warns of those whose original it cannot read.
std::vector<original_refund> original_refunds(admin_api& api, const std::string& event);

} // namespace sluice::ctl
