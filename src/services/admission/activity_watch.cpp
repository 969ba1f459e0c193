#include "services/admission/activity_watch.hpp"

#include <utility>

namespace sluice::admission {

void activity_watch::look(clock::time_point now, const std::shared_ptr<views::event_view>& event,
                          const std::vector<node_id>& others) {
  constexpr std::chrono::seconds interval{5};
  constexpr std::size_t sample_max = 20'000;
  auto plan = event->summary();
  if (!plan || plan->definition().gate == domain::gate_mode::off) {
    if (events_.erase(event->number()) > 0)
      event->set_activity_of_visits(std::nullopt);
    return;
  }
  auto& w = events_[event->number()];
  if (!w)
    w = std::make_shared<watched>();
  if (now - w->asked < interval)
    return;
  w->asked = now;
  auto [count, tickets] = event->with_board([](const views::serving_board& board) {
    return std::pair{board.inside(), board.latest_inside(sample_max)};
  });
  auto last = tickets.empty() ? ticket_number{} : tickets.back();
  std::erase_if(tickets, [last](auto t) { return last.value - t.value >= silence_poll::tickets_max; });
  auto take = [w, event, now, inside = count, latest = tickets,
               is_renewed = plan->definition().gate == domain::gate_mode::renewed](const silences& heard) {
    std::lock_guard lock{w->lock};
    if (now <= w->sampled)
      return; // a later poll was faster
    auto elapsed = std::chrono::round<std::chrono::seconds>(now - std::exchange(w->sampled, now));
    activity_meter::sample sample{static_cast<std::uint32_t>(elapsed.count()), inside, {}, is_renewed};
    for (auto t : latest)
      sample.latest.push_back({t, heard.seconds_of(t)});
    event->set_activity_of_visits(w->meter.take(sample));
  };
  if (tickets.empty())
    return take({});
  poll_.ask(event->number(), tickets.front(), last, others, std::move(take));
}

} // namespace sluice::admission
