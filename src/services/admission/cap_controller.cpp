#include "services/admission/cap_controller.hpp"

#include "domain/model/payment/restores.hpp"

#include <algorithm>

namespace sluice::admission {

namespace {

/// Empty: the sale is over.
std::optional<paying_event> paying_event_of(const views::event_view& event,
                                            const domain::event_definition& definition) {
  return event.with_board([&](const views::serving_board& board) -> std::optional<paying_event> {
    using enum domain::event_phase;
    const auto& f = board.figures();
    if (f.phase == closed)
      return std::nullopt;
    return paying_event{.users_per_minute = definition.admission.users_per_minute,
                        .cap = f.admission_cap,
                        .is_selling = f.phase == open || f.phase == queueing || f.phase == draining,
                        .waiting = f.waiting - std::min(f.waiting, board.slowed()),
                        .active = f.active,
                        .admitted_total = f.admitted_total,
                        .checkouts_total = f.checkouts_total};
  });
}

} // namespace

void cap_controller::step(clock::time_point now, const std::vector<std::shared_ptr<views::event_view>>& events) {
  struct reading {
    event_number number;
    paying_event event;
    account_capacity account;
    std::uint32_t demand = 0;
  };

  std::vector<reading> readings;
  std::map<event_number, event_memory> kept;
  payment_budget::purchase_demands demands;
  for (const auto& view : events) {
    auto plan = view->summary();
    auto event = plan ? paying_event_of(*view, plan->definition()) : std::nullopt;
    if (!event)
      continue;
    auto account = capacity_for(plan->definition());
    if (event->cap == 0 && account.purchases_per_minute == 0 && !account.is_key_refused)
      continue;
    sample(now, kept[view->number()] = memory_[view->number()], *event);
    auto demand = purchase_demand(*event, account);
    if (demand > 0)
      demands[account.name] += demand;
    readings.push_back({view->number(), *event, std::move(account), demand});
  }
  memory_ = std::move(kept);
  budget_.set_purchase_demand(demands);
  for (const auto& r : readings) {
    auto others = demands[r.account.name] - r.demand + budget_.purchase_demand_elsewhere(r.account.name);
    auto& changed_at = memory_[r.number].changed_at;
    if (auto advice = advise_cap(r.event, r.account, others, std::chrono::floor<milliseconds>(now - changed_at))) {
      changed_at = now;
      commands_.propose(r.number, domain::cap_admission{advice->users_per_minute, std::move(advice->why)});
    }
  }
}

account_capacity cap_controller::capacity_for(const domain::event_definition& definition) const {
  auto account =
      domain::takes_money(definition) && !definition.pays_externally() ? accounts_.find(definition.payment) : nullptr;
  if (!account)
    return {};
  return {definition.payment, payments::purchases_per_minute(account->settings),
          budget_.gate().capacity_percent(definition.payment), accounts_.is_key_refused(definition.payment)};
}

/// Measures the admission rate over five seconds.
void cap_controller::sample(clock::time_point now, event_memory& memory, paying_event& e) {
  constexpr std::chrono::seconds period{5};
  if (auto elapsed = now - memory.sampled_at; elapsed >= period) {
    bool is_first = memory.sampled_at == clock::time_point{};
    auto admitted = is_first ? 0 : e.admitted_total - std::min(e.admitted_total, memory.admitted_total);
    memory.admitted_per_minute = static_cast<std::uint32_t>(admitted * 60'000 / (elapsed / milliseconds{1}));
    memory.admitted_total = e.admitted_total;
    memory.sampled_at = now;
  }
  e.admitted_per_minute = memory.admitted_per_minute;
}

} // namespace sluice::admission
