#include "services/admission/visit_watch.hpp"

#include "services/admission/decisions.hpp"

#include <algorithm>

namespace sluice::admission {

void visit_watch::look(clock::time_point now, views::event_view& event) {
  constexpr std::size_t visits_per_command = 10'000;
  auto plan = event.summary();
  if (!plan || plan->definition().gate != domain::gate_mode::renewed) {
    told_.erase(event.number());
    return;
  }
  auto pause = visit_report_interval(plan->definition().admission.active_ttl_seconds);
  auto& told = told_[event.number()];
  if (now - told < pause)
    return;
  told = now;
  auto used = event.visits_used().take();
  for (std::size_t i = 0; i < used.size(); i += visits_per_command) {
    auto first = used.begin() + static_cast<std::ptrdiff_t>(i);
    auto count = static_cast<std::ptrdiff_t>(std::min(visits_per_command, used.size() - i));
    commands_.propose(event.number(), domain::renew_visits{{first, first + count}});
  }
}

} // namespace sluice::admission
