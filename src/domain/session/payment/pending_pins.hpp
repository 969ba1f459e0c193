// The holds that are being pinned for a payment, and whose blocks have not all answered. Empty between log entries.
#pragma once

#include "domain/session/session_context.hpp"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace sluice::domain {

struct pending_pin {
  pay_hold request;     // the shop's has no key
  std::string order_id; // of `book_external`
  std::size_t outstanding = 0;
  errc why{errc::ok};
  std::vector<block_number> pinned;
};

class pending_pins {
public:
  bool empty() const { return pins_.empty(); }

  bool contains(const hold_id& hold) const { return pins_.contains(hold); }

  /// Whether this is a copy of a pending command, whose answer goes to the same client.
  bool is_running(const pay_hold& c) const;
  bool uses_key(const std::string& key) const;

  /// True: another command is pinning the hold, and this one comes back as a `deferred_payment` when that is done.
  template <class Command>
  bool defer(const session_context& ctx, const Command& c) const {
    if (!contains(c.hold))
      return false;
    // The blocks' replies take two supersteps, and then come first: they belong to an earlier command.
    ctx.tell_session(ctx.user, deferred_payment{c, 1});
    return true;
  }

  /// Asks the blocks of the hold's `parts` to pin it.
  void start(const session_context& ctx, pay_hold request, std::string order_id, const std::vector<priced_part>& parts);
  /// Notes a reply. After the last one, it removes the pin and returns it.
  std::optional<pending_pin> on(const part_pinned& t);

private:
  std::map<hold_id, pending_pin> pins_;
};

} // namespace sluice::domain
