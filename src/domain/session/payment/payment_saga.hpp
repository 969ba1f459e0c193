// The saga from pinned seats to a booking: authorise, confirm the seats, capture, and book. Until the capture every step
// can be undone, in reverse order; from then on it is retried until it succeeds.
#pragma once

#include "domain/session/buyer_view.hpp"

#include <string>

namespace sluice::domain {

class payment_saga {
public:
  payment_saga(const session_context& ctx, const buyer_view& buyer, active_visit& current, session_holds& holds)
      : ctx_{ctx}, buyer_{buyer}, visit_{current}, holds_{holds} {}

  /// How long the provider may take for a step.
  milliseconds payment_window() const;

  void authorise(reservation_handle r) const;
  void on_authorised(reservation_handle r, const charge_settled& c) const;
  void on_captured(reservation_handle r, const charge_settled& c) const;
  /// Stops waiting for the authorisation, fails the reservation, and voids the payment in the background.
  void abort(reservation_handle r, std::string reason) const;

  /// Books a reservation whose seats are confirmed.
  void confirm(reservation_handle r) const;
  /// Fails a reservation whose seats are pinned. They become a hold again if they can, and are freed otherwise.
  void fail(reservation_handle r, std::string reason) const;
  /// Whether `fail` would restore the hold.
  bool can_restore_hold(const reservation& r) const;
  /// Keeps `fail` from restoring the hold; its owner hears that it has lapsed.
  void forfeit_hold(reservation& r) const;

private:
  /// False: the hold has no time left, or its owner cannot have it.
  bool restore_hold(reservation& r) const;

  const session_context& ctx_;
  const buyer_view& buyer_;
  active_visit& visit_;
  session_holds& holds_;
};

/// Counts a declined card against the reservation's hold.
void count_decline(reservation& r);

/// Whether the provider's report contradicts the payment. If so, it records how.
bool reject_mismatch(reservation_handle r, const charge_settled& c);

} // namespace sluice::domain
