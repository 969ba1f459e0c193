#include "services/admission/payment_budget.hpp"

namespace sluice::admission {

using rpc::calls::payment_demand;

payment_budget::payment_budget(parts p) : parts_{std::move(p)} {
  parts_.calls.answer_with<payment_demand>([this](const payment_demand& q, const auto& done) {
    take(q.body.record);
    done(payment_demand::answer{own_report()});
  });
  parts_.jobs.add("payment budget", [this](clock::time_point now) { return std::optional{step(now)}; });
  parts_.metrics.add([this](metrics::scrape& out) {
    out.gauge("sluice_payment_calls_throttled", "calls that wait for a payment account's rate limit", gate_.waiting());
  });
}

void payment_budget::set_purchase_demand(purchase_demands demand) {
  std::lock_guard lock{lock_};
  own_ = std::move(demand);
}

std::uint64_t payment_budget::purchase_demand_elsewhere(const std::string& account) const {
  std::lock_guard lock{lock_};
  std::uint64_t sum = 0;
  for (const auto& [node, peer] : peers_)
    if (auto found = peer.demand.find(account); found != peer.demand.end() && clock::now() < peer.until)
      sum += found->second;
  return sum;
}

milliseconds payment_budget::step(clock::time_point now) {
  constexpr milliseconds busy_interval{25};
  constexpr milliseconds exchange_interval{250};
  gate_.step();
  auto own = own_report();
  if ((!own.calls.empty() || !own.purchases.empty()) && now - exchanged_at_ >= exchange_interval) {
    exchanged_at_ = now;
    for (auto node : parts_.reachable_others())
      parts_.calls.ask(node, payment_demand{{own}}, [this](const result<payment_demand::answer>& answer) {
        if (answer)
          take(answer->record);
      });
  }
  return own.calls.empty() ? exchange_interval : busy_interval;
}

payment_budget::report payment_budget::own_report() const {
  report r{parts_.calls.self(), {}, {}};
  for (const auto& [limit, per_second] : gate_.demand())
    r.calls.push_back({limit.first, limit.second, per_second});
  std::lock_guard lock{lock_};
  for (const auto& [account, per_minute] : own_)
    r.purchases.push_back({account, {}, per_minute});
  return r;
}

void payment_budget::take(const report& r) {
  payments::call_demand calls;
  for (const auto& entry : r.calls)
    calls[{entry.account, entry.endpoint}] = entry.amount;
  gate_.note_demand(r.from, std::move(calls));
  peer_purchases peer{{}, clock::now() + payments::call_budget::demand_lasts};
  for (const auto& entry : r.purchases)
    peer.demand[entry.account] = entry.amount;
  std::lock_guard lock{lock_};
  peers_[r.from] = std::move(peer);
}

} // namespace sluice::admission
