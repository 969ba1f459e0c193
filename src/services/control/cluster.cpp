#include "services/control/cluster.hpp"

#include "domain/model/feature_level.hpp"
#include "services/control/action_runner.hpp"
#include "services/control/cluster_observer.hpp"
#include "services/control/controller.hpp"
#include "services/control/event_locator.hpp"
#include "services/control/join_requests.hpp"
#include "services/control/local_partitions.hpp"
#include "services/control/policy/capacity.hpp"

#include <algorithm>
#include <utility>

namespace sluice::control {

// ---- starting and stopping ------------------------------------------------------------------------------------------

cluster::cluster(const cluster_options& settings, storage::log_store& store)
    : settings_{settings}, store_{store}, network_{settings, store}, controller_{std::make_unique<controller_ref>()} {}

cluster::~cluster() {
  stop();
}

void cluster::attach(parts p) {
  parts_ = std::move(p);
  const auto& who = *parts_.who;
  // A node that bootstraps a cluster has no older programs beside it, so its own feature level applies at once.
  published_.raise_feature_level(who.founder && who.cluster.empty() ? domain::feature_level() : who.feature_level);
  published_.set_founding({who.cluster, who.epoch}, false);
  actors::peer_desk::hooks h;
  h.models = parts_.models;
  h.answer = [asked = parts_.asked](const std::string& name, const std::string& text,
                                    std::function<void(std::string)> done) {
    asked->answer(name, text, std::move(done));
  };
  h.given_up = parts_.given_up;
  h.let_in = [this](const link::join_request& request, link::listener::on_joined done) {
    handle_join_request({*parts_.who, *parts_.models, *catalogue_, network_, !settings_.cluster_tls.empty()}, request,
                        std::move(done));
  };
  h.addresses = [this](node_id from, const std::string& addresses) { network_.learn_addresses(from, addresses); };
  desk_ = std::make_unique<actors::peer_desk>(*parts_.routes, parts_.holds_replicas ? &store_ : nullptr, *parts_.pools,
                                              std::move(h));
  parts_.asked->connect(*desk_);
  desk_->connect(network_.links());
  parts_.routes->connect(network_.links());
  catalogue_ = std::make_unique<rpc::catalogue_port>(*parts_.routes);
  observer_ = std::make_unique<cluster_observer>(who.self, network_, *desk_, *parts_.routes, *parts_.models);
  events_ = std::make_unique<event_locator>(*parts_.routes, *parts_.asked);
  answer_operations();
}

void cluster::start() {
  runner_ = std::make_unique<action_runner>(action_runner::parts{.who = *parts_.who,
                                                                 .is_bridge = settings_.bridge,
                                                                 .http_address = parts_.http_address,
                                                                 .zone = settings_.zone,
                                                                 .store = store_,
                                                                 .network = network_,
                                                                 .transport = *desk_,
                                                                 .routes = *parts_.routes,
                                                                 .catalogue = *catalogue_,
                                                                 .observer = *observer_,
                                                                 .events = *events_,
                                                                 .published = published_,
                                                                 .replicas = parts_.replicas,
                                                                 .status = parts_.status});
  controller_port* port = runner_.get();
  auto spawned = parts_.system->spawn<caf::detached>(controller, port, runner_->load_policies());
  running_controller_ = caf::actor_cast<caf::actor>(spawned);
  *controller_ = controller_ref{spawned.address()};
  network_.start(*parts_.who, *desk_, [this] { controller_->send(peer_connected{}); });
  // Last, so that the peers from the store cannot overwrite those that the controller takes from the catalogue.
  controller_->send(start_controller{});
}

void cluster::stop_deciding() {
  controller_->send(control::stop_deciding{});
}

bool cluster::hand_over_all(const std::vector<partition::status>& seen) {
  auto replicas = local_replicas(seen);
  auto led = transferable_partitions(replicas);
  auto view = observer_->view();
  for (auto partition : led)
    tell_partition(*parts_.routes, partition, actors::hand_over{successor_of(view, replicas, partition)});
  return led.empty();
}

void cluster::stop() {
  if (auto running = std::exchange(running_controller_, caf::actor{})) {
    controller_->send(stop_controller{});
    caf::scoped_actor waiter{*parts_.system};
    waiter->wait_for(running);
  }
  network_.links().stop();
  if (desk_)
    desk_->stop();
}

// ---- the state of the cluster ---------------------------------------------------------------------------------------

bool cluster::is_removed() const {
  return network_.is_removed() ||
         is_listed_as_removed(*parts_.models->catalogue(), parts_.who->founding_epoch, parts_.who->self);
}

bool cluster::leads(event_number event) const {
  return parts_.routes->leader_of(parts_.routes->partition_of(event)) == parts_.who->self;
}

std::vector<node_id> cluster::reachable_others() const {
  std::vector<node_id> others;
  for (auto catalogue = parts_.models->catalogue(); const auto& n : catalogue->nodes)
    if (n.id != parts_.who->self && n.state != domain::node_state::removed && lines().is_open(n.id))
      others.push_back(n.id);
  return others;
}

bool cluster::stands_still(event_number event) const {
  return published_.is_leaderless(parts_.routes->partition_of(event));
}

std::string cluster::standing_still() const {
  constexpr std::size_t events_text_max = 200;
  auto partitions = leaderless();
  if (partitions.empty())
    return {};
  std::string events;
  for (auto catalogue = parts_.models->catalogue(); const auto& e : catalogue->events)
    if (e.defined && partitions.contains(parts_.routes->partition_of(e.number).value) &&
        events.size() < events_text_max)
      events += (events.empty() ? " (events: " : ", ") + e.slug;
  return "no leader for partitions " + comma_separated(partitions) + (events.empty() ? "" : events + ")") +
         ": their events stand still until a majority of their voters is running; see: sluicectl cluster status";
}

/// Only leaders charge, and the node that has received a card number.
std::optional<wall_time> cluster::payments_away_since(const std::string& account) const {
  std::int64_t first = 0;
  for (const auto& [id, status] : observer_->fresh_statuses()) {
    const auto& replicas = status->replicas();
    bool charges = id == parts_.who->self ||
                   std::any_of(replicas.begin(), replicas.end(), [](const auto& r) { return r.leading(); });
    auto since = account.empty() ? status->payments_away_since_ms() : 0;
    for (const auto& reported : status->accounts())
      if (reported.name() == account)
        since = reported.unreachable_since_ms();
    if (charges && since > 0 && (first == 0 || since < first))
      first = since;
  }
  return first == 0 ? std::nullopt : std::make_optional(wall_time_from_ms(first));
}

void cluster::note_full_nodes(std::vector<std::atomic<bool>>& partitions) const {
  auto full = full_partitions(observer_->view());
  for (std::size_t p = 0; p < full.size() && p < partitions.size(); ++p)
    if (full[p].has_value()) // without a report of its leader, the flag keeps its value
      partitions[p] = *full[p];
}

} // namespace sluice::control
