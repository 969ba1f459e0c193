#include "domain/queue/absences.hpp"

namespace sluice::domain {

absences::absences(std::map<ticket_number, absence> saved) : all_{std::move(saved)} {
  for (const auto& [ticket, a] : all_)
    if (a.is_back)
      back_.insert(ticket);
    else
      deadlines_.emplace(a.until, ticket);
}

bool absences::is_away(ticket_number t) const {
  auto found = all_.find(t);
  return found != all_.end() && !found->second.is_back;
}

void absences::leave(ticket_number t, log_time until) {
  end(t);
  all_.emplace(t, absence{until, false});
  deadlines_.emplace(until, t);
  changed_.insert(t);
}

void absences::come_back(ticket_number t, bool passed) {
  end(t);
  if (!passed)
    return;
  all_.emplace(t, absence{{}, true});
  back_.insert(t);
}

void absences::end(ticket_number t) {
  auto found = all_.find(t);
  if (found == all_.end())
    return;
  if (found->second.is_back) {
    back_.erase(t);
  } else {
    deadlines_.erase({found->second.until, t});
    changed_.insert(t);
  }
  all_.erase(found);
}

absences::news absences::take_news() {
  news told;
  for (auto t : std::exchange(changed_, {}))
    (is_away(t) ? told.away : told.not_away).push_back(t);
  return told;
}

std::optional<std::pair<log_time, ticket_number>> absences::next_lapse() const {
  if (deadlines_.empty())
    return std::nullopt;
  return *deadlines_.begin();
}

} // namespace sluice::domain
