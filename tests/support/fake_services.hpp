// Fakes of the services that routes call. A test sets their public members, and every callback runs at once.
#pragma once

#include "api/http/node_services.hpp"
#include "platform/rpc/buyers.hpp"
#include "platform/rpc/customers.hpp"
#include "support/fake_accounts.hpp"

namespace sluice::test {

struct fake_health final : rpc::health {
  std::vector<std::string> reasons;
  diagnosis::findings problems;
  std::string leaderless; // not empty: every partition is leaderless
  bool removed = false;
  domain::cluster_setup cluster;

  std::vector<std::string> not_ready() const override { return reasons; }

  diagnosis::findings findings(rpc::audience) const override {
    diagnosis::findings all;
    for (const auto& reason : reasons)
      diagnosis::add(all, diagnosis::code::node_stopping, reason);
    all.insert(all.end(), problems.begin(), problems.end());
    return all;
  }

  std::optional<wall_time> payments_away_since() const override { return std::nullopt; }

  std::string leaderless_warning() const override { return leaderless; }

  bool is_leaderless(event_number) const override { return !leaderless.empty(); }

  bool is_removed() const override { return removed; }

  domain::cluster_setup setup() const override { return cluster; }

  std::string metrics(bool with_revenue, const sluice::metrics::event_filter&) const override {
    return with_revenue ? "up 1\nrevenue 0\n" : "up 1\n";
  }
};

/// Stores nothing: the catalogue gets the names of the options.
struct fake_settings final : rpc::cluster_settings {
  result<rpc::setting_values> stored{rpc::setting_values{}};

  result<rpc::setting_values> values() const override { return stored; }

  void change(rpc::setting_values wanted, std::function<void(result<domain::share_settings>)> done) override {
    done(command_for(wanted));
  }

  result<domain::share_settings> command_for(const rpc::setting_values& wanted) const {
    if (!stored)
      return stored.why();
    domain::share_settings command;
    for (const auto& [name, value] : wanted)
      command.sealed += name + ' ';
    return command;
  }

  result<domain::share_settings> renew_authority(bool& is_last) const override {
    is_last = true;
    return command_for({{"ca", ""}});
  }

  std::string complete_token(std::string token) const override { return token; }
};

/// A cluster of one node.
struct fake_cluster final : rpc::cluster_admin {
  fake_settings shared;
  std::string refusal; // of every action; empty: it succeeds

  std::string describe() const override { return "{}"; }

  void transfer(partition_id, node_id, rpc::on_done done) override { done(refusal); }

  void release(const std::string&, rpc::on_done done) override { done(refusal); }

  void rebalance(rpc::on_done done) override { done(refusal); }

  void move(event_number, partition_id, rpc::on_moved done) override {
    done(refusal.empty() ? rpc::move_state::done : rpc::move_state::impossible, refusal);
  }

  void place(event_number, std::function<void(std::optional<rpc::event_place>)> done) override {
    done(rpc::event_place{{0}, "test", {}});
  }

  void spread(const std::string&, std::uint32_t, std::function<void()> done) override { done(); }

  std::string renew_keys(const std::string& wrapped) const override { return wrapped; }

  std::string why_not_replace() const override { return refusal; }

  void may_remove(node_id, rpc::on_done done) override { done(refusal); }

  rpc::cluster_settings& settings() override { return shared; }
};

/// The services that reply with a document.
struct fake_documents final : rpc::sale_reports, rpc::backups, rpc::inspection, rpc::alerting, rpc::log_levels {
  result<std::string> reply{std::string{"{}"}};

  void verify(event_number, const std::optional<facts_seal>&, rpc::on_text done) override { done(reply); }

  void audit(event_number, const std::optional<facts_seal>&, rpc::on_text done) override { done(reply); }

  void fairness(event_number, rpc::on_text done) override { done(reply); }

  void order_log(event_number, log_index, bool, rpc::on_text done) override { done(reply); }

  void order_proof(event_number, ticket_number, rpc::on_text done) override { done(reply); }

  void run(const rpc::sale_request&, rpc::on_text done) override { done(reply); }

  void make(rpc::on_text done) override { done(reply); }

  void list(rpc::on_text done) override { done(reply); }

  bool is_running() const override { return false; }

  std::string describe() const override { return *reply; }

  void send_test(const std::string&, rpc::on_text done) override { done(reply); }

  void set(const std::string&, std::chrono::seconds, const std::string&, rpc::on_text done) override { done(reply); }

  void list_entities(bool, rpc::on_text done) override { done(reply); }

  void entity(const entity_ref&, rpc::on_text done) override { done(reply); }

  std::string log(partition_id, std::optional<log_index>, std::size_t) override { return *reply; }

  void abuse_reports(std::size_t, std::function<void(std::vector<std::string>)> done) override { done({*reply}); }
};

/// A single node never lags, unless a test sets `is_behind`.
struct fake_derived_state final : rpc::derived_state {
  bool is_behind = false;
  std::function<void()> awaits_here;
  std::function<void()> awaits_everywhere;

  void catch_up(std::function<void()> done) override { wait(awaits_here, std::move(done)); }

  void catch_up_everywhere(std::function<void()> done) override { wait(awaits_everywhere, std::move(done)); }

  void wait(std::function<void()>& waiter, std::function<void()> done) const {
    if (is_behind)
      waiter = std::move(done);
    else
      done();
  }
};

struct fake_buyers final : rpc::buyers {
  rpc::found_holdings reply;

  void find(std::vector<std::string>, const std::string&, on_found done) override { done(reply); }
};

struct fake_customers final : rpc::customers {
  result<std::string> reply{std::string{"{}"}};
  rpc::customer_request last;

  void search(const rpc::customer_request& request, rpc::on_text done) override {
    last = request;
    done(reply);
  }

  void history(const rpc::customer_request& request, rpc::on_text done) override { search(request, done); }

  void export_all(const rpc::customer_request& request, rpc::on_text done) override { search(request, done); }

  std::string reference_of(const std::string&) const override { return "cus_test"; }
};

struct fake_analytics final : rpc::sale_analytics {
  rpc::timeline_request timeline_asked;
  rpc::forecast_request forecast_asked;
  bool provider_away = false;

  void timeline(const rpc::timeline_request& request, rpc::on_text done) override {
    timeline_asked = request;
    done(std::string{"{}"});
  }

  void forecast(const rpc::forecast_request& request, rpc::on_text done) override {
    forecast_asked = request;
    done(std::string{"{}"});
  }

  bool is_provider_away(const std::string&) const override { return provider_away; }
};

struct fake_erasures final : rpc::erasures {
  std::vector<rpc::customer_trace> traces;

  void trace(const std::string&, on_traces done) override { done(traces); }
};

struct fake_services {
  fake_erasures erasures;
  fake_analytics analytics;
  fake_customers customers;
  fake_buyers buyers;
  fake_derived_state derived;
  fake_health health;
  fake_cluster cluster;
  fake_documents documents;
  fake_accounts accounts;

  /// Without a feed and a card keeper.
  http::node_services for_routes() {
    http::node_services services;
    services.name = "test";
    services.is_test = true;
    services.health = &health;
    services.cluster = &cluster;
    services.reports = &documents;
    services.customers = &customers;
    services.buyers = &buyers;
    services.derived = &derived;
    services.erasures = &erasures;
    services.backups = &documents;
    services.inspection = &documents;
    services.alerts = &documents;
    services.log_levels = &documents;
    services.accounts = &accounts;
    services.analytics = &analytics;
    return services;
  }
};

} // namespace sluice::test
