// What sessions keep about exchanges and cancelled areas.
#pragma once

#include "domain/model/exchange/exchange_messages.hpp"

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

} // namespace sluice::domain
