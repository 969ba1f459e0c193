// Commands about a payment after it was made: refunds, disputes, and bookings rebuilt after a restore. Those to a session are
// answered with the reservation.
#pragma once

#include "domain/model/changes/change_terms.hpp"
#include "domain/model/payment/payment_types.hpp"

#include <algorithm>

namespace sluice::domain {

/// What staff say that unassigned money was for: a refund, the tickets that the command names, or else goodwill.
struct refund_assignment {
  std::uint32_t debt = 0; // the refund's number

  static void fields(auto& m, auto& f) { f(1, m.debt); }
};

/// Command of an operator or, with external checkout, of the shop. A buyer can send it with `parts` alone, until `cancelUntil`.
///   neither `parts` nor `amount`  returns all seats
///   `parts`                       returns these seats and refunds their price, at most what is left; the last seats cancel it
///   `amount`                      refunds it; the seats stay
///   both                          returns the seats and refunds this amount, which may be 0
///   `all_seats` and `amount`      cancels the reservation and refunds this amount
/// Items that require the returned ones are returned too, unless an operator overrides `limits`.
/// With `assigns`, `amount` is the most that is assigned, and only the rest of the debt or the tickets' price is still due.
struct refund_reservation {
  reservation_id reservation;
  std::string key; // a repeat with the same key and content changes nothing; with other content it is refused
  std::vector<wanted_part> parts = {};
  std::optional<std::int64_t> amount = std::nullopt;
  bool all_seats = false;
  refund_source source = refund_source::admin; // or `shop`, or `buyer`
  std::string reason = {};
  std::string by = {};
  change_terms change = {};
  std::optional<refund_assignment> assigns = std::nullopt;

  static constexpr std::uint32_t wire_number = 78;

  static void fields(auto& m, auto& f) {
    f(1, m.reservation)(2, m.key)(3, m.parts)(4, m.amount)(5, m.all_seats)(6, m.source)(7, m.reason)(8, m.by);
    f.unless(change_terms{}, 240, m.change)(260, m.assigns);
  }

  std::uint32_t level() const {
    return assigns || change.overrides ? unassigned_level : std::max(accounts_level, change.level());
  }
};

/// Command of an operator about a failed or uncertain refund: marks it resolved and, with `retry`, sends its amount again as
/// a new refund. For a refund that is OWED, it records the payout; with `retry`, it refunds moved value from its
/// original payment. For one that waits for unassigned money, it assigns that money to it. A repeat changes nothing.
struct resolve_refund {
  reservation_id reservation;
  std::uint32_t number = 0;
  bool retry = false;
  std::string reason = {};
  std::string by = {};
  std::uint64_t request = 0; // of a payout: another request for the same refund is refused
  bool pays_anyway = false;  // with `retry`: what was refunded at the provider was goodwill

  static constexpr std::uint32_t wire_number = 79;

  static void fields(auto& m, auto& f) {
    f(1, m.reservation)(2, m.number)(3, m.retry)(4, m.reason)(5, m.by).fixed(6, m.request)(7, m.pays_anyway);
  }

  std::uint32_t level() const {
    return pays_anyway ? payment_split_level : request != 0 ? counter_level : accounts_level;
  }
};

/// Command of a node: the reconciler read the payment. The session records refunds that it did not make, refunds that
/// completed or failed later, and disputes. It returns no seat and moves no money. A repeat changes nothing.
struct note_provider_change {
  reservation_id reservation;
  payment_report report;
  /// How many refunds the reservation had before the provider was read. If it has more by now, or one is being sent,
  /// `report.refunded` may be outdated and is ignored.
  std::uint32_t refunds_known = 0;
  /// The reservation's dispute before the provider was read. `report.dispute` replaces it, unless it has changed since.
  /// Empty: a dispute only moves forward, from open to won to lost.
  std::optional<dispute_state> dispute_known = std::nullopt;
  /// The reservation's `revision` before the provider was read. If it has changed, the total and the dispute are ignored.
  std::optional<std::uint32_t> revision_known = std::nullopt;
  /// An operator has accepted the difference. Unassigned money is then goodwill, unless it may have paid another refund.
  std::string accepted_by = {};

  static constexpr std::uint32_t wire_number = 80;

  static void fields(auto& m, auto& f) {
    f(1, m.reservation)(2, m.report)(3, m.refunds_known)(4, m.dispute_known)(5, m.revision_known)(6, m.accepted_by);
  }

  std::uint32_t level() const {
    if (revision_known || !accepted_by.empty())
      return unassigned_level;
    return dispute_known || report.dispute == dispute_state::inquiry ? appeals_level : accounts_level;
  }
};

/// The user whose session keeps a payment that was found after a restore, until an operator assigns it. No buyer can have
/// such an id: it is printable, but longer than `is_valid_user` allows.
std::string restored_owner(const reservation_id& id);
bool is_restored_owner(std::string_view user);

/// Command of a node, to the session of `restored_owner`, about a payment that the restored cluster does not know. With
/// `parts` it becomes a CONFIRMED reservation, if their blocks are stopped and have them free; all or nothing. Without, it
/// becomes a FAILED one, and whatever the provider has of it is undone. Idempotent.
struct restore_payment {
  reservation_id reservation;
  hold_id hold = {}; // all zero: not known
  std::vector<wanted_part> parts = {};
  std::int64_t amount = 0;
  std::string currency = {};
  payment_method method = payment_method::card;
  payment_account account = {};
  provider_ref ref = {};
  std::string order_id = {};
  std::string by = {};
  bool has_all_items = false;         // `amount` is what `parts` cost then
  std::vector<priced_part> paid = {}; // what each item cost, if that is known; only items, types and prices are read

  static constexpr std::uint32_t wire_number = 81;

  static void fields(auto& m, auto& f) {
    f(1, m.reservation)(2, m.hold)(3, m.parts)(4, m.amount)(5, m.currency)(6, m.method);
    f.unless(payment_account{}, 7, m.account)
        .unless(provider_ref{}, 8, m.ref)(9, m.order_id)(10, m.by)(11, m.has_all_items)(12, m.paid);
  }

  std::uint32_t level() const { return has_all_items || !paid.empty() ? correction_level : accounts_level; }
};

/// Command of an operator: a restored reservation moves to its buyer's session, where it counts toward their limit.
struct assign_reservation {
  reservation_id reservation;
  std::string user;
  std::string by = {};
  std::string reason = {};

  static constexpr std::uint32_t wire_number = 82;

  static void fields(auto& m, auto& f) { f(1, m.reservation)(2, m.user)(3, m.by)(4, m.reason); }

  static std::uint32_t level() { return accounts_level; }
};

/// Command of an operator, to the event: closes it for good and refunds every booking. The event works through its buyers'
/// sessions on its own pulses, a bounded number of refunds at a time, so a crash or a new leader changes nothing. Answered
/// with `done`.
struct cancel_event {
  std::string reason;
  std::string by = {};
  std::string request_id = {};
  std::optional<std::uint64_t> expected = std::nullopt; // a `sales_fingerprint`

  static constexpr std::uint32_t wire_number = 71;

  static void fields(auto& m, auto& f) { f(1, m.reason)(2, m.by)(3, m.request_id)(4, m.expected); }

  std::uint32_t level() const { return expected ? counter_level : accounts_level; }
};

struct cancellation_progress {
  std::string reason;
  wall_time began{};
  std::uint64_t seats = 0; // sold when it began; the board's `sold` is what remains
  std::int64_t amount = 0; // likewise, of `revenue`
  bool visited_all =
      false; // every session was told; the board's `charges_open` says whether refunds are still under way

  static void fields(auto& m, auto& f) { f(1, m.reason)(2, m.began)(3, m.seats)(4, m.amount)(5, m.visited_all); }

  friend bool operator==(const cancellation_progress&, const cancellation_progress&) = default;
};

} // namespace sluice::domain
