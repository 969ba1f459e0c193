// An event's part in a rebooking: it passes each message on to the other event, or to the booking's present owner.
#pragma once

#include "base/core/errc.hpp"
#include "domain/model/rebooking/rebooking_messages.hpp"

#include <optional>
#include <utility>
#include <variant>

namespace sluice::domain {

class event_context;
class owner_directory;
class sale_guard;
class ticket_book;

/// Has no state, and lives for one call of the event.
struct rebooking_relay {
  using message =
      std::variant<check_pin, release_pin, replace_items, replacement_settled, forward_refund, refund_forwarded>;

  event_context& ctx;
  const owner_directory& owners;
  const ticket_book& book;
  const sale_guard& guard;
  bool is_cancelled;

  void on(const begin_replacement& t) const;
  void on(const pin_items& c, std::shared_ptr<const rule_set> requirements) const;
  void pass_on(const message& m) const;

  /// The reply for a booking or an event that does not exist, and the event that awaits it.
  static std::optional<std::pair<event_number, message>> failure_reply(const message& m, errc why);
  /// Sends that reply.
  static void bounce(event_context& ctx, const message& m, errc why);
};

} // namespace sluice::domain
