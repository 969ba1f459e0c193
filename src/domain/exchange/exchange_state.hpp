// What sessions and the event keep about exchanges and cancelled areas.
#pragma once

#include "domain/exchange/exchange_messages.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace sluice::domain {

/// What an exchange was requested with, to recognise a repeat.
struct exchange_digest {
  std::string key; // empty: a waiting list made it
  std::uint64_t hash = 0;

  static void fields(auto& m, auto& f) { f(1, m.key).fixed(2, m.hash); }

  friend bool operator==(const exchange_digest&, const exchange_digest&) = default;
};

/// The exchanges of one hold, and of the booking that it became.
struct exchange_log {
  std::vector<exchange_digest> made;

  static void fields(auto& m, auto& f) { f(2, m.made); }

  friend bool operator==(const exchange_log&, const exchange_log&) = default;
};

/// Cancelled areas that a hold still has, because it is being paid for.
struct pending_cancellation {
  std::vector<cancelled_area> areas;

  static void fields(auto& m, auto& f) { f(2, m.areas); }

  friend bool operator==(const pending_cancellation&, const pending_cancellation&) = default;
};

/// How far the event has told its sessions of cancelled areas: first those in the queue table, then the owners of restored
/// reservations.
struct area_cancellation_walk {
  std::vector<cancelled_area> areas;
  ticket_number done = {};                            // the last row that was handled
  std::optional<reservation_id> after = std::nullopt; // the last restored reservation that was handled
  log_time due{};                                     // of the next step

  static void fields(auto& m, auto& f) { f(1, m.areas)(2, m.done)(3, m.after)(4, m.due); }

  friend bool operator==(const area_cancellation_walk&, const area_cancellation_walk&) = default;
};

} // namespace sluice::domain
