// One user at one event: the visit, the holds and the reservations. README.md describes the components.
#pragma once

#include "domain/model/effects.hpp"
#include "domain/session/box_office/box_office_handler.hpp"
#include "domain/session/exchange/exchange_handler.hpp"
#include "domain/session/payment/late_order_handler.hpp"
#include "domain/session/payment/pending_pins.hpp"
#include "domain/session/payment/restore_handler.hpp"
#include "domain/session/pending_holds.hpp"
#include "domain/session/selection_booker.hpp"
#include "domain/session/session_state.hpp"
#include "domain/session/waitlist/offer_handler.hpp"

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace sluice::domain {

/// The components of a session that wait for blocks, and are empty between log entries.
struct session_requests {
  pending_holds holds;
  pending_pins pins;
  restore_handler restores;
  // Each request of these five is also one of `holds`.
  exchange_handler exchanges;
  offer_handler offers;
  box_office_handler box_office;
  selection_booker selections;
  late_order_handler late_orders;

  bool empty() const { return holds.empty() && pins.empty() && !restores.is_running(); }
};

/// The session machine. Owned by one entity actor, hence unsynchronised. Deterministic.
class session {
public:
  using message = session_message;
  using query = session_query;

  session(event_number event, std::string user) : event_{event}, user_{std::move(user)} {}

  session(event_number event, std::string user, session_state state)
      : event_{event}, user_{std::move(user)}, state_{std::move(state)} {}

  void begin(const moment& at, effects& out);
  void apply(const moment& at, const session_message& m, effects& out);
  void finish(const moment& at, effects& out);

  reply ask(const entry_time& now, const session_query& q) const;
  std::optional<log_time> next_deadline(const entry_time& now) const;

  void publish_all(const entry_time&, effects&) {}

  const session_state& state() const { return state_; }

  /// True while a hold or pin waits for its blocks: never between entries.
  bool mid_entry() const { return !requests_.empty(); }

private:
  event_number event_;
  std::string user_;
  session_state state_;
  session_requests requests_;
  std::vector<entry_stock> stock_before_; // this superstep
};

} // namespace sluice::domain
