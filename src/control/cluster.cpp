#include "control/cluster.hpp"

#include "auth/tokens.hpp"
#include "cluster/placement.hpp"
#include "codec/message.hpp"
#include "control/folder_lock.hpp"
#include "core/assert.hpp"
#include "core/text_id.hpp"
#include "crypto/crypto.hpp"
#include "domain/feature_level.hpp"
#include "rpc/cluster_admin.hpp"
#include "version/version.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <utility>

namespace sluice::node {

namespace {

constexpr std::chrono::milliseconds place_every{500};
constexpr std::chrono::milliseconds status_every{500};
constexpr std::chrono::seconds balance_every{2};
constexpr std::chrono::seconds settled{10}; // a leader leads this long before balancing may replace it
constexpr std::chrono::seconds reachable_within{2};
constexpr std::chrono::milliseconds remove_patience{1'500};
constexpr std::chrono::seconds leaderless_max{3}; // longer than any election should take
constexpr std::chrono::seconds vacate_after{10};  // much longer than any status or message takes to arrive
constexpr std::chrono::seconds twin_certain{2};   // longer than peers take to notice that a node's host has died
constexpr std::chrono::seconds twin_patience{1};  // timeout for a process that may not exist

constexpr const char* twin_found =
    "another process is running as this node, on a copy of its data folder; together they would sell the same seats "
    "twice. Stop the process on the copy, and delete that folder";

bool is_loopback(const std::string& address) {
  try {
    return link::endpoint_from(address).address().is_loopback();
  } catch (const std::runtime_error&) {
    return false;
  }
}

std::string list_of(const std::set<std::uint32_t>& partitions) {
  std::string list;
  for (auto p : partitions)
    list += (list.empty() ? "" : ", ") + std::to_string(p);
  return list;
}

} // namespace

/// Passes the links' calls on to the desk. The links need a listener from the start; the desk is created later.
class cluster::gate final : public link::listener {
public:
  actors::peer_desk* desk = nullptr;
  std::atomic<bool> is_somebody_new{false}; // a connection opened: that node has no status of this one yet
  std::atomic<bool> is_removed{false};      // another node said so

  void received(node_id from, std::uint64_t incarnation, const std::string& envelope) override {
    desk->received(from, incarnation, envelope);
  }

  void opened(node_id to) override {
    refused_as_twin_.reset();
    desk->opened(to);
    is_somebody_new = true;
  }

  void renewed(node_id from) override { desk->renewed(from); }

  void lost(node_id node) override { desk->lost(node); }

  void turned_away(link::unwelcome why) override {
    if (why == link::unwelcome::removed)
      is_removed = true;
    if (why != link::unwelcome::twin)
      return;
    auto now = clock::now();
    if (!refused_as_twin_)
      refused_as_twin_ = now;
    else if (now - *refused_as_twin_ > twin_certain)
      fail_stop(twin_found, __FILE__, __LINE__, "only one of them may run");
  }

  void asked_to_join(const link::join_request& request, on_joined done) override {
    desk->asked_to_join(request, std::move(done));
  }

private:
  std::optional<clock::time_point> refused_as_twin_; // since when; links' thread only
};

cluster::cluster(const cluster_options& settings, storage::log_store& store)
    : settings_{settings}, store_{store}, gate_{std::make_unique<gate>()} {
  if (settings_.cluster_tls.empty() && !is_loopback(settings_.peer_listen)) {
    if (!settings_.insecure_peers)
      throw start_failure{"nodes on different machines need TLS: give --cluster-ca, --cluster-cert and --cluster-key "
                          "(`sluicectl cluster certs` makes them), or allow unencrypted connections with "
                          "--insecure-peers"};
    spdlog::warn("peer.insecure listen={}: anyone who reaches this port can read and change everything; protect it "
                 "with --cluster-ca, --cluster-cert and --cluster-key",
                 settings_.peer_listen);
  }
  link::settings l;
  l.listen = settings_.peer_listen;
  l.tls = settings_.cluster_tls;
  // With port 0, take the previous start's port again: the other nodes know it.
  auto any_port = l.listen.ends_with(":0");
  auto known = store.get_fact("peer-port");
  try {
    if (any_port && known) {
      l.listen.replace(l.listen.size() - 1, 1, *known);
      try {
        links_ = std::make_unique<link::links>(l, *gate_);
      } catch (const std::runtime_error&) {
        l.listen = settings_.peer_listen; // another process has taken it
      }
    }
    if (!links_)
      links_ = std::make_unique<link::links>(l, *gate_);
  } catch (const std::runtime_error& e) {
    throw start_failure{e.what()};
  }
  peer_address_ = settings_.peer_address;
  if (peer_address_.empty())
    peer_address_ =
        settings_.peer_listen.substr(0, settings_.peer_listen.rfind(':') + 1) + std::to_string(links_->port());
}

cluster::~cluster() {
  stop();
}

void cluster::look_for_twin(const identity& who, home_folder& folder) {
  auto before = store_.get_fact("peer-address");
  // If this process listens on the previous address itself, no other one can.
  if (before && before != peer_address_ &&
      link::is_running_at(*before, settings_.cluster_tls, {who.self, who.name, who.disk, 0, who.cluster, who.epoch},
                          twin_patience))
    folder.refuse();
  folder.settle();
  store_.put_fact("peer-address", peer_address_);
  if (settings_.peer_listen.ends_with(":0"))
    store_.put_fact("peer-port", std::to_string(links_->port()));
}

/// A removed node must not serve: its catalogue is outdated and may accept keys that have since been deleted.
bool cluster::is_removed() const {
  if (gate_->is_removed)
    return true;
  auto catalogue = parts_.models->catalogue();
  if (!catalogue->founded || catalogue->epoch < parts_.who->founding_epoch)
    return false; // the catalogue is that of the cluster before this founding
  return std::any_of(catalogue->nodes.begin(), catalogue->nodes.end(), [this](const auto& n) {
    return n.id == parts_.who->self && n.state == domain::node_state::removed;
  });
}

/// Logs the removal once and stores it, since after a restart there may be no node left that reports it.
void cluster::note_removal() {
  if (noted_removal_ || !is_removed())
    return;
  noted_removal_ = gate_->is_removed = true;
  if (store_.get_fact(removed_fact) != "1")
    store_.put_fact(removed_fact, "1");
  spdlog::warn(
      "cluster.removed node={} name={}: it no longer serves requests; stop it. To bring it back, let it join with an "
      "empty data folder",
      parts_.who->self.value, parts_.who->name);
}

void cluster::stop() {
  links_->stop();
  if (desk_)
    desk_->stop();
}

void cluster::attach(parts p) {
  parts_ = std::move(p);
  // A node that founds a cluster has no older programs beside it, so its own feature level applies at once.
  bool begins = parts_.who->founder && parts_.who->cluster.empty();
  feature_level_ = begins ? domain::feature_level() : std::max(parts_.who->feature_level, 1u);
  actors::peer_desk::hooks h;
  h.models = parts_.models;
  h.answer = [asked = parts_.asked](const std::string& name, const std::string& text,
                                    std::function<void(std::string)> done) {
    asked->answer(name, text, std::move(done));
  };
  h.given_up = parts_.given_up;
  h.let_in = [this](const link::join_request& request, link::listener::on_joined done) {
    let_in(request, std::move(done));
  };
  desk_ = std::make_unique<actors::peer_desk>(*parts_.routes, parts_.holds_replicas ? &store_ : nullptr, std::move(h));
  parts_.asked->connect(*desk_);
  answer_questions();
  desk_->connect(*links_);
  parts_.routes->connect(*links_);
  gate_->desk = desk_.get();
  catalogue_ = std::make_unique<catalogue_port>(*parts_.routes);
  gate_->is_removed = store_.get_fact(removed_fact) == "1";
}

void cluster::start() {
  const auto& who = *parts_.who;
  links_->set_self({who.self, who.name, who.disk, who.incarnation, who.cluster, who.epoch});
  links_->set_peers(who.peers);
  links_->start();
}

// ---- admitting nodes ------------------------------------------------------------------------------------------------

void cluster::let_in(const link::join_request& request, link::listener::on_joined done) {
  auto decoded = codec::decode<domain::catalogue_message>(request.command);
  auto* wish = decoded ? std::get_if<domain::join_cluster>(&*decoded) : nullptr;
  if (wish == nullptr)
    return done({}, "the request to join is invalid");
  if (!settings_.cluster_tls.empty() && request.certified != wish->name)
    return done({},
                "the certificate of the joining node is for '" + request.certified + "', not for '" + wish->name + "'");
  // The token itself must be proved, since its hash is in logs and backups. Older programs send only the hash; from
  // feature level 4 on they cannot join.
  if (!request.token.empty() || parts_.models->catalogue()->feature_level >= 4)
    wish->token_hash = http::sha256_hex(request.token);
  if (!parts_.models->catalogue()->founded)
    return done({}, "this cluster is not founded yet; try again");
  spdlog::info("cluster.asked-to-join name={} peer-address={}", wish->name, wish->peer_address);
  catalogue_->propose(*wish, std::chrono::seconds{8},
                      [this, done = std::move(done)](std::optional<domain::reply> reply) {
                        if (!reply)
                          return done({}, "the catalogue has no leader right now; try again");
                        if (const auto* no = std::get_if<domain::refusal>(&*reply))
                          return done({}, no->detail);
                        const auto& in = std::get<domain::joined_reply>(*reply);
                        auto catalogue = parts_.models->catalogue();
                        proto::Joined joined;
                        joined.set_node(in.node.value);
                        joined.set_cluster(catalogue->cluster_id);
                        joined.set_epoch(catalogue->epoch);
                        joined.set_partitions(parts_.who->partitions);
                        joined.set_seal_key(parts_.who->seal_key);
                        joined.set_generation(in.generation);
                        for (const auto& n : catalogue->nodes) {
                          if (n.state == domain::node_state::removed || n.id == in.node)
                            continue;
                          auto& known = *joined.add_nodes();
                          known.set_node(n.id.value);
                          known.set_name(n.name);
                          known.set_address(n.peer_address);
                          known.set_disk(n.disk);
                        }
                        done(joined.SerializeAsString(), {});
                      });
}

/// Founds the cluster with this node as its first, once all partitions are ready for it. Part of `tick`.
void cluster::found(const std::vector<partition::status>& seen) {
  const auto& who = *parts_.who;
  // A partition is ready when it has applied this founding and delivered all its notes about slots to the others.
  auto is_begun = [&who](const partition::status& s) {
    return s.leading && s.founding >= who.founding_epoch && s.outbox == 0;
  };
  if (!who.founder || (who.founded && who.epoch >= who.founding_epoch) || seen.empty() ||
      !std::all_of(seen.begin(), seen.end(), is_begun) || founding_.exchange(true))
    return;
  domain::found_cluster command;
  for (const auto& s : seen)
    command.last_event = std::max(command.last_event, s.last_event);
  command.cluster_id = "sluice-" + hex(http::random_bytes<6>());
  command.wrapped_keys = http::seal(who.seal_key, http::key_ring::generate());
  if (!who.admin_key.empty())
    command.admin_key_hash = http::sha256_hex(who.admin_key);
  command.epoch = who.founding_epoch;
  command.recovered = store_.get_fact("recovered").value_or(std::string{});
  if (!command.recovered.empty())
    command.keys = domain::old_keys::prevail;
  else if (who.founding_epoch > 1)
    command.keys = domain::old_keys::end;
  domain::node_entry first;
  first.id = who.self;
  first.name = who.name;
  first.peer_address = peer_address_;
  first.http_address = parts_.http_address;
  first.disk = who.disk;
  first.version = program_version();
  first.feature_level = domain::feature_level();
  command.first = std::move(first);
  catalogue_->propose(command, std::chrono::seconds{5}, [this](const std::optional<domain::reply>& reply) {
    founding_ = reply.has_value(); // a refusal counts: an earlier process founded it
  });
}

/// Tells the catalogue this node's name, addresses, role and version; once after every start.
void cluster::announce() {
  if (announced_ || announcing_ || !parts_.models->catalogue()->founded)
    return;
  announcing_ = true;
  const auto& who = *parts_.who;
  domain::announce_node a;
  a.id = who.self;
  a.name = who.name;
  a.peer_address = peer_address_;
  a.http_address = parts_.http_address;
  a.disk = who.disk;
  a.role = settings_.bridge ? domain::node_role::bridge : domain::node_role::member;
  a.version = program_version();
  a.feature_level = domain::feature_level();
  catalogue_->propose(a, std::chrono::seconds{5}, [this](std::optional<domain::reply> reply) {
    if (reply) {
      const auto* no = std::get_if<domain::refusal>(&*reply);
      if (no != nullptr && (no->why == errc::disk_retired || no->why == errc::version_too_old))
        fail_stop("the cluster refuses this node: " + no->detail, __FILE__, __LINE__,
                  "starting it again does not help");
      if (no != nullptr)
        spdlog::warn(
            "cluster.not-announced node={} why={}; it keeps trying: compare its name and addresses with: sluicectl "
            "cluster status",
            parts_.who->self.value, no->detail);
      announced_ = no == nullptr;
    }
    announcing_ = false;
  });
}

// ---- following the catalogue ----------------------------------------------------------------------------------------

void cluster::follow_catalogue(const domain::catalogue_update& catalogue) {
  auto& who = *parts_.who;
  if (who.cluster != catalogue.cluster_id || who.epoch != catalogue.epoch) {
    who.cluster = catalogue.cluster_id;
    who.epoch = catalogue.epoch;
    remember_cluster(store_, who.cluster, who.epoch);
    links_->set_self({who.self, who.name, who.disk, who.incarnation, who.cluster, who.epoch});
  }
  if (auto why = too_old_for(catalogue.feature_level); !why.empty())
    fail_stop(why, __FILE__, __LINE__, "install the newer version and start it again");
  if (who.feature_level < catalogue.feature_level) {
    who.feature_level = catalogue.feature_level;
    remember_feature_level(store_, who.feature_level);
    feature_level_ = std::max(feature_level_.load(), who.feature_level);
  }
  std::set<node_id> removed;
  for (const auto& n : catalogue.nodes)
    if (n.state == domain::node_state::removed)
      removed.insert(n.id);
  links_->set_removed(std::move(removed));
  std::vector<link::peer> peers;
  for (const auto& n : catalogue.nodes)
    if (n.state != domain::node_state::removed && n.id != who.self)
      peers.push_back({n.id, n.name, n.peer_address, n.disk});
  if (peers == who.peers)
    return;
  who.peers = peers;
  remember_peers(store_, peers);
  links_->set_peers(std::move(peers));
}

bool cluster::leads(event_number event) const {
  return parts_.routes->leader_of(parts_.routes->partition_of(event)) == parts_.who->self;
}

std::vector<std::string> cluster::missing() const {
  std::vector<std::string> names;
  auto known = fresh_statuses();
  auto ever = desk_->statuses(); // a new node has sent no status yet
  for (auto catalogue = parts_.models->catalogue(); const auto& n : catalogue->nodes)
    if (n.state == domain::node_state::active &&
        (!is_reachable(n.id) || (!known.contains(n.id) && ever.contains(n.id))))
      names.push_back(n.name);
  return names;
}

bool cluster::is_reachable(node_id node) const {
  return node == parts_.who->self || links_->is_open(node);
}

std::vector<node_id> cluster::active_members(const domain::catalogue_update& catalogue) const {
  std::vector<node_id> members;
  for (const auto& n : catalogue.nodes)
    if (n.role == domain::node_role::member && n.state == domain::node_state::active)
      members.push_back(n.id);
  return members;
}

/// Active members with a connection that works both ways. Over a one-way one, leadership transfers would keep failing.
std::vector<node_id> cluster::may_lead(const domain::catalogue_update& catalogue) const {
  auto members = active_members(catalogue);
  auto heard = fresh_statuses();
  std::erase_if(members, [&](node_id n) { return !is_reachable(n) || !heard.contains(n); });
  // Nobody can join a line whose leader has no room left.
  auto has_room = [&](node_id n) { return !heard.at(n)->disk_full(); };
  if (std::any_of(members.begin(), members.end(), has_room))
    std::erase_if(members, [&](node_id n) { return !has_room(n); });
  return members;
}

void cluster::tick(const std::vector<partition::status>& seen, const proto::NodeStatus& status) {
  catalogue_->tick();
  bool has_taken_over = false; // until the others hear of it, their status shows the partition without a leader
  {
    std::lock_guard lock{lock_};
    for (int p = 0; p < std::min(own_.replicas_size(), status.replicas_size()); ++p)
      has_taken_over = has_taken_over || (status.replicas(p).leading() && !own_.replicas(p).leading());
    own_ = status;
  }
  settle_waits();
  note_removal();
  auto now = clock::now();
  if (gate_->is_somebody_new.exchange(false) || has_taken_over || now - status_told_ >= status_every) {
    status_told_ = now;
    desk_->tell_status(status);
  }
  auto catalogue = parts_.models->catalogue();
  // After a restore or recovery, the catalogue describes the previous cluster until this one is founded.
  if (!catalogue->founded || catalogue->epoch < parts_.who->founding_epoch)
    return found(seen);
  if (followed_ != catalogue) {
    followed_ = catalogue;
    follow_catalogue(*catalogue);
  }
  announce();
  take_off_lost(*catalogue, seen);
  note_departures(*catalogue, seen);
  watch_leaders(seen);
  if (now - placed_at_ >= place_every) {
    placed_at_ = now;
    place_replicas(*catalogue, seen);
  }
  if (now - balanced_at_ >= balance_every || rebalance_wished_) {
    balanced_at_ = now;
    balance_leaders(*catalogue, seen);
  }
}

/// Logs once when a partition has had no leader for `leaderless_max`, and once when it has one again; also of partitions that
/// only others hold: with one copy each, nobody else would say it.
void cluster::watch_leaders(const std::vector<partition::status>& seen) {
  std::map<std::pair<node_id, node_id>, std::string>
      taken_over; // partitions, by the unreachable leader and the new one
  for (std::uint32_t p = 0; p < parts_.who->partitions; ++p) {
    static const partition::status elsewhere;
    const auto& known = p < seen.size() ? seen[p] : elsewhere;
    auto left = departures_.find({p});
    bool is_here = !known.consensus.members.voters.empty() && (left == departures_.end() || !left->second.is_over);
    auto term = known.consensus.term;
    auto leader = is_here ? known.consensus.leader : parts_.routes->leader_of({p});
    if (leader && !is_reachable(leader))
      leader = {};
    auto& without = leaderless_.try_emplace({p}, absence{clock::now(), false, {}}).first->second;
    if (leader) {
      if (without.told)
        spdlog::info("partition.led-again partition={} term={} index={} leader={}", p, term, known.applied,
                     leader.value);
      bool is_news = leader == parts_.who->self || !is_reachable(without.leader);
      if (without.leader && without.leader != leader && is_news)
        taken_over[{without.leader, leader}] +=
            (taken_over[{without.leader, leader}].empty() ? "" : ",") + std::to_string(p);
      without = {clock::now(), false, leader};
    } else if (!without.told && clock::now() - without.since > leaderless_max) {
      without.told = true;
      spdlog::warn(
          "partition.leaderless partition={} term={} index={}: its events stand still until a majority of its voters "
          "is running; see: sluicectl cluster status",
          p, term, known.applied);
    }
  }
  for (const auto& [nodes, partitions] : taken_over)
    spdlog::info("partition.taken-over partitions={} leader={} before={}{}", partitions, name_of(nodes.second),
                 name_of(nodes.first), is_reachable(nodes.first) ? "" : ": that node cannot be reached");
  std::set<std::uint32_t> still;
  for (const auto& [partition, without] : leaderless_)
    if (without.told)
      still.insert(partition.value);
  std::lock_guard lock{lock_};
  standing_still_ = std::move(still);
}

std::string cluster::standing_still() const {
  std::lock_guard lock{lock_};
  if (standing_still_.empty())
    return {};
  std::string events;
  for (auto catalogue = parts_.models->catalogue(); const auto& e : catalogue->events)
    if (e.defined && standing_still_.contains(parts_.routes->partition_of(e.number).value) && events.size() < 200)
      events += (events.empty() ? " (events: " : ", ") + e.slug;
  return "no leader for partitions " + list_of(standing_still_) + (events.empty() ? "" : events + ")") +
         ": their events stand still until a majority of their voters is running; see: sluicectl cluster status";
}

bool cluster::stands_still(event_number event) const {
  std::lock_guard lock{lock_};
  return standing_still_.contains(parts_.routes->partition_of(event).value);
}

/// Notices that a partition was moved away from this node. The replica's log does not say so, since the leader just
/// stops sending; the leader's status does. The fact is stored for `recover_unsafe`, and after `vacate_after` the
/// replica's data is deleted. A draining node keeps its data: it may become active again.
void cluster::note_departures(const domain::catalogue_update& catalogue, const std::vector<partition::status>& seen) {
  auto self = parts_.who->self;
  auto members = active_members(catalogue);
  bool is_active = std::find(members.begin(), members.end(), self) != members.end();
  for (const auto& [node, told] : fresh_statuses())
    for (const auto& r : told->replicas()) {
      if (!r.leading() || r.partition() >= seen.size() || r.term() < seen[r.partition()].consensus.term)
        continue;
      partition_id partition{r.partition()};
      const auto& ours = seen[r.partition()];
      auto is_in = [self](const auto& nodes) {
        return std::find(nodes.begin(), nodes.end(), self.value) != nodes.end();
      };
      // A status may be older than our own copy of the log, which has just made us a member.
      bool has_left = !is_in(r.members().voters()) && !is_in(r.members().learners()) &&
                      !ours.consensus.members.voters.empty() && r.members_index() >= ours.consensus.members_index;
      auto noted = departures_.find(partition);
      if (noted == departures_.end()) // read from disk only once
        noted =
            departures_.emplace(partition, departure{store_.get_fact(left_fact(partition)) == "1", clock::now()}).first;
      auto& known = noted->second;
      if (known.is_over != has_left) {
        known = {has_left, clock::now()};
        store_.put_fact(left_fact(partition), has_left ? "1" : "");
        if (has_left)
          spdlog::info(
              "partition.left partition={} term={} index={}: other nodes hold it now, and this node's copy is outdated",
              partition.value, r.term(), ours.applied);
      }
      if (!is_active)
        known.since = clock::now();
      bool is_committed = r.members_index() > 0 && r.members_index() <= r.commit();
      if (!has_left || !is_committed || ours.consensus.leader || clock::now() - known.since < vacate_after ||
          target_of(partition, members, catalogue.replication).voters.contains(self))
        continue;
      tell(partition, actors::vacate_replica{{r.members_term(), r.members_index()}});
    }
}

/// Each leader moves its own partition's replicas to where they belong, which is a function of the catalogue alone.
void cluster::place_replicas(const domain::catalogue_update& catalogue, const std::vector<partition::status>& seen) {
  auto members = active_members(catalogue);
  if (members.empty())
    return;
  for (std::uint32_t p = 0; p < seen.size(); ++p) {
    if (!seen[p].leading)
      continue;
    auto target = target_of({p}, members, catalogue.replication);
    if (target != seen[p].consensus.members)
      tell({p}, actors::replicate_on{std::move(target)});
  }
}

/// Hands leadership to preferred leaders whose log is nearly up to date: one partition per call, or all of them if an
/// operator asked for it.
void cluster::balance_leaders(const domain::catalogue_update& catalogue, const std::vector<partition::status>& seen) {
  auto wished = rebalance_wished_.exchange(false);
  std::vector<raft::membership> members;
  members.reserve(seen.size());
  for (const auto& s : seen)
    members.push_back(s.consensus.members);
  if (members.empty())
    return;
  auto preferred = preferred_leaders(members, may_lead(catalogue));
  for (std::uint32_t p = 0; p < seen.size(); ++p) {
    const auto& s = seen[p];
    if (!s.leading) {
      led_since_.erase({p});
      continue;
    }
    auto& since = led_since_[{p}];
    if (since.first != s.consensus.term)
      since = {s.consensus.term, clock::now()};
    auto to = preferred[p];
    if (!to || to == parts_.who->self || (!wished && clock::now() - since.second < settled))
      continue;
    auto peer = std::find_if(s.consensus.peers.begin(), s.consensus.peers.end(),
                             [to](const auto& other) { return other.node == to; });
    if (peer == s.consensus.peers.end() || peer->learner || peer->match + 256 < s.consensus.last_index)
      continue;
    spdlog::info("partition.hand-over partition={} term={} index={} to={}", p, s.consensus.term, s.applied, to.value);
    tell({p}, actors::hand_over{to});
    if (!wished)
      return;
  }
}

bool cluster::hand_over_all(const std::vector<partition::status>& seen) {
  bool left = false;
  for (std::uint32_t p = 0; p < seen.size(); ++p) {
    if (!seen[p].leading || seen[p].consensus.members.voters.size() < 2)
      continue;
    left = true;
    tell({p}, actors::hand_over{node_id{}});
  }
  return !left;
}

// ---- operators ------------------------------------------------------------------------------------------------------

/// What other nodes, and operators through them, ask about partitions led here.
void cluster::answer_questions() {
  auto& asked = *parts_.asked;
  asked.answer_with<question::rebalance>([this](const auto&, const auto& done) {
    rebalance_wished_ = true;
    done("ok");
  });
  asked.answer_with<question::transfer>([this](const question::transfer& q, const auto& done) {
    tell(q.at, actors::hand_over{q.to});
    done("ok");
  });
  asked.answer_with<question::know_event>([this](const question::know_event& q, const auto& done) {
    await_event(q.slug, q.revision, [done] { done("ok"); });
  });
  asked.answer_with<question::move>([this](const auto& q, const auto& done) { answer(q, done); });
  asked.answer_with<question::find>([this](const auto& q, const auto& done) { answer(q, done); });
  asked.answer_with<question::slots>([this](const auto& q, const auto& done) { answer(q, done); });
}

/// The status of every node heard from within `reachable_within`, this one included.
std::map<node_id, std::shared_ptr<const proto::NodeStatus>> cluster::fresh_statuses() const {
  std::map<node_id, std::shared_ptr<const proto::NodeStatus>> all;
  for (const auto& [node, heard] : desk_->statuses())
    if (heard.second < reachable_within)
      all[node] = heard.first;
  std::lock_guard lock{lock_};
  all[parts_.who->self] = std::make_shared<const proto::NodeStatus>(own_);
  return all;
}

/// A partition's leader knows which nodes have its replicas. If several nodes claim to lead it, the newest term counts.
void cluster::note_full_nodes(std::vector<std::atomic<bool>>& partitions) const {
  auto statuses = fresh_statuses();
  std::set<std::uint32_t> crowded; // all replicas need the same memory: the others will be as full soon
  std::set<std::uint32_t> full;    // the line goes on without this node, if need be
  for (const auto& [node, status] : statuses) {
    if (status->memory_full())
      crowded.insert(node.value);
    if (status->disk_full())
      full.insert(node.value);
  }
  auto is_crowded = [&](auto node) { return crowded.contains(node); };
  auto is_full = [&](auto node) { return full.contains(node); };
  std::vector<std::pair<log_term, bool>> led(partitions.size());
  for (const auto& [node, status] : statuses)
    for (const auto& r : status->replicas()) {
      if (!r.leading() || r.partition() >= led.size() || r.term() <= led[r.partition()].first)
        continue;
      const auto& all = r.members();
      const auto& voters = all.voters();
      auto with_room = voters.size() - std::count_if(voters.begin(), voters.end(), is_full);
      led[r.partition()] = {r.term(), std::any_of(voters.begin(), voters.end(), is_crowded) ||
                                          std::any_of(all.learners().begin(), all.learners().end(), is_crowded) ||
                                          full.contains(node.value) || 2 * with_room <= voters.size()};
    }
  for (std::size_t p = 0; p < led.size(); ++p)
    if (led[p].first != 0) // without a leader's status the flag stays as it is
      partitions[p] = led[p].second;
}

/// Needs the status of every partition's leader, since a partition without one may have its only replica on that node.
/// If several nodes claim to lead, the newest term counts.
std::string cluster::why_not_remove(node_id node) const {
  // By partition: its leader's term (0: no leader), and whether the node has a replica.
  std::map<std::uint32_t, std::pair<log_term, bool>> led;
  for (const auto& [from, status] : fresh_statuses())
    for (const auto& r : status->replicas()) {
      auto is_there = [node](const auto& nodes) {
        return std::find(nodes.begin(), nodes.end(), node.value) != nodes.end();
      };
      auto& best = led[r.partition()];
      if (r.leading() && r.term() > best.first)
        best = {r.term(), is_there(r.members().voters()) || is_there(r.members().learners())};
    }
  std::set<std::uint32_t> held;
  std::set<std::uint32_t> leaderless;
  for (std::uint32_t p = 0; p < parts_.routes->assigned().partitions(); ++p) {
    auto [term, is_held] = led[p];
    if (term == 0)
      leaderless.insert(p);
    if (is_held)
      held.insert(p);
  }
  if (!held.empty())
    return "it still holds replicas of partitions " + list_of(held) + "; wait until they have moved";
  if (!leaderless.empty())
    return "partitions " + list_of(leaderless) +
           " have no leader right now, and this node may have the only copy: start it, or wait until they have a "
           "leader";
  return {};
}

std::string cluster::why_not_replace() const {
  auto still = standing_still();
  if (still.empty())
    return {};
  return still + "; this node may have the only copy, which its replacement gives up for good. Start it with its own "
                 "disk first, or restore a backup; force replaces it all the same";
}

/// Waits a moment, since a new leader or the move of the last replica shows only in the next statuses.
void cluster::may_remove(node_id node, rpc::on_done done) {
  await([this, node] { return why_not_remove(node).empty(); }, remove_patience,
        [this, node, done = std::move(done)](bool) { done(why_not_remove(node)); });
}

} // namespace sluice::node
