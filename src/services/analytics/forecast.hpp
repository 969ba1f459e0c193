// Projects the wait and the time of sell-out with a fluid model of the queue; docs/explanation/forecast.md has the method and its error.
// Reads no clock. It is not replicated and decides nothing in a sale, so it may use floating point.
#pragma once

#include "platform/rpc/analytics_requests.hpp"
#include "platform/views/estimates/limiting_factor.hpp"
#include "services/analytics/sale_profile.hpp"

#include <optional>
#include <span>

namespace sluice::analytics {

/// Visits that must have ended before a sale's own figures count.
inline constexpr std::int64_t visits_needed = 30;

enum class forecast_basis : std::uint8_t { none, earlier_sales, this_sale };

/// Of the three scenarios: how many sell out.
enum class sell_out_outlook : std::uint8_t { unknown, unlikely, possible, likely, reached };

/// Empty: not known, or never.
template <class T>
struct bounds {
  std::optional<T> low;
  std::optional<T> likely;
  std::optional<T> high;
};

struct sale_forecast {
  bool is_closed = false; // then only the settings are filled in
  forecast_basis basis = forecast_basis::none;
  // The settings that it assumes.
  std::uint32_t users_per_minute = 0;
  std::uint32_t max_active_users = 0;
  std::uint32_t stock = 0;
  bool is_rate_lowered = false; // by the payment account's limit or the adaptive rate
  wall_time start{};            // now, or the opening
  bounds<seconds> wait;         // of the last person in the queue, from `start`
  bool sells_out_first = false; // probably, before that person's turn
  sell_out_outlook outlook = sell_out_outlook::unknown;
  bounds<wall_time> sell_out; // no seat is available any more
  bounds<std::int64_t> queue; // at the opening; only before it
  // What was measured.
  std::int64_t visits = 0; // ended ones of this sale
  std::size_t earlier_sales = 0;
  double visit_seconds = 0;
  double seats_per_visit = 0;
};

/// Whether `forecast_of` would use the profiles of earlier sales.
bool needs_earlier_sales(const views::sale_state& sale, const timeline_reader& timeline);

sale_forecast forecast_of(const views::sale_state& sale, const timeline_reader& timeline,
                          std::span<const sale_profile> earlier, const rpc::forecast_request& asked, wall_time now);

} // namespace sluice::analytics
