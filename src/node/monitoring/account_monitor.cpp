#include "node/monitoring/account_monitor.hpp"

#include "base/core/account_setting.hpp"
#include "base/json/times.hpp"
#include "base/logging/logging.hpp"
#include "platform/diagnosis/wording.hpp"
#include "services/payments/account_check.hpp"

#include <algorithm>

namespace sluice::node {

namespace {

constexpr milliseconds account_tick_interval{100};

std::int64_t unix_ms(const std::optional<wall_time>& time) {
  return time ? to_ms(*time) : 0;
}

void report_account(const payments::account_state& state, proto::NodeStatus::Account& out) {
  out.set_unreachable_since_ms(unix_ms(state.unreachable_since));
  if (state.unreachable_since)
    out.set_failure(state.failure);
  out.set_key_refused_since_ms(unix_ms(state.key_refused_since));
  out.set_refusal(state.refusal);
  for (const auto& refused : state.refused_calls) {
    auto& call = *out.add_refused_calls();
    call.set_calls(refused.calls);
    call.set_reason(refused.reason);
    call.set_since_ms(to_ms(refused.since));
  }
  out.set_answers(state.answers);
  out.set_suspended(state.is_suspended);
  out.set_key_fingerprint(state.key_fingerprint);
  out.set_secret_error(state.secret_error);
  out.set_ignores_tax_free(state.ignores_tax_free);
  out.set_webhook_problem(state.webhook_problem);
}

} // namespace

account_monitor::account_monitor(const parts& p) : parts_{p}, sources_{payment_accounts(p.settings)} {
  p.jobs.every(account_tick_interval, "payment accounts", [this](auto now) { tick(now); });
  p.jobs.every(
      std::chrono::seconds{2}, "payment secrets", [this](auto) { reload_secrets(false); }, &files_);
  p.metrics.add([this](metrics::scrape& out) { write_metrics(out); });
}

void account_monitor::tick(actors::job_scheduler::time_point now) {
  if (now >= find_users_at_)
    find_users(now);
  auto used = users();
  for (const auto& source : sources_) {
    const auto& name = source.settings.name;
    auto& client = *parts_.gateway.client_of(name);
    client.tick(used->contains(name), parts_.decisions.is_probe_wanted(name));
    log_changes(source.settings, client.state());
  }
}

void account_monitor::find_users(actors::job_scheduler::time_point now) {
  auto events = parts_.models.all();
  account_users found;
  for (const auto& event : events) {
    auto plan = event->summary();
    if (plan && payments::uses_account(plan->definition()) && !event->is_closed())
      found[plan->definition().payment].push_back(plan->definition().id);
  }
  // The more events there are, the longer the pause, so that an idle node stays idle.
  find_users_at_ = now + milliseconds{static_cast<std::int64_t>(std::min<std::size_t>(events.size() * 5, 2'000))};
  auto shared = std::make_shared<const account_users>(std::move(found));
  std::lock_guard lock{lock_};
  users_.swap(shared);
}

std::shared_ptr<const account_monitor::account_users> account_monitor::users() const {
  std::lock_guard lock{lock_};
  return users_;
}

void account_monitor::reload_secrets(bool is_requested) {
  std::lock_guard lock{reload_lock_};
  for (const auto& source : sources_) {
    if (source.secret_file.empty() && source.webhook_secret_file.empty())
      continue;
    auto& client = *parts_.gateway.client_of(source.settings.name);
    auto label = payments::label_of_account(source.settings.name);
    if (auto fresh = reread_secrets(source)) {
      if (client.set_secrets(std::move(fresh->secret), std::move(fresh->webhook_secrets)) || is_requested)
        logging::info("payments.secrets-reloaded account={} key={}", label, client.state().key_fingerprint);
    } else {
      if (is_requested || fresh.why().detail != client.state().secret_error)
        logging::error("payments.secrets-kept account={} why={}", label, fresh.why().detail);
      client.set_secret_error(fresh.why().detail);
    }
  }
}

void account_monitor::log_changes(const payments::account_settings& account, payments::account_state state) {
  auto& before = logged_[account.name];
  auto label = payments::label_of_account(account.name);
  const auto& provider = account.name.empty() ? parts_.settings.payment_provider : account.url;
  if (state.unreachable_since && !before.unreachable_since)
    logging::warn(
        "payments.provider-away provider={} since={} account={}: payments wait or fail, and holds still expire; "
        "check the provider and the network ({})",
        provider, json::to_text(*state.unreachable_since), label, state.failure);
  if (!state.unreachable_since && before.unreachable_since)
    logging::info("payments.provider-back provider={} away-since={} account={}", provider,
                  json::to_text(*before.unreachable_since), label);
  if (state.key_refused_since && !before.key_refused_since)
    logging::error(
        "payments.key-refused account={}: nobody can pay until its key is valid and has its permissions ({})", label,
        state.refusal);
  if (!state.key_refused_since && before.key_refused_since)
    logging::info("payments.key-accepted account={}", label);
  before = std::move(state);
}

void account_monitor::report(proto::NodeStatus& status) const {
  auto used = users();
  for (const auto& source : sources_) {
    const auto& name = source.settings.name;
    auto state = parts_.gateway.state_of(name);
    auto& out = *status.add_accounts();
    out.set_name(name);
    out.set_takes_cards(!source.settings.redirects());
    report_account(state, out);
    if (auto events = used->find(name); events != used->end()) {
      out.set_events(diagnosis::named("event", events->second));
      out.set_lacks_public_url(source.settings.redirects() && parts_.gateway.public_url().empty());
    }
    if (name.empty()) {
      status.set_payments_away_since_ms(unix_ms(state.unreachable_since));
      status.set_provider_answers(state.answers);
    } else if (!state.identity.empty()) {
      auto& setting = *status.add_settings();
      setting.set_name(identity_setting(name));
      setting.set_value(state.identity);
    }
  }
  constexpr int reported_max = 64;
  for (const auto& [name, events] : *used) {
    if (parts_.gateway.client_of(name) != nullptr || status.accounts_size() >= reported_max)
      continue;
    auto& out = *status.add_accounts();
    out.set_name(name);
    out.set_missing(true);
    out.set_events(diagnosis::named("event", events));
  }
}

void account_monitor::write_metrics(metrics::scrape& out) const {
  std::uint64_t timeouts = 0;
  for (const auto& source : sources_) {
    auto s = parts_.gateway.state_of(source.settings.name);
    timeouts += s.timeouts;
    parts_.gateway.client_of(source.settings.name)->write_latencies(out);
    std::pair<std::string, std::string> account{"account", payments::label_of_account(source.settings.name)};
    out.gauge("sluice_payment_account_unreachable", "1 while the account's provider does not answer this node",
              s.unreachable_since ? 1 : 0, {account});
    out.gauge("sluice_payment_account_key_refused", "1 while the provider refuses this node's key",
              s.key_refused_since ? 1 : 0, {account});
    out.counter("sluice_payment_account_calls_total", "calls sent, including probes and lists", s.calls, {account});
    out.counter("sluice_payment_account_failures_total", "payment calls and probes without a valid answer", s.failures,
                {account});
    out.counter("sluice_payment_account_rate_limited_total", "calls answered with 429", s.rate_limited, {account});
    out.counter("sluice_payment_account_deferred_total", "calls not sent for lack of budget or connections", s.deferred,
                {account});
    out.counter("sluice_payment_webhooks_total", "webhooks received from the provider", s.webhooks_accepted,
                {account, {"outcome", "accepted"}});
    out.counter("sluice_payment_webhooks_total", "webhooks received from the provider", s.webhooks_rejected,
                {account, {"outcome", "rejected"}});
  }
  out.counter("sluice_payment_timeouts_total", "calls without an answer in time", timeouts);
  auto away = parts_.gateway.state_of("").unreachable_since;
  out.gauge("sluice_payment_provider_away", "1 while the default account's provider does not answer this node",
            away ? 1 : 0);
  out.gauge("sluice_payment_provider_away_since_seconds", "since when, as Unix time; 0: it answers",
            static_cast<double>(unix_ms(away)) / 1'000);
}

} // namespace sluice::node
