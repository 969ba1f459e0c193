#include "services/admission/visit_watch.hpp"

#include <algorithm>

namespace sluice::admission {

template <class Command>
void visit_watch::report(event_number event, const std::vector<ticket_number>& tickets) {
  constexpr std::size_t visits_per_command = 10'000;
  for (std::size_t i = 0; i < tickets.size(); i += visits_per_command) {
    auto first = tickets.begin() + static_cast<std::ptrdiff_t>(i);
    auto count = static_cast<std::ptrdiff_t>(std::min(visits_per_command, tickets.size() - i));
    commands_.propose(event, Command{{first, first + count}});
  }
}

void visit_watch::look(clock::time_point now, views::event_view& event) {
  report<domain::end_visits>(event.number(), event.visits_ended().take());
  auto plan = event.summary();
  if (!plan || plan->definition().gate != domain::gate_mode::renewed) {
    told_.erase(event.number());
    return;
  }
  auto pause = views::visit_report_interval(plan->definition().admission.active_ttl_seconds);
  auto& told = told_[event.number()];
  if (now - told < pause)
    return;
  told = now;
  report<domain::renew_visits>(event.number(), event.visits_used().take());
}

} // namespace sluice::admission
