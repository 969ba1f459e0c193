// What a running node looks at again and again, and whether it is ready.
#include "node/node.hpp"

#include "codec/times.hpp"
#include "control/backup.hpp"
#include "core/assert.hpp"
#include "net/health_call.hpp"
#include "node/memory_pressure.hpp"

#include <spdlog/spdlog.h>

#include <future>

#include <pthread.h>
#include <sys/resource.h>

namespace sluice::node {

namespace {

std::chrono::microseconds cpu_used() {
  rusage used{};
  getrusage(RUSAGE_SELF, &used);
  auto in_us = [](const timeval& t) { return std::chrono::seconds{t.tv_sec} + std::chrono::microseconds{t.tv_usec}; };
  return in_us(used.ru_utime) + in_us(used.ru_stime);
}

} // namespace

/// A restored cluster gives no tokens, and so sells nothing, until it has asked the provider what was sold after its backup.
bool node::awaits_comparison() {
  if (is_restored_ && !stopping_ && partitions_not_ready().empty() && events_not_loaded().empty() &&
      reconciler_->has_compared_all(store_->get_fact(unlisted_fact) == "1")) {
    store_->put_fact(uncompared_fact, "");
    store_->put_fact(unlisted_fact, "");
    is_restored_ = false;
  }
  return is_restored_;
}

void node::take_over_secrets() {
  auto shared = models_.catalogue();
  if (!shared->founded || shared->epoch < identity_.founding_epoch || shared->wrapped_keys == taken_keys_ ||
      awaits_comparison())
    return;
  if (!cluster_->follows(*shared))
    return;
  taken_keys_ = shared->wrapped_keys;
  auto opened = http::unseal(identity_.seal_key, shared->wrapped_keys);
  auto ring = opened ? http::key_ring::parse(*opened) : std::nullopt;
  if (!ring)
    fail_stop("cluster.key does not belong to this data folder", __FILE__, __LINE__,
              "put back the one the cluster was founded with");
  bridge_services_->set_secrets({shared->cluster_id,
                                 shared->epoch,
                                 std::make_shared<const http::key_ring>(std::move(*ring)),
                                 {identity_.seal_key}});
  if (!identity_.founded) {
    identity_.founded = true;
    spdlog::info("cluster.founded id={} admin-key={}", shared->cluster_id, (config_.data / "admin.key").string());
  }
}

void node::watch() {
  pthread_setname_np(pthread_self(), "watch");
  auto cores = std::max(1u, std::thread::hardware_concurrency());
  std::chrono::steady_clock::time_point looked_around{};
  std::chrono::steady_clock::time_point looked_at_lines{};
  unsigned looks = 0;
  auto began = std::chrono::steady_clock::now();
  while (!stopping_) {
    load_percent_ = cpu_.percent(std::chrono::steady_clock::now(), cpu_used(), cores);
    look_at_partitions();
    settlement_->tick();
    cards_->tick();
    edge_watch_->tick();
    watch_provider();
    watch_memory();
    if (auto now = std::chrono::steady_clock::now(); now - looked_at_lines >= std::chrono::seconds{1}) {
      looked_at_lines = now;
      watch_lines();
      watch_feed();
      if (++looks % 5 == 0)
        watch_shop();
    }
    constexpr std::chrono::seconds look_around_every{2};
    if (auto now = std::chrono::steady_clock::now(); now - looked_around >= look_around_every) {
      looked_around = now;
      watch_disk();
      certificates_.look(wall_now());
    }
    take_over_secrets();
    if (!serving_ && not_ready().empty()) {
      serving_ = true;
      auto took = std::chrono::duration_cast<milliseconds>(std::chrono::steady_clock::now() - began);
      spdlog::info("node.ready name={} listen={}:{} peers={} partitions={} data={} took-ms={}", identity_.name,
                   io_threads_.front()->endpoint().address().to_string(), port(), cluster_->peer_address(),
                   identity_.partitions, config_.data.string(), took.count());
    }
    std::unique_lock lock{stop_lock_};
    stop_wake_.wait_for(lock, serving_ ? milliseconds{100} : milliseconds{5}, [this] { return stopping_.load(); });
  }
}

void node::watch_lines() {
  presence_->note_nodes();
  for (const auto& event : models_.all()) {
    visits_->look(*event);
    report_unchecked(*event);
    if (!cluster_->leads(event->number()))
      continue;
    presence_->look(event);
    outflow_->look(*event);
    order_->look(event);
  }
}

/// Once the event's partition has a leader again.
void node::report_unchecked(http::event_view& event) {
  auto plan = event.plan();
  if (plan && event.passed_unchecked().has_begun())
    spdlog::warn("gate.open-unchecked event={}: its line has no leader, and its file lets everybody pass meanwhile",
                 plan->definition().id);
  if (!plan || cluster_->stands_still(event.number()))
    return;
  auto record = event.passed_unchecked().take();
  if (!record)
    return;
  constexpr std::size_t named_max = 3;
  std::string clients;
  std::size_t named = 0;
  for (auto it = record->clients.begin(); it != record->clients.end() && named < named_max; ++it, ++named)
    clients += (named == 0 ? "" : ", ") + *it;
  if (named < record->clients.size())
    clients += " and others";
  cluster_->note({"the gate let everybody pass", plan->definition().id,
                  std::to_string(record->requests) + " requests from " + codec::to_text(record->since) + " to " +
                      codec::to_text(record->last) + ", while the partition had no leader: " + clients,
                  identity_.name, http::sha256_hex(identity_.name + codec::to_text(record->since)).substr(0, 32)});
}

void node::read_node(event_number event, sale_reading& r) const {
  r.is_provider_away = cluster_->payments_away_since().has_value();
  r.load_percent = load_percent_;
  constexpr std::chrono::minutes lately{1}; // without payments nobody knows how long one takes
  bool is_known = std::chrono::steady_clock::now() - desk_figures_.last.load() < lately;
  r.payment_took = milliseconds{is_known ? desk_figures_.took_ms.load() : 0};
  r.is_shop_well = is_shop_well_;
  auto all = seen();
  auto partition = routes_->partition_of(event).value;
  r.is_moving = partition < all.size() && all[partition].moving_slots > 0;
}

/// Every five seconds, beside all else: it may take as long to answer.
void node::watch_shop() {
  constexpr std::chrono::seconds patience{3};
  auto address = web_address::from(config_.sale_health);
  if (!address)
    return;
  health_.run(
      [this, address = *address, patience] {
        bool is_well_now = is_well(address, patience);
        if (is_shop_well_.exchange(is_well_now) != is_well_now)
          spdlog::warn("node.sale-health address={} {}", config_.sale_health,
                       is_well_now ? "well=true"
                                   : "well=false: lines with `adaptive` slow down until it answers 2xx again");
      },
      1);
}

void node::watch_provider() {
  auto away = provider_->away_since();
  if (away && !provider_away_since_)
    spdlog::warn("payments.provider-away provider={} since={}: payments wait or fail, and holds still lapse on time; "
                 "check the provider and the network",
                 config_.payment_provider, codec::to_text(*away));
  if (!away && provider_away_since_)
    spdlog::info("payments.provider-back provider={} away-since={}", config_.payment_provider,
                 codec::to_text(*provider_away_since_));
  provider_away_since_ = away;
}

void node::watch_memory() {
  cluster_->note_full_nodes(edge_.crowded_partitions);
  if (config_.memory_limit_mib == 0)
    return;
  auto used = own_status().memory();
  auto pressure = memory_pressure_of(used, config_.memory_limit_mib * 1024 * 1024, edge_.crowded);
  if (edge_.crowded.exchange(pressure.crowded) != pressure.crowded)
    spdlog::warn("node.memory used-mib={} limit-mib={} {}", used >> 20, config_.memory_limit_mib,
                 pressure.crowded
                     ? "joins=refused: nobody new can join this node's waiting lines; raise --memory-limit-mib, or add "
                       "a node (see: sluicectl cluster advise)"
                     : "joins=taken");
  if (pressure.sleep)
    for (const auto& p : partitions_)
      caf::anon_send(p, actors::shrink_now{});
}

void node::watch_disk() {
  auto room = room_on_disk();
  auto before = disk_;
  disk_ = disk_pressure_of(room.free, room.free + room.used, before.full);
  edge_.disk_full = disk_.full;
  if (disk_.full != before.full)
    spdlog::warn("node.disk free-mib={} {}", room.free >> 20,
                 disk_.full
                     ? "joins=refused: nobody new can join lines led by this node, and it stops when nothing can "
                       "be written; free some space"
                     : "joins=taken");
  else if (disk_.low && !before.low)
    spdlog::warn("node.disk free-mib={}: the disk fills up, and the node stops when it is full; free some space",
                 room.free >> 20);
}

/// What an operator has to know of a node that serves.
std::vector<std::string> node::warnings() const {
  auto all = certificates_.warnings(wall_now());
  for (auto& warning : sale_warnings())
    all.push_back(std::move(warning));
  for (const auto& node : cluster_->missing())
    all.push_back("node " + node + " cannot be reached");
  for (const auto& who : cluster_->turned_away())
    all.push_back(
        "a node is turned away, " + who +
        ". If this cluster was recovered or restored from that one's data, stop it: both sell the same seats");
  if (edge_.crowded)
    all.emplace_back("the memory limit is nearly reached: nobody new can join this node's waiting lines");
  auto room = room_on_disk();
  if (edge_.disk_full || disk_pressure_of(room.free, room.free + room.used, false).low)
    all.push_back("the disk has " + std::to_string(room.free >> 20) + " MiB left" +
                  (edge_.disk_full ? ": nobody new can join lines led by this node" : "") +
                  "; the node stops when it is full");
  return all;
}

std::vector<partition::status> node::seen() const {
  std::lock_guard lock{seen_lock_};
  return seen_;
}

void node::look_at_partitions() {
  struct gathering {
    std::mutex lock;
    std::vector<partition::status> statuses;
    std::size_t missing = 0;
    std::promise<void> all;
  };

  if (partitions_.empty())
    return;
  auto g = std::make_shared<gathering>();
  g->statuses.resize(partitions_.size());
  g->missing = partitions_.size();
  for (std::size_t p = 0; p < partitions_.size(); ++p) {
    auto look = [g, p](const partition::core& core) {
      std::lock_guard lock{g->lock};
      g->statuses[p] = core.status();
      if (--g->missing == 0)
        g->all.set_value();
    };
    caf::anon_send(partitions_[p], actors::look_inside{std::move(look)});
  }
  if (g->all.get_future().wait_for(std::chrono::seconds{2}) != std::future_status::ready)
    return;
  std::lock_guard lock{seen_lock_};
  seen_ = g->statuses;
}

/// Those that stand still for long are a warning, as long as others are served: a load balancer has no better node.
std::vector<std::string> node::partitions_not_ready() const {
  std::vector<std::string> reasons;
  if (!config_.bridge && seen().empty())
    reasons.emplace_back("partitions are starting");
  auto still = cluster_->leaderless();
  for (std::uint32_t p = 0; p < identity_.partitions; ++p)
    if (still.size() == identity_.partitions || (!routes_->leader_of({p}) && !still.contains(p)))
      reasons.push_back("partition " + std::to_string(p) + " has no leader");
  return reasons;
}

std::vector<std::string> node::events_not_loaded() const {
  std::vector<std::string> reasons;
  auto still = cluster_->leaderless();
  for (const auto& entry : models_.not_loaded())
    if (!still.contains(routes_->partition_of(entry.number).value))
      reasons.push_back("event " + entry.slug + " is not loaded yet");
  return reasons;
}

std::vector<std::string> node::not_ready() const {
  if (cluster_->is_removed())
    return {"this node was removed from its cluster"}; // any other reason follows from that
  auto reasons = partitions_not_ready();
  if (stopping_)
    reasons.emplace_back("the node is stopping");
  if (!bridge_services_->secrets())
    reasons.emplace_back(is_restored_ ? "sales are being compared with the payment provider"
                         : begins_    ? "the cluster is not founded yet"
                                      : "the cluster's shared keys have not arrived yet");
  if (!serving_) // once the node serves, an event that is still loading does not make it unready
    for (auto& reason : events_not_loaded())
      reasons.push_back(std::move(reason));
  return reasons;
}

} // namespace sluice::node
