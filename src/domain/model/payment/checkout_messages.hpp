// Commands to a session while the buyer pays elsewhere: on the provider's page, or in the shop's own checkout. Each is answered
// with the reservation, unless it says otherwise.
#pragma once

#include "domain/model/payment/payment_types.hpp"
#include "domain/model/tickets/contact.hpp"

namespace sluice::domain {

/// What the buyer brings back from a provider that authorises by the return itself, as Toss Payments does.
struct payment_approval {
  std::string payment; // must equal provider_ref::payment
  std::int64_t amount = 0;

  static void fields(auto& m, auto& f) { f(1, m.payment)(2, m.amount); }

  friend bool operator==(const payment_approval&, const payment_approval&) = default;
};

/// Command of a node: a return, a webhook or the provider's change feed suggests that the payment changed. Anybody can cause
/// one, so without a matching approval it only makes the session read the payment. Simultaneous reads are merged.
struct payment_hint {
  reservation_id reservation;
  std::string account; // a hint from another account than the reservation's is ignored
  std::optional<payment_approval> approval = std::nullopt;

  static constexpr std::uint32_t wire_number = 73;

  static void fields(auto& m, auto& f) { f(1, m.reservation)(2, m.account)(3, m.approval); }

  static std::uint32_t level() { return accounts_level; }
};

/// Command of the buyer, who will not pay on the provider's page. The reservation fails once that page is closed, and the hold
/// goes on if it has time left.
struct abandon_payment {
  reservation_id reservation;

  static constexpr std::uint32_t wire_number = 74;

  static void fields(auto& m, auto& f) { f(1, m.reservation); }

  static std::uint32_t level() { return accounts_level; }
};

/// Command of the shop's server: pins the hold for `window`, as a PAYING reservation. A repeat returns the same one.
struct begin_external_checkout {
  hold_id hold;
  reservation_id reservation; // random, from the bridge
  milliseconds window{};

  static constexpr std::uint32_t wire_number = 75;

  static void fields(auto& m, auto& f) { f(1, m.hold)(2, m.reservation)(3, m.window); }

  static std::uint32_t level() { return accounts_level; }
};

/// Command of the shop's server: confirms the hold, pinned or not, in one entry. Idempotent by hold and `order_id`.
struct book_external {
  hold_id hold;
  reservation_id reservation; // random, from the bridge; unused if the checkout has made one
  std::string order_id;
  std::int64_t amount = 0;   // must be the hold's
  std::string currency = {}; // if given, must be the hold's
  buyer_contact contact = {};
  std::vector<wanted_part> late_items = {}; // booked instead if the hold has ended and they are available
  bool is_keyed = false;                    // a refusal is remembered; with `late_items` it always is

  static constexpr std::uint32_t wire_number = 76;

  static void fields(auto& m, auto& f) {
    f(1, m.hold)(2, m.reservation)(3, m.order_id)(4, m.amount)(5, m.currency);
    f.unless(buyer_contact{}, 160, m.contact)(240, m.late_items)(260, m.is_keyed);
  }

  std::uint32_t level() const {
    if (is_keyed)
      return keyed_order_level;
    if (!contact.language.empty())
      return languages_level;
    return !late_items.empty() ? counter_level : contact.name.empty() ? accounts_level : billing_level;
  }
};

/// Command of the shop's server: the checkout ended without a payment. The hold goes on if it has time left.
struct release_external {
  hold_id hold;

  static constexpr std::uint32_t wire_number = 77;

  static void fields(auto& m, auto& f) { f(1, m.hold); }

  static std::uint32_t level() { return accounts_level; }
};

} // namespace sluice::domain
