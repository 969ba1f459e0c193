// The part of `waiting_room` that keeps a missed turn: its slot goes to somebody else, and its owner is next on returning.
#include "domain/event/queue/waiting_room.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

void waiting_room::set_missed(visit& v, bool is_missed) {
  auto change = is_missed ? 1U : ~0U;
  v.is_missed = is_missed;
  missed_ += change;
  spare_missed_ += v.takes_spare ? change : 0;
}

void waiting_room::keep_turn(ticket_number t, log_time now) {
  auto& v = visits_.at(t);
  v.kept_until = std::max(v.kept_until.value_or(now), now + std::chrono::seconds{settings_.kept_away_seconds()});
  changed_visits_.insert(ticket_book::chunk_of(t));
}

std::vector<ticket_number> waiting_room::miss_turns(log_time now) {
  std::vector<ticket_number> missed;
  for (const auto& [deadline, t] : deadlines_) {
    if (deadline > now || count_.suspended.visits)
      break;
    if (const auto& v = visits_.at(t); !v.is_missed && v.kept_until > now)
      missed.push_back(t);
  }
  for (auto t : missed) {
    auto& v = visits_.at(t);
    seekers_ -= seekers_of(t, v);
    set_missed(v, true);
    turnover_.vacated.push_back(t);
    set_deadline(t, v, v.kept_until.value_or(now));
  }
  return missed;
}

bool waiting_room::return_to_turn(ticket_number t, log_time now) {
  if (!returning_.insert(t).second)
    return false;
  auto& v = visits_.at(t);
  v.back_since = now;
  set_deadline(t, v, now + full_time_of(v));
  return true;
}

std::optional<ticket_number> waiting_room::readmit(log_time now, std::optional<ticket_number> only) {
  if (returning_.empty() || room(now) == 0 || (only && only != *returning_.begin()))
    return std::nullopt;
  auto t = returning_.extract(returning_.begin()).value();
  auto& v = visits_.at(t);
  auto waited = now - std::exchange(v.back_since, std::nullopt).value_or(now);
  constexpr std::uint32_t readmissions_max = 3; // or a script could take one slot after another without entering
  v.kept_until = ++v.readmissions < readmissions_max ? v.kept_until.value_or(now) + waited : now;
  v.served = 0;
  set_missed(v, false);
  seekers_ += seekers_of(t, v);
  take_credit(now);
  turnover_.admitted.push_back(t);
  set_deadline(t, v, now + full_time_of(v));
  return t;
}

} // namespace sluice::domain
