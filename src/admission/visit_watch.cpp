#include "admission/visit_watch.hpp"

#include <algorithm>

namespace sluice::node {

void visit_watch::look(http::event_view& event) {
  constexpr std::size_t tickets_a_command = 10'000;
  constexpr std::uint32_t times_a_visit = 5; // so that a visit ends soon after the site was unused for so long
  auto plan = event.plan();
  if (!plan || plan->definition().gate != domain::gate_mode::renewed) {
    told_.erase(event.number());
    return;
  }
  auto now = clock::now();
  std::chrono::seconds pause{std::max(plan->definition().admission.active_ttl_seconds / times_a_visit, 1u)};
  auto& told = told_[event.number()];
  if (now - told < pause)
    return;
  told = now;
  auto used = event.visits_used().take();
  for (std::size_t i = 0; i < used.size(); i += tickets_a_command) {
    auto first = used.begin() + static_cast<std::ptrdiff_t>(i);
    auto count = static_cast<std::ptrdiff_t>(std::min(tickets_a_command, used.size() - i));
    commands_.propose(event.number(), domain::renew_visits{{first, first + count}});
  }
}

} // namespace sluice::node
