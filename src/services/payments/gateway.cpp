#include "services/payments/gateway.hpp"

#include "base/core/time/wall_clock.hpp"
#include "services/payments/curl_transport.hpp"

namespace sluice::payments {

namespace {

constexpr std::size_t hosted_calls_max = 48; // Stripe is reported to allow 50 at once
constexpr std::size_t background_calls_max = 16;
constexpr std::size_t charge_bytes_max = 1 << 20;
constexpr std::size_t list_bytes_max = 32 << 20;

watch_time system_time() {
  auto steady = std::chrono::steady_clock::now().time_since_epoch();
  return {host_time{std::chrono::duration_cast<host_time::duration>(steady)}, wall_now()};
}

domain::provider_answer unknown_account(const std::string& name) {
  domain::provider_answer a;
  a.fault = domain::call_fault::invalid;
  a.detail = "this node has no payment account '" + name + "'";
  return a;
}

} // namespace

gateway::gateway(const parts& p) : public_url_{p.public_url} {
  for (const auto& settings : p.accounts)
    clients_[settings.name] = std::make_unique<account_client>(account_client::parts{
        settings, p.fingerprint_key, p.gate,
        std::make_unique<curl_transport>(settings, settings.redirects() ? hosted_calls_max : p.connections_max,
                                         charge_bytes_max),
        std::make_unique<curl_transport>(settings, background_calls_max, list_bytes_max),
        [is_suspended = p.is_suspended, name = settings.name] { return is_suspended(name); }, system_time});
}

void gateway::stop() {
  for (const auto& entry : clients_)
    entry.second->stop();
}

account_client* gateway::client_of(std::string_view name) const {
  auto found = clients_.find(name);
  return found == clients_.end() ? nullptr : found->second.get();
}

void gateway::call(actors::provider_request request, std::function<void(domain::provider_answer)> done) {
  auto* client = client_of(request.details.account.name);
  if (client == nullptr)
    return done(unknown_account(request.details.account.name));
  client->charge(std::move(request), std::move(done));
}

std::shared_ptr<const account> gateway::find(std::string_view name) const {
  const auto* client = client_of(name);
  return client != nullptr ? client->current() : nullptr;
}

std::vector<std::shared_ptr<const account>> gateway::all() const {
  std::vector<std::shared_ptr<const account>> accounts;
  accounts.reserve(clients_.size());
  for (const auto& entry : clients_)
    accounts.push_back(entry.second->current());
  return accounts;
}

void gateway::list(const std::string& name, domain::list_query query, std::function<void(domain::list_page)> done) {
  auto* client = client_of(name);
  if (client == nullptr)
    return done({.fault = domain::call_fault::invalid, .failure = unknown_account(name).detail});
  client->list(std::move(query), std::move(done));
}

void gateway::read(const std::string& name, const reservation_id& reservation, const domain::provider_ref& ref,
                   std::function<void(domain::provider_answer)> done) {
  auto* client = client_of(name);
  if (client == nullptr)
    return done(unknown_account(name));
  client->read(reservation, ref, std::move(done));
}

void gateway::check(const std::string& name, std::function<void(result<std::string>)> done) {
  auto* client = client_of(name);
  if (client == nullptr)
    return done(error{errc::not_found, "this node has no such payment account; see: sluicectl payment list"});
  client->check(public_url_, [done = std::move(done)](std::string json) { done(std::move(json)); });
}

void gateway::note_webhook(const std::string& name, const std::string& problem) {
  if (auto* client = client_of(name))
    client->note_webhook(problem);
}

bool gateway::is_key_refused(const std::string& name) const {
  const auto* client = client_of(name);
  return client != nullptr && client->is_key_refused();
}

account_state gateway::state_of(std::string_view name) const {
  const auto* client = client_of(name);
  return client != nullptr ? client->state() : account_state{};
}

} // namespace sluice::payments
