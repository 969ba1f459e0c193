// The routed hold: session -> event -> blocks -> session, within one log entry. Only the event has the current definition,
// so it checks the rules, chooses seats and sets prices. Feature level 5.
#pragma once

#include "base/core/errc.hpp"
#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"
#include "domain/model/box_office/box_office_sale.hpp"
#include "domain/model/feature_level.hpp"
#include "domain/model/payment/payment_types.hpp"
#include "domain/model/rules/type_counts.hpp"
#include "domain/model/stock/parts.hpp"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace sluice::domain {

struct mismatches;
struct refusal;
struct rule_set;

enum class hold_purpose : std::uint8_t {
  hold = 0,
  exchange = 1, // the rules are checked without what the buyer gives up
  offer = 2,    // from a waiting list: nobody waits for an answer, and the buyer needs no visit
  booking = 3,  // at the box office, or a shop's late order: the blocks pin it at once, and it needs no visit
};

constexpr bool is_known(hold_purpose purpose) {
  return purpose <= hold_purpose::booking;
}

/// Seats for the event to choose.
struct best_wish {
  std::uint32_t quantity = 0;
  std::string category = {};                            // id; empty: any
  std::optional<std::int64_t> max_price = std::nullopt; // of each seat, at its ticket type
  std::uint32_t wheelchair = 0;                         // how many of `quantity`
  bool allow_split = false;
  std::vector<std::string> types = {}; // of each seat; empty: the default

  bool is_well_formed() const;

  static void fields(auto& m, auto& f) {
    f(1, m.quantity)(2, m.category)(3, m.max_price)(4, m.wheelchair)(5, m.allow_split)(6, m.types);
  }

  friend bool operator==(const best_wish&, const best_wish&) = default;
};

/// What the event checks of an exchange or a box office booking beside the rules.
struct exchange_terms {
  bool is_booking = false;   // the new items must not cost more
  bool is_by_buyer = false;  // after `cancelUntil` they must not cost less either
  bool has_no_visit = false; // which is enough only while nobody queues
  bool is_by_operator = false;
  bool ignores_limits = false;     // no rule per buyer applies; quotas do
  bool is_complimentary = false;   // every item is free
  reservation_id reservation = {}; // with `is_booking`
  bool is_frozen = false;          // set from `hold_routed`
  override_set allowed = {};
  bool is_trial = false;                         // for a preview: every check is made, and nothing is held or counted
  std::optional<hold_id> of_hold = std::nullopt; // that is exchanged
};

/// For a box office booking, and for its exchanges.
inline exchange_terms terms_for_operator(const box_office_sale& sale) {
  return {.is_by_operator = true,
          .ignores_limits = sale.ignores_limits,
          .is_complimentary = sale.paid_by == tender::complimentary};
}

/// See `book_at_box_office`.
struct booking_terms {
  reservation_id reservation;
  std::optional<std::int64_t> amount = std::nullopt;
  bool is_after_restore = false;
  bool is_late_order = false;                       // of a shop; see `book_external`
  std::string currency = {};                        // if given, must be the event's
  std::optional<std::int64_t> value = std::nullopt; // that moves from another booking; the items must not cost more
  bool is_saved_selection = false;                  // see `book_selection`
};

/// What a buyer wants to hold, all of it or nothing.
struct hold_spec {
  hold_id hold;
  hold_purpose purpose = hold_purpose::hold;
  std::vector<wanted_part> parts = {};
  std::optional<best_wish> best = std::nullopt;
  std::vector<priced_part> gives = {}; // that the buyer has, and gives up for it
  log_time deadline{};
  exchange_terms terms = {};
  std::optional<booking_terms> booking = std::nullopt; // with the purpose `booking`
  std::vector<priced_part> replaces = {}; // that the buyer returns once it is booked; they count against no limit
  needed_overrides needs = {};            // set from the replies
  std::optional<std::vector<std::string>> groups = std::nullopt; // the buyer's, as the rules were checked
  bool takes_over = false; // it can use the stock and quotas of `replaces`; since feature level 7

  /// The items whose stock and quotas it can use.
  const std::vector<priced_part>& reusable() const { return takes_over ? replaces : gives; }

  /// Seats and places wanted, without those of `extras`.
  std::uint64_t count(const extra_areas& extras = {}) const;
  /// How many more the buyer has afterwards; 0 if not more.
  std::uint64_t growth(const extra_areas& extras = {}) const;
};

/// What a user takes with a hold, for checking the limit.
struct user_total {
  std::uint64_t seats = 0;   // of this hold and everything else they have; in a party, of whoever ends up with most
  std::uint32_t granted = 0; // the limit of their visit; counts until the event told `sale_terms`
  std::uint32_t people = 1;  // who share `seats`, each with that limit; only in visits from feature level 4
};

/// Tell of a session to the event, which replies with `hold_routed`.
struct route_hold {
  std::string user;
  hold_spec wish;
  std::vector<priced_part> has = {};    // held, being paid for or booked, `wish.gives` included; a block may recur
  std::vector<wanted_part> asked = {};  // in this entry, of the blocks directly
  std::vector<hold_id> pending = {};    // in this entry, of the event
  std::vector<std::string> groups = {}; // the buyer's
  std::optional<user_total> total = {}; // for the event's own limit
  bool is_shared = false;               // some of `has` is charged to the members of a party
  /// Set while the request waits for the seat finder: how many holds the event had granted when it arrived.
  std::optional<std::size_t> waits_since = std::nullopt;
  std::vector<priced_part> relies_on = {}; // of `has`: booked, or in the hold that is exchanged
  extra_areas extras = {};                 // that `total` leaves out
};

/// Tell of the event. Unless it refused, it has asked the blocks, which reply to the session.
struct hold_routed {
  hold_id hold;
  std::vector<priced_part> parts = {}; // by block
  std::string currency = {};
  std::size_t asked = 0; // blocks; see `net_parts`
  std::shared_ptr<const refusal> refused = nullptr;
  bool is_frozen = false; // the booking that is exchanged
  bool is_trial = false;
  needed_overrides needs = {};
  std::optional<extra_areas> extras = std::nullopt; // nothing was decided: the session must count again with these
};

/// Tell of a session: the user has lost items or buyer groups, on which others may have relied. The event replies with
/// `loss_checked` if it has such rules. Feature level 8.
struct check_loss {
  std::string user;
  std::vector<priced_part> items = {};
  std::optional<hold_id> of_hold = std::nullopt; // empty: the items were booked
  refund_source source = refund_source::admin;   // who caused it
  std::string by = {};
  std::vector<std::string> groups = {};
};

struct loss_checked {
  check_loss loss;
  std::shared_ptr<const rule_set> rules;
  std::shared_ptr<const mismatches> frozen = nullptr; // null: no booking is frozen
};

/// Tell of the event: the user joined with these buyer groups.
struct groups_granted {
  std::vector<std::string> groups;
  std::vector<std::string> revoked = {}; // removed before `groups` are added
  bool ends_holds = false;               // that relied on a revoked group
};

/// Tell of a session: it has so many more or fewer tickets than the event has counted for it.
struct types_changed {
  type_counts by;
};

} // namespace sluice::domain
