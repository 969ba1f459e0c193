#include "api/gate/gate_thread.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>

#include <set>
#include <string_view>

namespace sluice::gate {

asio::awaitable<void> gate_thread::check_event(std::shared_ptr<const line_rule> rule) {
  co_await door.look_at(*rule);
}

void gate_thread::check_events() {
  auto current = shared.rules();
  std::set<std::string_view> events;
  for (const auto& rule : current->rules)
    if (!rule.event.empty() && events.insert(rule.event).second)
      asio::co_spawn(context_, check_event(std::shared_ptr<const line_rule>{current, &rule}), asio::detached);
}

void gate_thread::recheck_events() {
  auto now = std::chrono::steady_clock::now();
  if (now < next_recheck_)
    return;
  next_recheck_ = now + std::chrono::seconds{1};
  check_events();
}

} // namespace sluice::gate
