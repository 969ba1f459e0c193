#include "domain/model/definition/past_date.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

namespace sluice::domain {

constexpr std::chrono::hours performance_length{4};

bool is_past_date(const event_definition& event, wall_time now) {
  constexpr std::chrono::hours day_ticket{18}; // it ends before the doors of the next day's date open
  auto end = event.sale_closes_at ? std::max(*event.sale_closes_at, event.starts_at + performance_length)
                                  : event.starts_at + day_ticket;
  return !event.series.id.empty() && end <= now;
}

bool leave_past_date(event_definition& date, const event_definition& current, wall_time now) {
  bool has_started = std::max(date.starts_at, current.starts_at) + performance_length <= now;
  if (!has_started || (!is_past_date(date, now) && !is_past_date(current, now)))
    return false;
  auto kept = current;
  kept.series = date.series;
  kept.retention_seconds = date.retention_seconds;
  if (kept.sale_closes_at.value_or(wall_time::max()) > now && kept.phases.empty() &&
      kept.sale_opens_at < date.sale_closes_at)
    kept.sale_closes_at = date.sale_closes_at;
  if (kept.identity == date.identity) {
    kept.identity_key = date.identity_key;
    kept.provider = date.provider;
  }
  return std::exchange(date, kept) != kept;
}

std::string dropped_date_text(const std::string& id) {
  return "lack " + id + ", which would stay on sale. If it is postponed, give its new date `id: " + id +
         "`, or its booked seats are sold again; if it is off, cancel it first";
}

} // namespace sluice::domain
