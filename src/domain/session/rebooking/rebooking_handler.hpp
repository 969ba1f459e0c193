// A session's part in a rebooking, for the new booking: it asks for the old items, and ends its pin.
#pragma once

#include "domain/model/rebooking/rebooking_messages.hpp"
#include "domain/session/reservation_table.hpp"

#include <chrono>

namespace sluice::domain {

struct buyer_view;

class rebooking_handler {
public:
  /// Without an answer, a rebooking fails after this long. A later answer still counts.
  static constexpr std::chrono::minutes answer_timeout{2};

  rebooking_handler(const session_context& ctx, const buyer_view& buyer, reservation_table& reservations)
      : ctx_{ctx}, buyer_{buyer}, reservations_{reservations} {}

  /// Call after each superstep: asks for the old items of what was just confirmed, and handles timeouts and cancellations.
  void advance();

  /// Call with the answer to a command that names `old`. Releases its pin unless a purchase has it, or a copy of the command may
  /// still begin one.
  void release_unused(const replaced_items& old, const refusal* why) const;

  void on(const relayed<check_pin>& t);
  void on(const relayed<replacement_settled>& t);
  void on(const resolve_rebooking& c);

private:
  bool is_in_use(const pin_ref& pin) const;

  const session_context& ctx_;
  const buyer_view& buyer_;
  reservation_table& reservations_;
};

} // namespace sluice::domain
