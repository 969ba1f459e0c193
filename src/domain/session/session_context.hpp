// What every component of a session gets with a message: whose session it is, the log's time, and where effects go.
#pragma once

#include "domain/model/effects.hpp"
#include "domain/model/feature_level.hpp"

#include <string>
#include <utility>

namespace sluice::domain {

/// Lives for one call of the session. It gives no access to any state.
struct session_context {
  event_number event;
  const std::string& user;
  const entry_time& now;
  log_index index;
  effects& out;

  /// Answers the command that led here.
  void respond(reply body) const { out.emplace_back(answer{std::move(body)}); }

  void refuse(errc why, std::string detail = {}) const { respond(refusal{why, std::move(detail), {}}); }

  /// Appends a record to the event's feed.
  void record(fact body) const { out.emplace_back(std::move(body)); }

  template <class Body>
  void tell_event(Body&& body) const {
    out.emplace_back(tell{entity_ref::of_event(event), std::forward<Body>(body)});
  }

  template <class Body>
  void tell_session(std::string of_user, Body&& body) const {
    out.emplace_back(tell{entity_ref::of_session(event, std::move(of_user)), std::forward<Body>(body)});
  }

  /// Tells the seat block or area of `part`.
  template <class Part, class Body>
  void tell_stock(const Part& part, Body&& body) const {
    out.emplace_back(tell{entity_ref::of_stock(event, part.block, part.area), std::forward<Body>(body)});
  }
};

} // namespace sluice::domain
