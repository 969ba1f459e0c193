#include "node/services/sale_report_service.hpp"

#include "node/monitoring/event_metrics.hpp"
#include "services/audit/verify/fairness.hpp"
#include "services/audit/verify/order_log.hpp"
#include "services/audit/verify/verify.hpp"

namespace sluice::node {

namespace {

using on_document = std::function<void(result<rpc::calls::document>)>;

on_document text_to(rpc::on_text done) {
  return [done = std::move(done)](result<rpc::calls::document> r) {
    done(r ? result<std::string>{std::move(r->text)} : r.why());
  };
}

rpc::on_text document_to(on_document done) {
  return [done = std::move(done)](result<std::string> r) {
    done(r ? result<rpc::calls::document>{{std::move(*r)}} : r.why());
  };
}

/// Replaces the transport's errors with one that tells the client what to do.
rpc::on_text explaining(const char* advice, rpc::on_text done) {
  return [advice, done = std::move(done)](const result<std::string>& r) {
    if (!r && rpc::is_transport_error(r.why()))
      return done(error{errc::node_not_ready, advice});
    done(r);
  };
}

/// Whoever asks for a report's page goes on to format it, which must not hold up the thread that receives from peers.
rpc::on_text on_queue(actors::task_queue& queue, rpc::on_text done) {
  return [&queue, done = std::move(done)](result<std::string> r) {
    if (!queue.run([done, page = std::move(r)] { done(page); }))
      done(rpc::declined());
  };
}

std::string seal_text(const std::optional<facts_seal>& seal) {
  return seal ? to_text(*seal) : std::string{};
}

} // namespace

template <class Question>
void sale_report_service::ask_leader(const Question& q, rpc::on_text done) {
  parts_.calls.ask_leader(
      parts_.calls.partition_of(q.event), q,
      text_to(explaining("the node that leads this event's partition does not answer; try again", std::move(done))));
}

template <class Question>
void sale_report_service::serve() {
  parts_.calls.answer_with<Question>([this](const Question& q, const on_document& done) {
    if (parts_.calls.forward_to_leader(q.event, q, done))
      return;
    parts_.feeds.read(
        q.event, [this, q](const indexing::event_feed& feed) { return compute(q, feed); }, document_to(done));
  });
}

sale_report_service::sale_report_service(parts p) : parts_{std::move(p)} {
  serve<rpc::calls::verify>();
  serve<rpc::calls::audit>();
  serve<rpc::calls::fairness>();
  serve<rpc::calls::order_log>();
  serve<rpc::calls::order_proof>();
  parts_.calls.answer_with<rpc::calls::sale>(
      [this](const rpc::calls::sale& q, const on_document& done) { run(q.body.record, document_to(done)); });
  // Only the leader reports an event, so that the sum over all nodes is right.
  parts_.metrics.add([this](metrics::scrape& out) {
    for (const auto& event : parts_.models.all())
      if (parts_.leads(event->number()))
        write_event_metrics(out, *event, parts_.is_test);
  });
}

void sale_report_service::verify(event_number event, const std::optional<facts_seal>& older, rpc::on_text done) {
  ask_leader(rpc::calls::verify{event, 0, seal_text(older)}, std::move(done));
}

void sale_report_service::audit(event_number event, const std::optional<facts_seal>& older, rpc::on_text done) {
  ask_leader(rpc::calls::audit{event, 0, seal_text(older)}, std::move(done));
}

void sale_report_service::fairness(event_number event, rpc::on_text done) {
  ask_leader(rpc::calls::fairness{event, 0}, std::move(done));
}

void sale_report_service::order_log(event_number event, log_index after, bool is_compact, rpc::on_text done) {
  ask_leader(rpc::calls::order_log{event, 0, after, is_compact ? "compact" : ""}, std::move(done));
}

void sale_report_service::order_proof(event_number event, ticket_number ticket, rpc::on_text done) {
  ask_leader(rpc::calls::order_proof{event, 0, ticket}, std::move(done));
}

void sale_report_service::run(const rpc::sale_request& request, rpc::on_text done) {
  done = explaining("the node that leads this event does not answer; try again, and see `sluicectl cluster status`",
                    std::move(done));
  if (parts_.leads(request.event))
    return parts_.audits.run(request, done);
  if (request.task == rpc::sale_task::report && request.hops == 0)
    done = on_queue(parts_.pools.reports, std::move(done));
  rpc::calls::sale forwarded{{request}};
  if (++forwarded.body.record.hops > rpc::rpc_channel::hops_max)
    return done(rpc::no_leader());
  parts_.calls.ask_leader(parts_.calls.partition_of(request.event), forwarded, text_to(std::move(done)));
}

std::shared_ptr<const views::plan_view> sale_report_service::plan_of(event_number event) const {
  auto view = parts_.models.find(event);
  return view ? view->plan() : nullptr;
}

result<std::string> sale_report_service::compute(const rpc::calls::verify& q, const indexing::event_feed& feed) const {
  auto view = parts_.models.find(q.event);
  auto plan = view ? view->plan() : nullptr;
  if (!plan)
    return rpc::declined();
  return audit::verify_event(feed, *view, *plan, facts_seal_from(q.older));
}

result<std::string> sale_report_service::compute(const rpc::calls::audit& q, const indexing::event_feed& feed) const {
  return audit::audit_event(feed, facts_seal_from(q.older));
}

result<std::string> sale_report_service::compute(const rpc::calls::fairness& q,
                                                 const indexing::event_feed& feed) const {
  auto plan = plan_of(q.event);
  if (!plan)
    return rpc::declined();
  return audit::fairness_of(feed, plan->definition().id);
}

result<std::string> sale_report_service::compute(const rpc::calls::order_log& q,
                                                 const indexing::event_feed& feed) const {
  auto plan = plan_of(q.event);
  auto secrets = parts_.secrets();
  if (!plan || !secrets)
    return rpc::declined();
  return audit::order_log_page(feed, plan->definition().id, *secrets->keys, q.after, q.form == "compact");
}

result<std::string> sale_report_service::compute(const rpc::calls::order_proof& q,
                                                 const indexing::event_feed& feed) const {
  return parts_.order.proof(feed, q.ticket);
}

} // namespace sluice::node
