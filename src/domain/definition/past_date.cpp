#include "domain/definition/past_date.hpp"

#include <utility>

namespace sluice::domain {

bool is_past_date(const event_definition& event, wall_time now) {
  return !event.series.id.empty() && event.starts_at + date_length <= now && event.sale_closes_at.value_or(now) <= now;
}

bool leave_past_date(event_definition& date, const event_definition& current, wall_time now) {
  if (!is_past_date(date, now) || !is_past_date(current, now))
    return false;
  auto kept = current;
  kept.series = date.series;
  kept.retention_seconds = date.retention_seconds;
  if (kept.identity == date.identity) {
    kept.identity_key = date.identity_key;
    kept.provider = date.provider;
  }
  return std::exchange(date, kept) != kept;
}

} // namespace sluice::domain
