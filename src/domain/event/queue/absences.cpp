#include "domain/event/queue/absences.hpp"

namespace sluice::domain {

absences::absences(std::map<ticket_number, absence> saved) : all_{std::move(saved)} {
  for (const auto& [ticket, a] : all_)
    index(ticket, a);
}

void absences::index(ticket_number t, const absence& a) {
  if (a.is_back)
    back_.insert(t);
  else if (a.ahead_in)
    ahead_.emplace(*a.ahead_in, t);
  else
    deadlines_.emplace(a.until, t);
}

bool absences::is_away(ticket_number t) const {
  auto found = all_.find(t);
  return found != all_.end() && !found->second.is_back;
}

void absences::leave(ticket_number t, const absence& away) {
  bool is_news = !is_away(t) || changed_.contains(t);
  end(t);
  all_.emplace(t, away);
  index(t, away);
  if (is_news)
    changed_.insert(t);
  else
    changed_.erase(t);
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
    ahead_.erase({found->second.ahead_in.value_or(0), t});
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

std::optional<ticket_number> absences::first_ahead(std::uint32_t lane) const {
  auto first = ahead_.lower_bound({lane, {}});
  return first != ahead_.end() && first->first == lane ? std::optional{first->second} : std::nullopt;
}

std::optional<ticket_number> absences::first_ahead() const {
  std::optional<ticket_number> first;
  for (auto in_lane = ahead_.begin(); in_lane != ahead_.end(); in_lane = ahead_.lower_bound({in_lane->first + 1, {}}))
    first = std::min(first.value_or(in_lane->second), in_lane->second);
  return first;
}

} // namespace sluice::domain
