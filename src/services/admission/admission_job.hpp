// The background job for all queues: once a second it renews, ends and measures visits and, for the events that this node leads, marks
// silent visitors as away, adjusts and caps the admission rate, and signs the queue's order.
#pragma once

#include "actors/job_scheduler.hpp"
#include "actors/router.hpp"
#include "services/admission/activity_watch.hpp"
#include "services/admission/cap_controller.hpp"
#include "services/admission/client_watch.hpp"
#include "services/admission/decisions.hpp"
#include "services/admission/estimate_watch.hpp"
#include "services/admission/order_watch.hpp"
#include "services/admission/outflow_watch.hpp"
#include "services/admission/visit_watch.hpp"

namespace sluice::admission {

class admission_job {
public:
  /// All functions are thread-safe and do not block.
  struct parts {
    std::string node_name;
    views::read_models& models;
    actors::router& routes;
    rpc::rpc_channel& calls;
    const indexing::event_feed_source& feeds;
    actors::job_scheduler& jobs;
    std::function<bool(event_number)> leads;
    std::function<bool(event_number)> is_leaderless;
    std::function<std::vector<node_id>()> reachable_others;
    std::function<void(const domain::note_deed&)> write_audit;
    std::function<void(event_number, sale_reading&)> read_node;
    std::function<std::shared_ptr<const auth::credentials>()> secrets; // null until the node knows them
    const payments::account_directory& accounts;
    payment_budget& budget;
    rpc::command_port& queries;
  };

  explicit admission_job(parts p);

  order_watch& order() { return order_; }

private:
  void step(time_point now);
  void audit_unchecked(views::event_view& event) const;

  parts parts_;
  rpc::event_port commands_;
  silence_poll silences_;
  outflow_watch outflow_;
  order_watch order_;
  visit_watch visits_;
  activity_watch activity_;
  estimate_watch estimates_;
  cap_controller caps_;
  client_watch clients_{parts_.models, parts_.queries};
  event_number polled_to_{};
  std::shared_ptr<const domain::catalogue_update> catalogue_; // at the last step
};

} // namespace sluice::admission
