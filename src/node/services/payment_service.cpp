#include "node/services/payment_service.hpp"

#include <algorithm>
#include <functional>

namespace sluice::node {

namespace {

payments::gateway::parts gateway_parts(const payment_service::parts& p) {
  std::vector<payments::account_settings> accounts;
  for (auto& source : payment_accounts(p.settings))
    accounts.push_back(std::move(source.settings));
  // Each open request to the provider needs its own connection, and a bank may take a minute to answer.
  auto connections_max = std::clamp<std::size_t>(p.client_connections_max / 8, 64, provider_connections_max);
  auto is_suspended = [decisions = &p.decisions](const std::string& account) {
    return decisions->is_suspended(account);
  };
  return {std::move(accounts), p.settings.payment.public_url, p.cluster_secret, connections_max, p.gate, is_suspended};
}

actors::card_keeper::ask_node card_calls(rpc::rpc_channel& calls) {
  return [&calls](node_id to, std::string request, milliseconds timeout, auto done) {
    auto reply = [done = std::move(done)](result<rpc::calls::document> r) {
      done(r ? std::optional{std::move(r->text)} : std::nullopt);
    };
    calls.ask(to, rpc::calls::charge_kept{std::move(request)}, std::move(reply), timeout);
  };
}

} // namespace

payment_service::payment_service(const parts& p)
    : gateway_{gateway_parts(p)}, monitor_{{p.settings, gateway_, p.models, p.decisions, p.jobs, p.pools, p.metrics}},
      front_{gateway_, p.models}, cards_{p.calls.self(), front_, card_calls(p.calls)}, settlement_{p.routes} {
  actors::report_outcome report = std::bind_front(&actors::settlement::report, &settlement_);
  desk_ = p.system.spawn(actors::payment_desk, &cards_, std::move(report), actors::desk_settings{}, &figures_);
  p.calls.answer_with<rpc::calls::charge_kept>([this](const rpc::calls::charge_kept& q, const auto& done) {
    cards_.answer(q.body, [done](std::string outcome) { done(rpc::calls::document_or_error(std::move(outcome))); });
  });
  p.jobs.every(milliseconds{100}, "payments", [this](auto) {
    settlement_.tick();
    cards_.tick();
  });
  p.metrics.add([this](metrics::scrape& out) { write_metrics(out); });
}

void payment_service::stop() {
  monitor_.stop();
  gateway_.stop();
  caf::anon_send(desk_, actors::stop_desk{});
}

void payment_service::start(std::vector<partition::effect_out> effects) {
  auto charges = std::make_shared<const std::vector<partition::effect_out>>(std::move(effects));
  caf::anon_send(desk_, actors::start_charges{std::move(charges)});
}

void payment_service::leave(partition_id partition) {
  leave(partition, {});
}

void payment_service::leave(partition_id partition, const std::vector<event_number>& groups) {
  caf::anon_send(desk_, actors::leave_charges{partition, groups});
}

milliseconds payment_service::recent_step_duration() const {
  bool is_recent = std::chrono::steady_clock::now() - figures_.last.load() < std::chrono::minutes{1};
  return milliseconds{is_recent ? figures_.took_ms.load() : 0};
}

void payment_service::write_metrics(metrics::scrape& out) const {
  out.gauge("sluice_payments_under_way", "charges under way", figures_.under_way);
  out.gauge("sluice_payments_waiting", "charges waiting to be sent", figures_.waiting);
  out.counter("sluice_payment_calls_total", "calls to the provider", figures_.calls, {{"kind", "charge"}});
  out.counter("sluice_payment_calls_total", "calls to the provider", figures_.inquiries, {{"kind", "inquiry"}});
  out.counter("sluice_payment_outcomes_total", "charges settled", figures_.done, {{"outcome", "done"}});
  out.counter("sluice_payment_outcomes_total", "charges settled", figures_.refused, {{"outcome", "refused"}});
  out.counter("sluice_payment_outcomes_total", "charges settled", figures_.unknown, {{"outcome", "unknown"}});
}

} // namespace sluice::node
