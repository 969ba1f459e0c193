#include "services/admission/outflow_watch.hpp"

#include "platform/views/json/views.hpp"

namespace sluice::admission {

void outflow_watch::look(clock::time_point now, const views::event_view& event) {
  constexpr std::chrono::seconds at_most_every{10};
  auto plan = event.summary();
  if (!plan || !plan->definition().admission.adaptive)
    return;
  auto& last = steered_.try_emplace(event.number(), now).first->second;
  if (now - last < at_most_every)
    return;
  const auto& admission = plan->definition().admission;
  sale_reading r;
  r.most = admission.users_per_minute;
  r.least = admission.slowest();
  r.active_most = admission.max_active_users;
  r.hold_lasts = std::chrono::seconds{plan->definition().hold_ttl_seconds};
  auto stock = views::stock_of(event, *plan);
  r.hold_to_payment = checkouts_[event.number()].note(now, stock.held, stock.confirmed);
  event.with_board([&](const views::serving_board& board) {
    const auto& f = board.figures();
    r.rate = f.admission.users_per_minute;
    r.is_capped = f.admission_cap > 0 && r.rate >= f.admission_cap;
    r.waiting = f.waiting - std::min(f.waiting, board.slowed());
    r.active = f.active;
    r.payments_open = f.charges_open;
  });
  parts_.read_node(event.number(), r);
  if (auto advice = advise(r)) {
    last = now;
    parts_.commands->propose(event.number(), domain::steer{advice->users_per_minute, advice->why});
  }
}

} // namespace sluice::admission
