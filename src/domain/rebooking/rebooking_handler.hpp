// A session's part in a rebooking, for the new booking and for the old one.
#pragma once

#include "domain/rebooking/rebooking_messages.hpp"
#include "domain/session/reservation_table.hpp"

#include <chrono>

namespace sluice::domain {

class rebooking_handler {
public:
  /// A deleted event never answers, so a rebooking fails after this long. A later answer still counts.
  static constexpr std::chrono::minutes answer_timeout{2};

  rebooking_handler(const session_context& ctx, reservation_table& reservations)
      : ctx_{ctx}, reservations_{reservations} {}

  /// Call after each superstep: asks for the old items of what was just confirmed, and handles timeouts and cancellations.
  void advance();

  void on(const return_replaced& t);
  void on(const finish_rebooking& t);
  void on(const resolve_rebooking& c);

private:
  errc return_items(const return_replaced& t);

  const session_context& ctx_;
  reservation_table& reservations_;
};

} // namespace sluice::domain
