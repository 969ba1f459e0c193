// A read-only view of what a buyer has, for the questions that span several tables.
#pragma once

#include "domain/session/active_visit.hpp"
#include "domain/session/payment/pending_pins.hpp"
#include "domain/session/pending_holds.hpp"
#include "domain/session/reservation_table.hpp"
#include "domain/session/session_holds.hpp"
#include "domain/session/waitlist/offer_table.hpp"

#include <map>

namespace sluice::domain {

/// Declined cards after which a hold ends.
constexpr std::uint32_t declines_max = 5;

class purchase_limit;

struct buyer_view {
  const active_visit& visit;
  const session_holds& holds;
  const offer_table& offers;
  const reservation_table& reservations;
  const pending_holds& requested;
  const pending_pins& pins;
  const purchase_limit* limit = nullptr;

  const extra_areas& extras() const;
  /// What is confirmed.
  std::vector<priced_part> booked() const;

  /// Seats and places that are requested, held, being paid for or booked, without extras.
  std::uint64_t seats_taken() const;
  /// The part of them that may yet be refused.
  std::uint64_t seats_requested() const;
  std::map<hold_id, std::uint64_t> seats_by_hold() const;

  bool is_at_hold_limit() const { return holds.size() + requested.size() >= session_holds::size_max; }

  /// Whether the id belongs to a hold, or to a reservation that has not failed.
  bool is_in_use(const hold_id& id) const { return holds.contains(id) || reservations.of_hold(id) != nullptr; }

  /// Whether the hold ends with the visit, and can be paid for only within it.
  bool needs_visit(const hold_id& id) const { return !offers.contains(id) && !holds.detached().contains(id); }

  /// Whether the hold has a reservation whose payment is undecided.
  bool is_being_paid(const hold_id& id) const;

  hold_reply describe(const hold_id& id, const session_hold& h, const entry_time& now) const;
  /// The hold, or why there is none.
  reply describe(const hold_id& id, const entry_time& now) const;
  /// Why `holds` lacks this id.
  refusal unknown_hold(const hold_id& id) const;
};

bool counts_against_limit(const reservation& r);

/// The hold that `r` gives back if its payment fails; see `reservation_table::keeping`. A repeat of a command that changed the
/// hold is answered with it, because a refusal would be remembered as the key's outcome.
hold_reply describe_kept_hold(const reservation& r, const entry_time& now);

refusal not_admitted_refusal();
refusal payment_running_refusal();
refusal over_limit_refusal(std::uint32_t limit);

/// Frees the slot of a visitor who has booked and has nothing else open, unless the event lets people stay.
void end_visit_if_done(const session_context& ctx, const buyer_view& buyer);

} // namespace sluice::domain
