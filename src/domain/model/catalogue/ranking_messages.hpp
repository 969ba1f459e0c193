// What the ranking (placement group 0) can be told.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"
#include "domain/model/pulse.hpp"

#include <cstdint>
#include <string>
#include <variant>

namespace sluice::domain {

/// Note of an event. Total figures, not changes: a repeated or late one does no harm.
struct sold_count {
  event_number event;
  std::uint64_t sequence = 0;
  std::string date; // YYYY-MM-DD in the event's time zone
  std::uint64_t sold = 0;
  wall_time last_sale{};

  static constexpr std::uint32_t wire_number = 45;

  static void fields(auto& m, auto& f) { f(1, m.event)(2, m.sequence)(3, m.date)(4, m.sold)(5, m.last_sale); }
};

using ranking_message = std::variant<pulse, sold_count>;

} // namespace sluice::domain
