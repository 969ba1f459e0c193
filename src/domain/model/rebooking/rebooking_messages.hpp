// The messages of a rebooking. Those between sessions go to the other event, which knows the booking's present owner: as notes, or
// as tells if both bookings are of one event. They name no user, since an erasure can rename them meanwhile.
#pragma once

#include "domain/model/billing/tax.hpp"
#include "domain/model/box_office/box_office_sale.hpp"
#include "domain/model/feature_level.hpp"
#include "domain/model/rebooking/rebooking_types.hpp"
#include <memory>

namespace sluice::domain {

struct rule_set;

/// Command of a bridge, to the old event, before a purchase in another session. Without `old.pin` it changes nothing. Answered
/// with the `change_preview` of the return.
struct pin_items {
  replaced_items old;
  std::string user;        // who must own the booking
  std::string series = {}; // of a buyer's new date

  static constexpr std::uint32_t wire_number = 251;

  static void fields(auto& m, auto& f) { f(1, m.old)(2, m.user)(3, m.series); }

  static std::uint32_t level() { return pin_level; }
};

/// To the new event: does the purchase still run? If not, the reply is `release_pin`.
struct check_pin {
  reservation_id reservation; // the old one
  event_number event;         // likewise
  pin_ref pin;

  static constexpr std::uint32_t wire_number = 252;

  static void fields(auto& m, auto& f) { f(1, m.reservation)(2, m.event)(3, m.pin); }
};

/// To the old event: the purchase has ended without a booking.
struct release_pin {
  reservation_id reservation;
  std::uint64_t pin = 0;

  static constexpr std::uint32_t wire_number = 253;

  static void fields(auto& m, auto& f) { f(1, m.reservation).fixed(2, m.pin); }
};

/// To the old event. A repeat refunds nothing more.
struct replace_items {
  reservation_id booking; // the new one
  event_number event;     // likewise
  replaced_items old;

  static constexpr std::uint32_t wire_number = 242;

  static void fields(auto& m, auto& f) { f(1, m.booking)(2, m.event)(3, m.old); }
};

/// To the new event.
struct replacement_settled {
  reservation_id booking;
  std::string failure = {}; // empty: the old items are returned
  // Of pinned items:
  std::optional<std::int64_t> refunded = std::nullopt;
  std::optional<tender> original = std::nullopt; // see `box_office_sale`
  bool are_items_gone = false;                   // with `failure`: a cancellation has taken them; since feature level 8

  static constexpr std::uint32_t wire_number = 243;

  static void fields(auto& m, auto& f) {
    f(1, m.booking)(2, m.failure)(3, m.refunded)(4, m.original)(5, m.are_items_gone);
  }
};

/// What staff say of a refund at the provider that may be the one that they ask for.
enum class provider_refund_is : std::uint8_t {
  undecided = 0,
  this_one = 1,
  another = 2,
  automatic = 3, // a cancellation asks, so the refund waits on the old booking; since feature level 8
};

constexpr bool is_known(provider_refund_is decision) {
  return decision <= provider_refund_is::automatic;
}

/// To the old event: refund value that has moved from this reservation. A repeat refunds nothing more.
struct forward_refund {
  reservation_id reservation;
  reservation_id booking; // that it has moved to
  event_number event;     // of that booking
  std::string refund;     // the id of its refund
  std::int64_t amount = 0;
  std::string by = {};
  std::vector<amount_share> shares = {}; // of what that booking has returned
  std::uint64_t attempt = 0;             // the reply repeats it
  provider_refund_is decision = provider_refund_is::undecided;

  static constexpr std::uint32_t wire_number = 254;

  static void fields(auto& m, auto& f) {
    f(1, m.reservation)(2, m.booking)(3, m.event)(4, m.refund)(5, m.amount)(6, m.by)(7, m.shares)(8, m.attempt);
    f(9, m.decision);
  }
};

/// To the new event.
struct refund_forwarded {
  reservation_id booking;
  std::string refund;
  std::string failure = {}; // empty: the old booking has a refund of this amount
  std::uint64_t attempt = 0;

  static constexpr std::uint32_t wire_number = 255;

  static void fields(auto& m, auto& f) { f(1, m.booking)(2, m.refund)(3, m.failure)(4, m.attempt); }
};

/// Tell of the new booking's session. Only its event knows whether the booking is about to be cancelled.
struct begin_replacement {
  replace_items request;
  std::vector<block_number> blocks; // of the new booking
};

/// Tell of an event, to the session that has the booking which the message is for.
template <class Message>
struct relayed {
  Message message;
  bool is_frozen = false;
  std::shared_ptr<const rule_set> requirements = nullptr; // of `pin_items`; null: no item requires another
};

/// Command of an operator who has seen to a failed rebooking. It moves no seat and no money. Answered with the reservation.
struct resolve_rebooking {
  reservation_id reservation;
  std::string reason = {};
  std::string by = {};

  static constexpr std::uint32_t wire_number = 244;

  static void fields(auto& m, auto& f) { f(1, m.reservation)(2, m.reason)(3, m.by); }

  static std::uint32_t level() { return rebooking_level; }
};

} // namespace sluice::domain
