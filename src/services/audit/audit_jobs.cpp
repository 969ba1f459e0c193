#include "services/audit/audit_jobs.hpp"

#include "actors/cluster_router.hpp"
#include "base/core/time/wall_clock.hpp"
#include "services/audit/archive/archive_reports.hpp"
#include "services/audit/archive/sale_history.hpp"
#include "services/audit/deletion_check.hpp"
#include "services/selections/selection_run.hpp"

namespace sluice::audit {

audit_jobs::audit_jobs(const parts& p)
    : parts_{p}, reconciler_{{p.models, p.commands, p.accounts, p.feeds, p.system, p.reconcile_interval, p.leads,
                              p.secrets, p.backup_end}},
      warm_up_{{&p.pools, &p.models, &p.commands, &p.calls, &p.routes, &p.accounts, p.leads, p.logins, &p.mail}},
      rehearsal_{{&p.pools, &p.models, &p.commands, &p.calls, &p.routes}}, history_{{&p.pools, &p.store, &p.models,
                                                                                     &p.routes, &p.statuses}},
      housekeeping_{{&p.pools, &p.store, &p.models, &p.commands, p.routes.assigned().partitions(), p.feed_retention,
                     p.leads, &p.feeds, p.before_expiry}} {}

void audit_jobs::tick() {
  reconciler_.tick();
  warm_up_.look();
  rehearsal_.look();
  history_.look();
  housekeeping_.look();
}

void audit_jobs::stop() {
  housekeeping_.stop();
  history_.stop();
  rehearsal_.stop();
  warm_up_.stop();
  reconciler_.stop();
}

void audit_jobs::run(const rpc::sale_request& request, const rpc::on_text& done) {
  if (selections::is_about_selections(request))
    return selections::run_selection_task(parts_.models, parts_.feeds, parts_.commands, request, done);
  switch (request.task) {
  case rpc::sale_task::certificate:
  case rpc::sale_task::deletion_check:
  case rpc::sale_task::reconcile:
    return reconciler_.answer(request, done);
  case rpc::sale_task::warm_up:
    return warm_up_.answer(request, done);
  case rpc::sale_task::rehearse:
    return rehearsal_.answer(request, done);
  case rpc::sale_task::search:
  case rpc::sale_task::replay:
  case rpc::sale_task::report:
  case rpc::sale_task::cancellation_refund:
  case rpc::sale_task::timetables:
  case rpc::sale_task::preview_selections:
  case rpc::sale_task::book_selections:
    break;
  }
  parts_.feeds.read(
      request.event, [this, request](const indexing::event_feed& feed) { return search_or_replay(feed, request); },
      done);
}

result<std::string> audit_jobs::search_or_replay(const indexing::event_feed& feed, const rpc::sale_request& request) {
  auto view = parts_.models.find(request.event);
  auto plan = view ? view->plan() : nullptr;
  if (!plan)
    return rpc::declined();
  if (request.task == rpc::sale_task::search)
    return search_reservations(archive{parts_.store, feed}, *plan, request);
  if (request.task == rpc::sale_task::report) {
    auto indexed = feed; // a report of all events would read the partition's feed once for each
    indexed.indexes = &parts_.indexes;
    return report_page(archive{parts_.store, indexed}, plan->placed(), request,
                       events_that_need_payments(parts_.models, wall_now()), parts_.is_test);
  }
  if (request.task == rpc::sale_task::cancellation_refund)
    return std::to_string(cancellation_refund(archive{parts_.store, feed}));
  if (request.task == rpc::sale_task::timetables)
    return timetables(archive{parts_.store, feed}, plan->placed(), request);
  return replay_sale(feed, history_, *plan, request);
}

} // namespace sluice::audit
