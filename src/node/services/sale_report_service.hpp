// Routes each request for a report to the node that leads the event, and computes the reports of the events led here.
#pragma once

#include "base/core/metrics.hpp"
#include "platform/rpc/rpc_channel.hpp"
#include "platform/rpc/sale_reports.hpp"
#include "services/admission/order_watch.hpp"
#include "services/audit/audit_jobs.hpp"

namespace sluice::node {

class sale_report_service final : public rpc::sale_reports {
public:
  struct parts {
    const views::read_models& models;
    rpc::rpc_channel& calls;
    const indexing::event_feed_source& feeds;
    audit::audit_jobs& audits;
    admission::order_watch& order;
    std::function<bool(event_number)> leads;
    std::function<std::shared_ptr<const auth::credentials>()> secrets; // null until the node knows them
    metrics::registry& metrics;
    actors::node_pools& pools;
    bool is_test; // the cluster
  };

  explicit sale_report_service(parts p);

  void verify(event_number event, const std::optional<facts_seal>& older, rpc::on_text done) override;
  void audit(event_number event, const std::optional<facts_seal>& older, rpc::on_text done) override;
  void fairness(event_number event, rpc::on_text done) override;
  void order_log(event_number event, log_index after, bool is_compact, rpc::on_text done) override;
  void order_proof(event_number event, ticket_number ticket, rpc::on_text done) override;
  void run(const rpc::sale_request& request, rpc::on_text done) override;

private:
  template <class Question>
  void ask_leader(const Question& q, rpc::on_text done);
  /// Answers such calls with `compute`, or forwards them if another node leads the event.
  template <class Question>
  void serve();

  // These block.
  result<std::string> compute(const rpc::calls::verify& q, const indexing::event_feed& feed) const;
  result<std::string> compute(const rpc::calls::audit& q, const indexing::event_feed& feed) const;
  result<std::string> compute(const rpc::calls::fairness& q, const indexing::event_feed& feed) const;
  result<std::string> compute(const rpc::calls::order_log& q, const indexing::event_feed& feed) const;
  result<std::string> compute(const rpc::calls::order_proof& q, const indexing::event_feed& feed) const;

  std::shared_ptr<const views::plan_view> plan_of(event_number event) const;

  parts parts_;
};

} // namespace sluice::node
