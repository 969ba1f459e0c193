#include "node/node.hpp"

#include "actors/entity_shell.hpp"
#include "codec/message.hpp"
#include "control/backup.hpp"
#include "control/private_files.hpp"
#include "control/restore_decision.hpp"
#include "storage/rejoin.hpp"

#include <spdlog/spdlog.h>

#include <fstream>
#include <future>
#include <set>

#include <sys/resource.h>
#include <sys/statvfs.h>

namespace sluice::node {

namespace {

constexpr std::chrono::milliseconds slow_sync{200}; // a log sync that takes this long is logged
constexpr std::size_t provider_connections_max = 1'024;

/// Deadlines are told in wall time through the difference of the two clocks, so a reading that was interrupted is repeated.
partition::reading read_clocks() {
  using std::chrono::microseconds;
  using std::chrono::steady_clock;
  constexpr microseconds apart_max{200};
  constexpr int tries_max = 3;
  for (int tries = 1;; ++tries) {
    auto steady = steady_clock::now();
    auto wall = std::chrono::system_clock::now();
    if (steady_clock::now() - steady <= apart_max || tries == tries_max)
      return {host_time{std::chrono::duration_cast<microseconds>(steady.time_since_epoch())},
              std::chrono::time_point_cast<milliseconds>(wall)};
  }
}

/// Passes charges from the partitions to the payment desk's actor.
class desk_port final : public actors::effect_port {
public:
  explicit desk_port(actors::payment_desk_actor desk) : desk_{std::move(desk)} {}

  void start(partition_id partition, std::vector<partition::effect_out> effects) override {
    caf::anon_send(desk_, actors::start_charges{partition, std::make_shared<const std::vector<partition::effect_out>>(
                                                               std::move(effects))});
  }

  void leave(partition_id partition) override { caf::anon_send(desk_, actors::leave_charges{partition, {}}); }

  void leave(partition_id partition, const std::vector<event_number>& groups) override {
    caf::anon_send(desk_, actors::leave_charges{partition, groups});
  }

private:
  actors::payment_desk_actor desk_;
};

} // namespace

node::node(const config& settings) : config_{settings} {
  auto at = link::endpoint_from(config_.listen);
  if (!config_.tls_certificate.empty()) {
    try {
      edge_.tls = std::make_shared<http::edge_tls>(config_.tls_certificate, config_.tls_key);
    } catch (const std::runtime_error& e) {
      throw start_failure{e.what()};
    }
  } else if (!at.address().is_loopback()) {
    spdlog::warn("node.exposed listen={} tls=off: clients connect unencrypted; give --tls-cert and --tls-key, or put a "
                 "TLS proxy in front",
                 config_.listen);
  }
  edge_.insecure_admin = config_.insecure_admin;
  if (config_.limits.connections_max == 0) {
    rlimit files{};
    getrlimit(RLIMIT_NOFILE, &files);
    constexpr rlim_t reserve = 512 + provider_connections_max; // for the store, the log and the provider
    config_.limits.connections_max = files.rlim_cur > 2 * reserve ? files.rlim_cur - reserve : files.rlim_cur / 2;
  }
  edge_.limits = config_.limits;
  // Bind before anything else: a port in use is the most likely mistake, and nothing on disk has changed yet.
  auto threads = config_.io_threads ? config_.io_threads : std::max(1u, std::thread::hardware_concurrency() / 2);
  try {
    http::require_free(at);
    for (unsigned i = 0; i < threads; ++i) {
      io_threads_.push_back(std::make_unique<http::io_thread>(edge_, at));
      at = io_threads_.front()->endpoint();
    }
  } catch (const boost::system::system_error& e) {
    throw start_failure{"cannot listen on " + config_.listen + ": " + e.code().message() +
                        "; free the address, or give another --listen"};
  }
  open_store();
  start_actors();
  start_edge();
  if (edge_.tls)
    certificates_.add(config_.tls_certificate, [this] { return edge_.tls->reload(); });
  if (!config_.cluster_tls.empty())
    certificates_.add(config_.cluster_tls.certificate, [this] { return cluster_->renew_tls(); });
  watch_ = std::thread{[this] { watch(); }};
}

node::~node() {
  stop();
}

void node::reload_certificates() {
  certificates_.look(read_clocks().wall, true);
}

std::uint16_t node::port() const {
  return io_threads_.front()->endpoint().port();
}

// ---- building -------------------------------------------------------------------------------------------------------

void node::open_store() {
  folder_.emplace(config_.data);
  if (auto open = close_to_others(config_.data, backup_folder()); open > 0)
    spdlog::info("node.closed-to-others data={} paths={}: other users could read them until now", config_.data.string(),
                 open);
  if (auto wrong = not_for_us(config_.data); !wrong.empty())
    throw start_failure{"cannot use " + wrong +
                        "; change the owner of the data folder and everything in it to the user this node runs as"};

  struct statvfs disk {};

  constexpr std::uint64_t least = 4 * 1024 * 1024; // RocksDB cannot cope with a full disk while it opens
  if (::statvfs(config_.data.c_str(), &disk) == 0 && disk.f_bavail * disk.f_frsize < least)
    throw start_failure{"less than 4 MiB is free on the disk of " + config_.data.string() +
                        "; free some and start again"};
  storage::rocks_settings s;
  s.folder = config_.data;
  store_ = std::make_unique<storage::rocks_store>(s);
  if (store_->has_lost_records())
    know_who_we_are();
  restore();
  if (store_->get_fact("restoring") && !store_->get_fact("node"))
    throw start_failure{"a restore into " + config_.data.string() +
                        " was interrupted: run it again with --restore, or start with an empty folder"};
  std::error_code ignored;
  std::filesystem::remove(config_.data / restore_begun, ignored);
  if (config_.exit_after_restore)
    throw finished{"restored: start the node as usual, then run `sluicectl reconcile` for each event"};
  if (!config_.recover_unsafe.empty())
    recover_unsafe(*store_, config_.recover_unsafe); // always throws, so the node does not go on to serve
  cluster_ = std::make_unique<cluster>(config_, *store_);
  auto listens = config_.listen.substr(0, config_.listen.rfind(':') + 1) + std::to_string(port());
  http_address_ = config_.http_address.empty() ? listens : config_.http_address;
  identity_ = load_identity(*store_, config_, cluster_->peer_address(), http_address_);
  begins_ = identity_.cluster.empty();
  if (identity_.founding_epoch > 1 && identity_.epoch < identity_.founding_epoch) {
    store_->put_fact(uncompared_fact, "1");
    empty_shelf();
  }
  is_restored_ = store_->get_fact(uncompared_fact) == "1";
  home_folder folder{config_.data, *store_};
  disk_lock_ = std::make_unique<disk_lock>(identity_.disk);
  if (disk_lock_->is_taken())
    folder.refuse();
  cluster_->look_for_twin(identity_, folder);
}

/// History and archives may come from entries that no longer count.
void node::empty_shelf() {
  store_->erase({});
  store_->flush();
}

/// After records of the store were lost: without these facts the node would take itself for a new one.
void node::know_who_we_are() {
  for (const auto* fact : {"disk", "name", "node", "partitions", "starts"})
    if (!store_->get_fact(fact))
      throw start_failure{
          "storage: records of the log in " + config_.data.string() +
          " are damaged, and with them who this node is; replace it (`sluicectl cluster replace`), or restore a "
          "backup where it was the only one"};
  // Others drop what a process of before says: the number must not fall back.
  constexpr std::uint64_t starts_lost_at_most = 1'000;
  store_->put_fact("starts", std::to_string(std::stoull(*store_->get_fact("starts")) + starts_lost_at_most));
}

/// Restores a backup if this start is meant to.
void node::restore() {
  using action = restore_decision::action;
  auto decision = decide_restore({.on_command_line = !config_.restore.empty(),
                                  .in_file = !config_.restore_in_file.empty(),
                                  .exits_after = config_.exit_after_restore,
                                  .joins = !config_.join.empty(),
                                  .has_data = store_->get_fact("node").has_value()});
  if (decision.what == action::refuse)
    throw start_failure{decision.message};
  if (decision.what == action::ignore)
    spdlog::warn("node.restore-ignored from={}: {}",
                 config_.restore.empty() ? config_.restore_in_file : config_.restore, decision.message);
  if (decision.what != action::restore)
    return;
  // Tells sluicectl that this folder belongs to no node yet, although it is not empty.
  std::ofstream{config_.data / restore_begun} << config_.restore << '\n';
  try {
    restore_backup(*store_, config_.restore, config_.name);
  } catch (const std::runtime_error& e) {
    throw start_failure{"cannot restore: " + std::string{e.what()}};
  }
  spdlog::warn(
      "node.restored from={} data={}: this is a new cluster, with a new admin key and new tokens. Stop the old cluster. "
      "What was paid for after the backup is asked of the payment provider (sluicectl reconcile); free bookings made since are lost",
      config_.restore, config_.data.string());
}

void node::start_actors() {
  caf_config_ = std::make_unique<caf::actor_system_config>();
  // Measured on few cores: one global job queue is much faster than work stealing, and idle workers cost wake-ups.
  auto workers = config_.workers ? config_.workers : std::max(1u, std::thread::hardware_concurrency() - 1);
  caf_config_->set("scheduler.policy", caf::atom("sharing"));
  caf_config_->set("scheduler.max-threads", static_cast<std::int64_t>(workers));
  caf_ = std::make_unique<caf::actor_system>(*caf_config_);
  routes_ = std::make_unique<actors::cluster_router>(identity_.self, identity_.incarnation, identity_.partitions);
  questions_ = std::make_unique<questions>(identity_.self, *routes_);
  event_port_ = std::make_unique<event_port>(*routes_);
  presence_ = std::make_unique<presence_watch>(presence_watch::parts{
      &models_, event_port_.get(), questions_.get(), identity_.self, [this] { return cluster_->reachable_others(); }});
  outflow_ = std::make_unique<outflow_watch>(
      outflow_watch::parts{event_port_.get(), [this](event_number event, sale_reading& r) { read_node(event, r); }});
  order_ = std::make_unique<order_watch>(
      order_watch::parts{&models_, event_port_.get(), [this] { return bridge_services_->secrets(); },
                         [this](event_number event, auto done, auto read) { read_feed(event, done, read); }});
  visits_ = std::make_unique<visit_watch>(*event_port_);
  edge_watch_ = std::make_unique<edge_watch>(
      edge_watch::parts{questions_.get(), &models_, config_.name,
                        [this] { return bridge_services_ ? &bridge_services_->abuse : nullptr; },
                        [this] { return cluster_->reachable_others(); }, identity_.self,
                        [this](const auto& deed) { cluster_->note(deed); }});
  answer_questions();
  start_feed();
  start_writers();
  cluster::parts parts;
  parts.who = &identity_;
  parts.system = caf_.get();
  parts.routes = routes_.get();
  parts.models = &models_;
  parts.http_address = http_address_;
  parts.holds_replicas = !config_.bridge;
  parts.asked = questions_.get();
  parts.given_up = [this](partition_id partition, std::uint64_t number) { checkpoints_->given_up(partition, number); };
  parts.replicas = [this] { return seen(); };
  parts.status = [this] { return own_status(); };
  cluster_->attach(std::move(parts));
  start_desk();
  if (!config_.bridge)
    start_partitions();
  start_history();
  cluster_->start();
}

void node::start_writers() {
  // The callbacks below use `partitions_`, which is filled later: no write completes before an actor has begun it.
  log_ = std::make_unique<storage::log_writer>(*store_, [this](const std::vector<storage::durable>& done) {
    if (!done.empty() && done.front().took >= slow_sync)
      spdlog::warn(
          "storage.slow-sync took-ms={} data={}: the disk is slow, and every answer waits for it; check whether it is "
          "shared or failing",
          done.front().took / std::chrono::milliseconds{1}, config_.data.string());
    for (const auto& d : done) {
      if (d.attempt != 0) {
        checkpoints_->begun(d.partition, d.attempt);
        cluster_->desk().begun(d.partition, d.attempt);
      }
      if (d.installed)
        checkpoints_->installed(d.partition);
      if (d.write_id != 0 || d.checkpoint != 0)
        caf::anon_send(partitions_[d.partition.value], actors::became_durable{d.write_id, d.checkpoint, d.took});
    }
  });
  checkpoints_ = std::make_unique<storage::checkpoint_writer>(
      *store_, *log_,
      [this](partition_id partition, std::uint64_t checkpoint) {
        caf::anon_send(partitions_[partition.value], actors::flushed{checkpoint});
      },
      config_.checkpoint_mib_per_second * 1024 * 1024);
}

void node::start_desk() {
  http::provider_client::settings s;
  s.at = *host_port_from(config_.payment_provider);
  // Each open request to the provider needs its own connection, and a bank may take a minute to answer.
  s.connections_max = std::clamp<std::size_t>(config_.limits.connections_max / 8, 64, provider_connections_max);
  provider_ = std::make_unique<http::provider_client>(s);
  provider_front_ = std::make_unique<provider_front>(*provider_, models_);
  cards_ = std::make_unique<actors::card_keeper>(
      identity_.self, *provider_front_, [this](node_id to, const std::string& what, milliseconds patience, auto done) {
        questions_->ask(to, question::charge_kept{what}, std::move(done), patience);
      });
  settlement_ = std::make_unique<actors::settlement>(*routes_);
  desk_ = caf_->spawn(
      actors::payment_desk, cards_.get(), [this](partition::proposal p) { settlement_->propose(std::move(p)); },
      actors::desk_settings{}, &desk_figures_);
  settlement_->attach(desk_);
  effects_ = std::make_unique<desk_port>(desk_);
}

void node::start_partitions() {
  actors::partition_services shared;
  shared.store = store_.get();
  shared.log = log_.get();
  shared.checkpoints = checkpoints_.get();
  shared.routes = routes_.get();
  shared.publications = &cluster_->desk();
  shared.effects = effects_.get();
  shared.peers = &cluster_->desk();
  shared.clock = [this] {
    auto now = read_clocks();
    now.level = cluster_->feature_level();
    return now;
  };
  shared.role_changed = [](partition_id partition, const raft::role_changed& role) {
    spdlog::debug("partition.role partition={} role={} term={} leader={}", partition.value, static_cast<int>(role.role),
                  role.term, role.leader.value);
  };
  partitions_.resize(identity_.partitions);
  if (store_->has_lost_records())
    copy_everything_again();
  for (std::uint32_t p = 0; p < identity_.partitions; ++p) {
    auto found = recover({p});
    checkpoints_->installed({p}); // deletes what earlier processes left of other checkpoints
    // lazy_init keeps the actor from writing before `spawn` returns: a completed write looks it up in `partitions_`.
    partitions_[p] = caf::actor_cast<actors::partition_actor>(
        caf_->spawn<actors::partition_host, caf::lazy_init>(partition_config({p}), std::move(found), shared));
  }
  for (std::uint32_t p = 0; p < identity_.partitions; ++p)
    routes_->local().attach({p}, partitions_[p]);
  for (const auto& p : partitions_)
    caf::anon_send(p, actors::look_inside{[](const partition::core&) {}}); // the first message starts the actor
}

partition::config node::partition_config(partition_id partition) const {
  partition::config c;
  c.partition = partition;
  c.consensus.self = identity_.self;
  c.consensus.seed = identity_.incarnation + partition.value;
  c.assigned = [map = routes_->assigned()](event_number event) { return map.of_event(event); };
  // Only until the founding is complete: by then every partition has applied this step, and nodes with older programs,
  // which do not know it, may join.
  if (!identity_.founded || identity_.epoch < identity_.founding_epoch) {
    c.founding = identity_.founding_epoch;
    c.lost = identity_.lost;
  }
  c.pulse = codec::encode(domain::pulse{});
  c.checkpoint_log_bytes = config_.checkpoint_log_mib * 1024 * 1024;
  c.entities.active_sessions_max = config_.active_sessions_max;
  return c;
}

/// Records of an older file of the store's log are damaged, whichever partitions' they are: replicas that others have, too, are
/// deleted and rejoin like those whose log was lost. One that only this node has may stay if its log is whole, as nobody else
/// ever wrote to it. Nothing is touched unless all of them can go on, and what is deleted is kept aside.
void node::copy_everything_again() {
  std::vector<std::pair<partition_id, storage::recovered>> shared;
  std::vector<storage::log_batch> stays;
  std::set<std::uint32_t> lost;
  for (std::uint32_t p = 0; p < identity_.partitions; ++p) {
    auto found = store_->recover({p});
    if (!found.checkpoint && found.log.empty())
      continue;
    auto members = actors::members_of(actors::start_from(found, {}, false).consensus);
    bool is_alone = members.voters.size() <= 1 && !(found.vote && found.vote->rejoining);
    if (!is_alone && !identity_.peers.empty())
      shared.emplace_back(partition_id{p}, std::move(found));
    else if (found.damage)
      lost.insert(p);
    else {
      auto& stay = stays.emplace_back();
      stay.partition = {p};
      stay.checkpoint_attempt = found.attempts;
    }
  }
  if (!lost.empty())
    throw start_failure{
        "storage: records of the log in " + config_.data.string() + " are damaged, and no other node has a copy of " +
        std::to_string(lost.size()) +
        " partitions; restore a backup into a new folder (`sluicectl backup restore`). This one stays as it is"};
  if (!shared.empty()) {
    spdlog::warn(
        "storage.damaged data={} partitions={}: records of its log are damaged; everything is copied from the other nodes "
        "again, and what there was is kept in {} until you delete it. Check the disk",
        config_.data.string(), shared.size(), store_->keep_copy().string());
    for (const auto& [partition, found] : shared)
      store_->write({storage::forget_everything(partition, found)});
  }
  if (!stays.empty())
    store_->write(stays);
  store_->forgive_lost_records();
}

/// Deletes a replica whose state differed from that of most voters. It then rejoins like one whose log was lost.
void node::forget_untrue(partition_id partition) {
  auto found = store_->recover(partition);
  store_->write({storage::forget_everything(partition, found)});
  empty_shelf();
  store_->put_fact(actors::untrue_fact(partition), "");
  spdlog::warn(
      "partition.forgotten partition={} term={} index={}: its data differed from the other voters' and was deleted; it "
      "is copied from them again",
      partition.value, found.vote ? found.vote->term : 0, found.log.empty() ? 0 : found.log.back().index);
}

/// Reads a replica's state from disk. One that lost part of its log must not vote and rejoins as a learner. Throws
/// start_failure if it was the only voter, since there is no other replica to learn from.
partition::start node::recover(partition_id partition) {
  if (store_->get_fact(actors::untrue_fact(partition)) == "1")
    forget_untrue(partition);
  auto found = store_->recover(partition);
  raft::membership bootstrap;
  if (identity_.founder && !storage::has_forgotten(found))
    bootstrap.voters = {identity_.self};
  auto is_new = !found.vote && !found.checkpoint && found.log.empty();
  bool may_vote = !found.damage && !(is_new && identity_.generation > 1);
  auto start = actors::start_from(found, bootstrap, may_vote);
  if (!found.damage)
    return start;
  auto members = actors::members_of(start.consensus);
  bool was_one_of_many = found.vote && found.vote->rejoining;
  if (members.voters.size() <= 1 && !was_one_of_many)
    throw start_failure{"storage: " + *found.damage + " in " + config_.data.string() +
                        "; no other node has a copy: restore a backup into a new folder (`sluicectl backup restore`)"};
  spdlog::warn("partition.damaged partition={} term={} index={} why={}: it is copied from the other nodes again; check "
               "the disk",
               partition.value, found.vote ? found.vote->term : 0, found.log.empty() ? 0 : found.log.back().index,
               *found.damage);
  storage::cut_damage(*store_, partition, found);
  return start;
}

void node::start_edge() {
  edge_.crowded_partitions = std::vector<std::atomic<bool>>(identity_.partitions);
  pushes_ = std::make_unique<http::push_hub>(edge_, models_);
  bridge_services_ = std::make_unique<http::bridge_services>(edge_, *routes_, models_, *pushes_, services());
  if (const auto& wanted = config_.challenges; !wanted.name.empty()) {
    auto settings = wanted;
    settings.warn = [](const std::string& what) { spdlog::warn("{}", what); };
    bridge_services_->abuse.provider = std::make_shared<http::challenge_provider>(std::move(settings));
  }
  pushes_->start(*routes_, bridge_services_->in_flight);
  for (auto& thread : io_threads_) {
    bridges_.push_back(std::make_unique<http::bridge>(*thread, *bridge_services_));
    thread->set_handler(*bridges_.back());
  }
  for (std::size_t i = 0; i < io_threads_.size(); ++i)
    io_threads_[i]->start("http-" + std::to_string(i));
}

// ---- stopping -------------------------------------------------------------------------------------------------------

void node::stop() {
  if (stopping_.exchange(true))
    return;
  cluster_->stop_deciding();
  stop_wake_.notify_all();
  if (watch_.joinable())
    watch_.join();
  consumers_->stop(); // while senders can still report
  hand_over();
  finish_requests();
  for (auto& thread : io_threads_)
    thread->stop();
  pushes_->stop();
  for (auto& thread : io_threads_)
    thread->join();
  questions_->stop();
  stop_feed();
  backups_.stop();
  inspector_.stop();
  pages_.stop();
  health_.stop();
  save_all();
  provider_->stop();
  settlement_->attach({});
  caf::anon_send(desk_, actors::stop_desk{});
  cluster_->stop();
  routes_->local().detach_all();
  stop_partitions();
  log_->stop();
  checkpoints_->stop();
  partitions_.clear();
  effects_.reset();
  desk_ = actors::payment_desk_actor{};
  bridges_.clear();
  pushes_.reset();
  caf_.reset();
  cluster_.reset();
  store_.reset();
  spdlog::info("node.stopped data={}", config_.data.string());
}

/// Hands leadership to other nodes while this one still serves requests, so that nobody has to wait for an election.
void node::hand_over() {
  auto until = std::chrono::steady_clock::now() + std::chrono::seconds{3};
  for (bool done = false; !done && std::chrono::steady_clock::now() < until;) {
    look_at_partitions();
    done = cluster_->hand_over_all(seen());
    if (!done)
      std::this_thread::sleep_for(milliseconds{50});
  }
}

/// Lets open requests finish for up to 2 s. A connection is closed after its answer, an idle one after 250 ms.
void node::finish_requests() {
  for (auto& thread : io_threads_)
    thread->drain();
  auto began = std::chrono::steady_clock::now();
  while (edge_.figures.connections > 0 && std::chrono::steady_clock::now() - began < std::chrono::seconds{2}) {
    std::this_thread::sleep_for(milliseconds{20});
    if (std::chrono::steady_clock::now() - began > milliseconds{250})
      for (auto& thread : io_threads_)
        thread->close_idle();
  }
}

/// Takes a checkpoint of every partition, so that the next start replays no log. Waits 5 s at most: the log has it all.
void node::save_all() {
  for (const auto& p : partitions_)
    caf::anon_send(p, actors::checkpoint_please{});
  auto until = std::chrono::steady_clock::now() + std::chrono::seconds{5};
  for (bool busy = true; busy && std::chrono::steady_clock::now() < until;) {
    std::this_thread::sleep_for(milliseconds{10});
    look_at_partitions();
    auto all = seen();
    busy = std::any_of(all.begin(), all.end(), [](const auto& s) { return s.checkpointing; });
  }
}

void node::stop_partitions() {
  if (partitions_.empty())
    return;

  struct count {
    std::promise<void> all;
    std::atomic<std::size_t> missing;
  };

  auto left = std::make_shared<count>(); // shared: a late partition may count down after the wait below has timed out
  left->missing = partitions_.size();
  auto count_down = [left] {
    if (--left->missing == 0)
      left->all.set_value();
  };
  for (const auto& p : partitions_)
    caf::anon_send(p, actors::stop_partition{count_down});
  left->all.get_future().wait_for(std::chrono::seconds{5});
}

} // namespace sluice::node
