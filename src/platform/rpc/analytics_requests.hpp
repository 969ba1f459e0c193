// What a client asks of a sale's timeline or forecast, and what one node asks another about an earlier sale.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"

#include <cstdint>
#include <optional>

namespace sluice::rpc {

struct timeline_request {
  event_number event;
  std::uint32_t hops = 0; // how often nodes have forwarded it
  std::optional<wall_time> from = std::nullopt;
  std::optional<wall_time> to = std::nullopt;      // exclusive
  std::optional<milliseconds> last = std::nullopt; // instead of `from`: this long before `to`
  milliseconds step{};                             // at least

  static void fields(auto& m, auto& f) { f(1, m.event)(2, m.hops)(3, m.from)(4, m.to)(5, m.last)(6, m.step); }

  friend bool operator==(const timeline_request&, const timeline_request&) = default;
};

/// A setting that is empty stays as it is.
struct forecast_request {
  event_number event;
  std::uint32_t hops = 0;
  std::optional<std::uint32_t> rate = std::nullopt; // users per minute
  std::optional<std::uint32_t> max_active = std::nullopt;
  std::optional<std::uint32_t> stock = std::nullopt; // seats on sale, including the held and sold ones

  static void fields(auto& m, auto& f) { f(1, m.event)(2, m.hops)(3, m.rate)(4, m.max_active)(5, m.stock); }

  friend bool operator==(const forecast_request&, const forecast_request&) = default;
};

struct profile_request {
  event_number event;
  std::uint32_t hops = 0;
  std::int64_t lead_seconds = 0; // until the forecast sale opens

  static void fields(auto& m, auto& f) { f(1, m.event)(2, m.hops)(3, m.lead_seconds); }

  friend bool operator==(const profile_request&, const profile_request&) = default;
};

} // namespace sluice::rpc
