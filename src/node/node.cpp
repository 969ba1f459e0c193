#include "node/node.hpp"

#include "actors/runtime.hpp"
#include "base/logging/logging.hpp"
#include "node/config/config.hpp"
#include "node/monitoring/health_monitor.hpp"
#include "node/monitoring/idle_monitor.hpp"
#include "node/monitoring/log_level_service.hpp"
#include "node/monitoring/resource_monitor.hpp"
#include "node/monitoring/staleness_monitor.hpp"
#include "node/replicas/data_folder.hpp"
#include "node/replicas/replica_host.hpp"
#include "node/replicas/startup_job.hpp"
#include "node/replicas/store_monitor.hpp"
#include "node/services/backup_scheduler.hpp"
#include "node/services/catch_up_service.hpp"
#include "node/services/clock_service.hpp"
#include "node/services/cluster_admin_service.hpp"
#include "node/services/continuous_backup.hpp"
#include "node/services/http_server.hpp"
#include "node/services/inspection_service.hpp"
#include "node/services/login_service.hpp"
#include "node/services/payment_service.hpp"
#include "node/services/sale_report_service.hpp"
#include "node/services/settings_service.hpp"
#include "platform/diagnosis/diagnose.hpp"
#include "platform/rpc/command_port.hpp"
#include "platform/version/version.hpp"
#include "services/admission/admission_job.hpp"
#include "services/analytics/analytics_service.hpp"
#include "services/audit/audit_jobs.hpp"
#include "services/delivery/consumer_watch.hpp"
#include "services/delivery/feed_reader.hpp"
#include "services/delivery/feed_server.hpp"
#include "services/privacy/erasure_service.hpp"
#include "services/support/buyer_service.hpp"
#include "services/support/customer_service.hpp"

#include <algorithm>
#include <atomic>
#include <thread>

namespace sluice::node {

/// Members are constructed in this order, and each depends only on earlier ones. Callbacks may refer to later ones,
/// because no request, call or job runs before `start`.
struct node::components {
  components(config given, std::function<void()> on_restart, std::function<void()> on_damage)
      : settings{std::move(given)}, restart{std::move(on_restart)}, restart_at_once{std::move(on_damage)} {}

  /// These queues outlive the components that their tasks use, and `stop` is not called if `start` fails.
  ~components() {
    indexes.stop();
    pools.stop_shared_queues();
  }

  void start();
  void stop();

  control::cluster& attach_cluster();
  std::vector<log_index> applied_indexes();
  void read_node(event_number event, admission::sale_reading& r) const;

  const config settings;
  const std::function<void()> restart;
  const std::function<void()> restart_at_once;
  std::atomic<bool> is_stopped{false};
  metrics::registry metrics;
  views::read_models models;
  actors::node_pools pools;

  // Background jobs have their own actor system: they neither wait for a busy partition nor delay one. It is destroyed
  // last, since open calls hold handles of its actors.
  actors::runtime job_actors{"jobs", 1};
  actors::job_scheduler jobs{job_actors.system()};

  // Bind first: a port in use is the most likely mistake, and nothing on disk has changed yet.
  http_server server{settings, metrics};
  data_folder folder{settings, restart_at_once};
  std::optional<control::cluster> cluster_storage{std::in_place, settings, folder.store()};
  const control::identity who = folder.claim(*cluster_storage, server.advertised_address());

  actors::runtime sale_actors{"sale", settings.workers ? settings.workers
                                                       : std::max(2u, std::thread::hardware_concurrency()) - 1};
  actors::cluster_router routes{who.self, who.incarnation, who.partitions};
  rpc::rpc_channel calls{who.self, routes};
  control::cluster& peers = attach_cluster();
  clock_service clocks{{who, settings.bridge, models, peers.lines(), calls, jobs, metrics}};
  replica_host replicas{{settings, who, folder, peers, clocks, routes, jobs, metrics}};
  continuous_backup log_backup{{settings, who, folder, peers, models, routes, replicas.statuses(), pools, metrics}};
  std::function<std::vector<node_id>()> reachable_others = [this] { return peers.reachable_others(); };
  admission::payment_budget budget{{calls, jobs, metrics, reachable_others}};
  payment_service payments{{settings, who.seal_key, server.edge().limits.connections_max, sale_actors.system(), models,
                            routes, calls, jobs, pools, metrics, peers.published(), budget.gate()}};

  std::function<bool(event_number)> leads = [this](event_number event) { return peers.leads(event); };
  std::function<std::shared_ptr<const auth::credentials>()> secrets = [this] { return server.secrets(); };
  std::function<void(const domain::note_deed&)> write_audit = [this](const auto& entry) { peers.note(entry); };
  std::chrono::seconds feed_retention{settings.feed_retention_seconds};

  rpc::command_port commands{routes};
  delivery::feed_server feed_pages{{folder.store(), replicas.log(), routes, calls, commands, pools, jobs}};
  delivery::feed_reader feed{
      {&models, &calls, &routes, feed_retention, settings.payment.public_url}, job_actors.system(), pools};
  delivery::consumer_watch consumers{{&pools,
                                      {&job_actors.system(), &commands, &feed, &models, who.seal_key,
                                       outbound_of(settings, who.is_test), &pools.mail, settings.payment.public_url},
                                      &calls,
                                      &routes,
                                      &metrics,
                                      !who.clone_of.empty()}};
  indexing::event_feed_source event_feeds{{folder.store(), replicas.log(), routes, replicas.statuses(), calls, pools}};
  indexing::follower indexes{{folder.store(), folder.store(), [this] { replicas.log().drain_feed(); },
                              [this] { return applied_indexes(); }, [this] { return resources.usage().is_cpu_short; }}};
  analytics::analytics_service timelines{
      {models, pools, calls, event_feeds, indexes,
       [this](const std::string& account) { return peers.payments_away_since(account).has_value(); }}};
  support::buyer_service buyers{indexes, calls, pools};
  support::customer_service customers{{folder.store(), indexes, models, routes, calls, event_feeds, pools, buyers}};
  login_service logins{settings};
  audit::audit_jobs audits{
      {folder.store(),
       models,
       routes,
       replicas.statuses(),
       calls,
       commands,
       event_feeds,
       indexes,
       payments.accounts(),
       job_actors.system(),
       pools,
       std::chrono::seconds{settings.reconcile_seconds},
       feed_retention,
       leads,
       secrets,
       [this](partition_id partition, const auto& records) { indexes.retract(partition, records); },
       logins.clients(),
       consumers.senders(),
       control::load_inherited(folder.store(), who.founding_epoch).value_or(control::inherited_founding{}).reached,
       who.is_test}};
  admission::admission_job queues{{who.name, models, routes, calls, event_feeds, jobs, leads,
                                   [this](event_number event) { return peers.stands_still(event); }, reachable_others,
                                   write_audit,
                                   [this](event_number event, admission::sale_reading& r) { read_node(event, r); },
                                   secrets, payments.accounts(), budget, commands}};
  abuse::edge_watch abuse{
      {&calls, &models, settings.name, [this] { return &server.abuse(); }, reachable_others, who.self, write_audit}};

  privacy::erasure_service erasures{{folder.store(), replicas.log(), models, routes, replicas.statuses(), calls,
                                     commands, pools, indexes, audits.history(), leads, secrets,
                                     [this] { server.abuse().book.forget_users(); }}};

  staleness_monitor news{
      {who.partitions, peers.desk(), replicas.statuses(), models.news(), jobs, server.edge().is_cut_off}};
  idle_monitor idle{models, jobs, pools};
  resource_monitor resources{{settings, server.edge(), peers, replicas, jobs, pools, metrics}};
  alert_service alerting{{settings, who, peers, [this] { return health.latest_findings(); }, jobs, pools, metrics,
                          server.advertised_address()}};
  log_level_service log_levels{{settings.log_level, who, peers, calls, jobs}};
  settings_service shared{{settings, who, peers, models, routes, jobs, pools, restart}};
  store_monitor store_health{{settings, folder, peers, jobs, pools, restart}};
  health_monitor health{{settings,
                         who,
                         folder,
                         peers,
                         clocks,
                         routes,
                         models,
                         replicas.statuses(),
                         server,
                         news,
                         resources,
                         payments,
                         consumers,
                         alerting,
                         [this] { return scheduled_backups.observe(); },
                         log_backup,
                         logins,
                         shared,
                         store_health,
                         jobs,
                         metrics}};
  startup_job startup{{settings, who, folder, peers, models, server, health, audits, jobs, pools, routes}};
  catch_up_service derived{{calls, reachable_others, [this] { startup.refresh_keys(); }}};
  backup_service backups{
      {backup_folder_of(settings), settings.backup_recipients, who, peers, routes, replicas.statuses(), calls, pools}};
  backup_scheduler scheduled_backups{
      {settings, peers, backups, [this] { return health.has_served(); }, jobs, pools, metrics}};
  suspension_service suspensions{{peers, models, routes, replicas.statuses(), calls, jobs}};
  cluster_admin_service admin{{who, peers, backups, health, suspensions, shared, metrics}};
  sale_report_service reports{
      {models, calls, event_feeds, audits, queues.order(), leads, secrets, metrics, pools, who.is_test}};
  inspection_service inspection{{folder.store(), peers, routes, replicas.statuses(), calls, abuse}};
};

control::cluster& node::components::attach_cluster() {
  control::cluster::parts p;
  p.who = &who;
  p.system = &job_actors.system();
  p.pools = &pools;
  p.routes = &routes;
  p.models = &models;
  p.http_address = server.advertised_address();
  p.holds_replicas = !settings.bridge;
  p.asked = &calls;
  p.given_up = [this](partition_id partition, std::uint64_t number) {
    replicas.checkpoints().given_up(partition, number);
  };
  p.replicas = [this] { return replicas.statuses().all(); };
  p.status = [this] { return health.status(); };
  cluster_storage->attach(std::move(p));
  return *cluster_storage;
}

std::vector<log_index> node::components::applied_indexes() {
  std::vector<log_index> applied;
  for (const auto& replica : replicas.statuses().all())
    applied.push_back(replica.applied);
  return applied;
}

/// Collects the inputs of the admission rate that do not come from the event itself.
void node::components::read_node(event_number event, admission::sale_reading& r) const {
  auto usage = resources.usage();
  auto replica = replicas.statuses().of(routes.partition_of(event));
  auto view = models.find(event);
  auto plan = view ? view->summary() : nullptr;
  r.is_provider_away = plan && !plan->definition().pays_externally() &&
                       peers.payments_away_since(plan->definition().payment).has_value();
  r.load_percent = usage.load_percent;
  r.payment_took = payments.recent_step_duration();
  r.is_shop_well = usage.is_shop_healthy;
  r.is_moving = replica && replica->moving_slots > 0;
}

void node::components::start() {
  server.attach(routes, models,
                {.version = version::program_version(),
                 .name = who.name,
                 .is_test = who.is_test,
                 .webhook_hosts = settings.webhook_hosts,
                 .health = &health,
                 .cluster = &admin,
                 .reports = &reports,
                 .analytics = &timelines,
                 .customers = &customers,
                 .backups = &backups,
                 .inspection = &inspection,
                 .alerts = &alerting,
                 .log_levels = &log_levels,
                 .erasures = &erasures,
                 .feed = &feed,
                 .downloads = &pools.downloads,
                 .cards = &payments.cards(),
                 .accounts = &payments.accounts(),
                 .buyers = &buyers,
                 .logins = logins.clients(),
                 .mail = &consumers,
                 .derived = &derived});
  jobs.every(milliseconds{250}, "rate limits", [this](auto) { abuse.tick(); });
  jobs.every(std::chrono::seconds{1}, "audits and consumers", [this, has_started = false](auto) mutable {
    has_started = has_started || diagnosis::has_started(health.observe_readiness());
    if (!has_started)
      return;
    audits.tick();
    erasures.tick();
    consumers.look();
    logins.look();
  });
  replicas.start(
      sale_actors.system(), payments, [this] { feed_pages.records_appended(); }, log_backup.start());
  if (!settings.bridge)
    indexes.start(pools.reads);
  peers.start();
  server.start();
  resources.watch_certificates();
  store_health.start();
  jobs.start();
}

/// Requests are served until leadership has moved. The log and the store stop last.
void node::components::stop() {
  if (is_stopped.exchange(true))
    return;
  health.mark_stopping();
  folder.begin_stop();
  peers.stop_deciding();
  jobs.stop();
  startup.stop();
  shared.stop();
  store_health.stop();
  audits.stop();    // its warm-up check uses the mail sender
  consumers.stop(); // while webhook senders can still report their progress
  replicas.transfer_leadership();
  server.stop();
  calls.stop();
  commands.stop();
  erasures.stop();
  customers.stop();
  buyers.stop();
  logins.stop();
  timelines.stop();
  indexes.stop();
  feed.stop();
  scheduled_backups.stop();
  backups.stop();
  alerting.stop();
  pools.stop_shared_queues();
  resources.stop();
  idle.stop();
  replicas.take_checkpoints();
  budget.gate().stop();
  payments.stop();
  peers.stop();
  replicas.stop();
  log_backup.stop();
  payments.release_actor();
  sale_actors.stop();
  cluster_storage.reset();
  folder.close();
  logging::info("node.stopped data={}", settings.data.string());
}

node::node(const config& settings, std::function<void()> restart, std::function<void()> restart_at_once)
    : components_{std::make_unique<components>(settings, std::move(restart), std::move(restart_at_once))} {
  components_->start();
}

node::~node() {
  stop();
}

void node::stop() {
  components_->stop();
}

void node::reload_certificates() {
  components_->resources.reload_certificates();
  components_->payments.reload_secrets();
}

std::uint16_t node::port() const {
  return components_->server.endpoint().port();
}

actors::router& node::routes() {
  return components_->routes;
}

views::read_models& node::models() {
  return components_->models;
}

} // namespace sluice::node
