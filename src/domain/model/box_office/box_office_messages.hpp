// The command by which an operator books for somebody. Feature level 5.
#pragma once

#include "base/core/ids.hpp"
#include "domain/model/box_office/box_office_sale.hpp"
#include "domain/model/changes/change_terms.hpp"
#include "domain/model/rebooking/rebooking_types.hpp"
#include "domain/model/rules/route_messages.hpp"
#include "domain/model/stock/parts.hpp"
#include "domain/model/tickets/contact.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace sluice::domain {

/// Command of an operator, to the guest's session: holds and confirms `parts` and `best` in one log entry, or changes nothing.
/// The guest needs no queue entry, and the sale need not be open. Answered with the reservation.
struct book_at_box_office {
  reservation_id reservation; // follows from the idempotency key: a repeat changes nothing, other content is refused
  hold_id hold;               // random, from the bridge
  std::vector<wanted_part> parts = {};
  std::optional<best_wish> best = std::nullopt;
  box_office_sale sale = {};
  buyer_contact contact = {};
  std::string order_id = {};                         // of the receipt or invoice
  std::optional<std::int64_t> amount = std::nullopt; // if given, must be the total
  bool takes_off_sale = false;                       // the override, as feature level 5 has it
  bool is_after_restore = false;                     // blocks may be stopped
  change_terms change = {};
  std::optional<replaced_items> replaces = std::nullopt;
  std::uint64_t request_digest =
      0; // of the command before the bridge added what the replaced booking has; 0: it added nothing

  static constexpr std::uint32_t wire_number = 215;

  static void fields(auto& m, auto& f) {
    f(1, m.reservation)(2, m.hold)(3, m.parts)(4, m.best).unless(box_office_sale{}, 5, m.sale);
    f.unless(buyer_contact{}, 6, m.contact)(7, m.order_id)(8, m.amount)(9, m.takes_off_sale)(10, m.is_after_restore);
    f.unless(change_terms{}, 240, m.change)(241, m.replaces).fixed(250, m.request_digest);
  }

  std::uint32_t level() const {
    if (!contact.language.empty() || !contact.phone.empty())
      return std::max(languages_level, console_level);
    if (request_digest != 0 || sale.paid_by == tender::moved)
      return pin_level;
    return std::max(replaces ? replaces->level() : box_office_level, change.level());
  }
};

/// Command of an operator: an invoice was paid, or that entry was wrong. Answered with the reservation.
struct record_payment {
  reservation_id reservation;
  std::optional<std::int64_t> amount = std::nullopt; // empty: what is due. What exceeds that is owed to the buyer
  std::string reason = {};
  std::string by = {};
  std::uint64_t request = 0; // tells a repeat from a colleague's command
  // The rest since feature level 8.
  std::optional<wall_time> day = std::nullopt;      // when the local day of the payment began; empty: it is paid now
  std::optional<tender> received_as = std::nullopt; // cash or terminal; empty: as the invoice says
  bool reverses = false;                            // the recorded payment, so that the invoice is unpaid again

  static constexpr std::uint32_t wire_number = 250;

  static void fields(auto& m, auto& f) {
    f(1, m.reservation)(2, m.amount)(3, m.reason)(4, m.by).fixed(5, m.request)(6, m.day)(7, m.received_as);
    f(8, m.reverses);
  }

  std::uint32_t level() const { return day || received_as || reverses ? accounting_level : payment_split_level; }
};

} // namespace sluice::domain
