// Follows the entries of each event, and answers the other checkers' questions about the model.
#include "sim/checkers/queue/check_line.hpp"

#include <algorithm>
#include <utility>

namespace sluice::simulation {

using domain::ticket_state;

std::string to_string(const entry_stamp& at) {
  return "level " + std::to_string(at.level) + " partition " + std::to_string(at.partition.value) + " index " +
         std::to_string(at.index) + " log time " + std::to_string(to_ms(at.log));
}

void line_checker::fail(const entry_stamp& at, event_number event, const std::string& what, std::string_view checker) {
  run_.fail(checker, "event " + std::to_string(event.value) + ", " + to_string(at) + ": " + what);
}

line_checker::line* line_checker::known(const entry_stamp& at, event_number event, const char* what) {
  auto found = lines_.find(event);
  if (found == lines_.end() || !found->second.definition) {
    fail(at, event, std::string{what} + " at an event nobody defined");
    return nullptr;
  }
  auto& l = found->second;
  if (l.removed && l.removed_at != at.index) {
    fail(at, event, std::string{what} + " at an event that was removed");
    return nullptr;
  }
  if (std::exchange(l.timed_at, at.index) != at.index)
    time_raffle(at, l);
  return &l;
}

void line_checker::addressed(const entry_stamp& at, event_number event) {
  if (auto& l = lines_[event]; at.index > l.begun_at)
    l.addressed.emplace(at.index, at);
}

void line_checker::begin_entry(const entry_stamp& at, event_number event) {
  auto& l = lines_[event];
  catch_up(event, l, at.index);
  if (at.index <= l.begun_at)
    return;
  l.begun_at = at.index;
  if (!l.definition || !l.addressed.contains(at.index))
    return;
  l.timed_at = at.index;
  time_raffle(at, l);
  follow_suspensions(at, event, l);
}

void line_checker::end_entry(const entry_stamp& at, event_number event) {
  auto found = lines_.find(event);
  if (found == lines_.end() || !found->second.definition)
    return;
  auto& l = found->second;
  time_raffle(at, l); // the entry may have opened the sale
  check_raffle_record(at, event, l);
  if (std::exchange(l.owes_rescheduled, false))
    fail(at, event, "the start or the opening moved without a 'rescheduled' record");
  check_sold_out(at, event, l);
  check_progress(at, event, l);
  follow_schedule(at, event, l);
  l.flags_before = l.flags;
  l.was_cancelled = l.cancelled_at.has_value();
  l.phases_before = domain::phases_of(*l.definition);
  l.phase_id_before = l.phase_id;
  if (l.is_clearing && !l.unfinished_draw)
    fail(at, event, "queue entries outlast their phase", "phases");
  l.available = available(event);
}

const line_checker::ticket* line_checker::find(event_number event, ticket_number t) const {
  auto found = lines_.find(event);
  if (found == lines_.end() || t.value < 1 || t.value > found->second.tickets.size())
    return nullptr;
  return &found->second.tickets[t.value - 1];
}

std::vector<std::string> line_checker::ticket::people() const {
  std::vector<std::string> all{user};
  all.insert(all.end(), party.begin(), party.end());
  return all;
}

std::optional<ticket_number> line_checker::last_visit_of(event_number event, const std::string& user) const {
  const auto& visits = lines_.at(event).last_visit;
  auto found = visits.find(user);
  return found == visits.end() ? std::nullopt : std::make_optional(found->second);
}

std::vector<ticket_number> line_checker::inside(event_number event) const {
  std::vector<ticket_number> all;
  const auto& tickets = lines_.at(event).tickets;
  for (std::uint32_t i = 0; i < tickets.size(); ++i)
    if ((tickets[i].state == ticket_state::admitted && !tickets[i].is_missed) ||
        tickets[i].state == ticket_state::active)
      all.push_back({i + 1});
  return all;
}

bool line_checker::had_place(event_number event, const std::string& user, log_index index) const {
  const auto& l = lines_.at(event);
  auto is_live_in = [&](const std::map<std::string, ticket_number>& tickets) {
    auto found = tickets.find(user);
    return found != tickets.end() && !domain::is_terminal(find(event, found->second)->state);
  };
  auto ended = l.party_ended.find(user);
  return is_live_in(l.latest) || is_live_in(l.shares) || visit_changed(event, user, index) ||
         (ended != l.party_ended.end() && ended->second == index);
}

bool line_checker::led_party(event_number event, const std::string& user) const {
  return lines_.at(event).party_leaders.contains(user);
}

void line_checker::catch_up(event_number event, line& l, log_index index) {
  while (!l.addressed.empty() && l.addressed.begin()->first < index) {
    if (const auto& earlier = l.addressed.begin()->second; l.definition) {
      l.seen = earlier.wall;
      l.seen_level = earlier.level;
      time_raffle(earlier, l);
      follow_schedule(earlier, event, l);
    }
    l.addressed.erase(l.addressed.begin());
  }
}

std::optional<ticket_number> line_checker::ticket_of(event_number event, const std::string& user) const {
  auto found = lines_.find(event);
  if (found == lines_.end())
    return std::nullopt;
  auto latest = found->second.latest.find(user);
  return latest == found->second.latest.end() ? std::nullopt : std::make_optional(latest->second);
}

bool line_checker::visit_changed(event_number event, const std::string& user, log_index index) const {
  auto found = lines_.find(event);
  if (found == lines_.end())
    return false;
  auto changed = found->second.visit_changed.find(user);
  return changed != found->second.visit_changed.end() && changed->second == index;
}

std::uint32_t line_checker::people_with(event_number event, const std::string& user) const {
  auto ticket = ticket_of(event, user);
  const auto* known = ticket ? find(event, *ticket) : nullptr;
  return known == nullptr ? 1 : static_cast<std::uint32_t>(known->party.size()) + 1;
}

std::uint32_t line_checker::limit_of(event_number event, const std::string& user) const {
  auto found = lines_.find(event);
  if (found == lines_.end())
    return 0;
  auto limit = found->second.limits.find(user);
  return limit == found->second.limits.end() ? 0 : limit->second;
}

bool line_checker::removed(event_number event) const {
  auto found = lines_.find(event);
  return found != lines_.end() && found->second.removed;
}

std::optional<log_index> line_checker::cancelled_at(event_number event) const {
  auto found = lines_.find(event);
  return found == lines_.end() ? std::nullopt : found->second.cancelled_at;
}

log_index line_checker::defined_at(event_number event) const {
  auto found = lines_.find(event);
  return found == lines_.end() ? 0 : found->second.defined_at;
}

const domain::event_definition* line_checker::definition(event_number event) const {
  auto found = lines_.find(event);
  return found == lines_.end() || !found->second.definition ? nullptr : &*found->second.definition;
}

bool line_checker::was_forced(event_number event) const {
  auto found = lines_.find(event);
  return found != lines_.end() && found->second.is_forced;
}

std::vector<const domain::event_definition*> line_checker::in_force(event_number event, log_index index) const {
  std::vector<const domain::event_definition*> all;
  auto found = lines_.find(event);
  if (found == lines_.end() || !found->second.definition)
    return all;
  const auto& l = found->second;
  all.push_back(&*l.definition);
  if (l.defined_at == index)
    for (const auto& d : l.replaced)
      all.push_back(&d);
  return all;
}

std::uint64_t line_checker::completed(event_number event) const {
  auto found = lines_.find(event);
  return found == lines_.end() ? 0 : found->second.completed_total;
}

} // namespace sluice::simulation
