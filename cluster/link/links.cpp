#include "cluster/link/links.hpp"

#include "base/core/text/host_port.hpp"
#include "base/logging/logging.hpp"
#include "cluster/link/exchange.hpp"
#include "cluster/link/incoming.hpp"
#include "cluster/link/outgoing.hpp"
#include "sluice/peer.pb.h"

#include <algorithm>
#include <stdexcept>

#include <pthread.h>

namespace sluice::link {

namespace {

constexpr std::size_t greeting_lines_max = 64; // not known yet who they are

/// Makes a stranger's text safe for one line of the log.
std::string printable(std::string text) {
  text.resize(std::min<std::size_t>(text.size(), 200));
  std::replace_if(
      text.begin(), text.end(), [](unsigned char c) { return c < 0x20 || c == 0x7f; }, '?');
  return text;
}

void log_ended_refusals(const std::vector<refused_node>& ended, const char* how) {
  for (const auto& r : ended)
    logging::info("peer.refusal-ended node={} name={}: {}", r.node, r.name, how);
}

} // namespace

tcp::endpoint endpoint_from(const std::string& text) {
  error_code failed = asio::error::invalid_argument;
  auto at = host_port_from(text);
  auto address = at ? asio::ip::make_address(at->host, failed) : asio::ip::address{};
  if (failed)
    throw std::runtime_error{"'" + text + "' is not an address and a port such as 127.0.0.1:7080"};
  return {address, at->port};
}

links::links(settings options, listener& hears) : options_{std::move(options)}, hears_{hears} {
  tls_ = make_tls(options_.tls);
  trusted_itself_ = tls_ && trusts_itself(*tls_);
  auto at = endpoint_from(options_.listen);
  error_code ec;
  acceptor_.open(at.protocol(), ec);
  if (!ec)
    acceptor_.set_option(tcp::acceptor::reuse_address{true}, ec);
  if (!ec)
    acceptor_.bind(at, ec);
  if (!ec)
    acceptor_.listen(asio::socket_base::max_listen_connections, ec);
  if (ec)
    throw std::runtime_error{"cannot listen for other nodes on " + options_.listen + ": " + ec.message()};
  port_ = acceptor_.local_endpoint().port();
}

links::~links() {
  stop();
}

void links::start() {
  if (thread_.joinable())
    return;
  accept();
  thread_ = std::thread{[this] {
    pthread_setname_np(pthread_self(), "peers");
    auto work = asio::make_work_guard(context_);
    context_.run();
  }};
}

void links::stop() {
  if (stopping_.exchange(true))
    return;
  asio::post(context_, [this] {
    error_code ignored;
    acceptor_.close(ignored);
    accept_again_.cancel();
    refusal_timer_.cancel();
    trust_timer_.cancel();
    std::map<node_id, std::shared_ptr<outgoing>> out;
    {
      std::lock_guard lock{lock_};
      out.swap(out_);
    }
    for (auto& [node, line] : out)
      line->stop();
    for (auto& line : std::exchange(greeting_, {}))
      line->close();
    auto in = std::exchange(in_, {});
    for (auto& [node, line] : in)
      line->close();
    context_.stop();
  });
  if (thread_.joinable())
    thread_.join();
}

std::string links::renew_tls() {
  try {
    auto fresh = make_tls(options_.tls);
    bool is_trusted = fresh && trusts_itself(*fresh);
    if (trusted_itself_ && !is_trusted)
      return "the CA in " + options_.tls.ca + " does not accept " + options_.tls.certificate +
             " for a node; create it in the folder that has the cluster's ca.key";
    trusted_itself_ = is_trusted;
    asio::post(context_, [this, fresh] {
      tls_ = fresh;
      check_trust(peer_states());
    });
    return {};
  } catch (const std::runtime_error& e) {
    return e.what();
  }
}

/// Open connections outlive the certificates that they began with, so only a new one shows whether these work. The check
/// repeats for the peers with which it has failed.
void links::check_trust(const std::vector<peer_state>& peers) {
  constexpr std::chrono::seconds timeout{2};
  std::unique_lock lock{lock_};
  auto known = peers_;
  for (const auto& p : peers)
    if (!p.outbound)
      distrustful_.erase(p.name);
  lock.unlock();
  for (const auto& p : peers)
    if (auto listed = std::ranges::find(known, p.node, &peer::node); p.outbound && listed != known.end())
      probe(p.address, listed->disk, timeout, [this, name = p.name](const std::string& error) {
        std::lock_guard guard{lock_};
        if (error.empty())
          distrustful_.erase(name);
        else
          distrustful_.insert(name);
      });
  trust_timer_.expires_after(timeout + std::chrono::milliseconds{100});
  trust_timer_.async_wait([this](const error_code& cancelled) {
    if (cancelled)
      return;
    auto failed = distrustful_peers();
    auto again = peer_states();
    std::erase_if(again, [&](const auto& p) { return std::ranges::find(failed, p.name) == failed.end(); });
    if (!again.empty())
      check_trust(again);
  });
}

std::vector<std::string> links::distrustful_peers() const {
  std::vector<std::string> names;
  std::lock_guard lock{lock_};
  for (const auto& p : peers_)
    if (distrustful_.contains(p.name))
      names.push_back(p.name);
  return names;
}

void links::set_self(const self& who) {
  std::lock_guard lock{lock_};
  self_ = who;
}

void links::set_peers(std::vector<peer> peers) {
  asio::post(context_, [this, wanted = std::move(peers)] {
    if (stopping_)
      return;
    std::vector<std::shared_ptr<outgoing>> ended;
    std::vector<std::shared_ptr<outgoing>> begun;
    std::vector<std::shared_ptr<incoming>> unwelcome;
    {
      std::lock_guard lock{lock_};
      peers_ = wanted;
      for (auto at = out_.begin(); at != out_.end();) {
        auto listed = std::find_if(wanted.begin(), wanted.end(), [&](const peer& p) { return p.node == at->first; });
        if (listed != wanted.end() && at->second->continue_as(*listed)) {
          ++at;
          continue;
        }
        ended.push_back(std::move(at->second));
        at = out_.erase(at);
      }
      for (const auto& p : wanted) {
        if (p.node == self_.node || out_.contains(p.node))
          continue;
        begun.push_back(std::make_shared<outgoing>(*this, p));
        out_[p.node] = begun.back();
      }
      for (auto& [node, line] : in_)
        if (std::none_of(wanted.begin(), wanted.end(), [n = node](const peer& p) { return p.node == n; }))
          unwelcome.push_back(line);
    }
    for (auto& line : ended) {
      auto was_open = line->is_open();
      line->stop();
      if (was_open)
        hears_.lost(line->to().node);
    }
    for (auto& line : unwelcome)
      line->close();
    for (auto& line : begun)
      line->start();
  });
}

void links::set_addresses(std::string addresses) {
  std::lock_guard lock{lock_};
  addresses_ = std::move(addresses);
}

void links::set_removed(std::set<node_id> nodes) {
  std::lock_guard lock{lock_};
  removed_ = std::move(nodes);
}

void links::reject_process(node_id node, std::uint64_t incarnation, std::string why) {
  asio::post(context_, [this, node, incarnation, why = std::move(why)] {
    {
      std::lock_guard lock{lock_};
      rejected_[node] = {incarnation, why};
    }
    if (auto line = line_to(node))
      line->reset(why.c_str());
    if (auto line = in_.contains(node) ? in_.at(node) : nullptr)
      line->close();
  });
}

bool links::has_rejected_process() const {
  std::lock_guard lock{lock_};
  return std::ranges::any_of(rejected_, [this](const auto& rejected) {
    auto line = out_.find(rejected.first);
    return line != out_.end() && line->second->state().error == rejected.second.why;
  });
}

std::string links::why_rejected(node_id node, std::uint64_t incarnation) const {
  auto known = rejected_.find(node);
  return known != rejected_.end() && known->second.incarnation == incarnation ? known->second.why : std::string{};
}

// ---- single exchanges ------------------------------------------------------------------------------------------------

std::string links::hello_to(node_id to) const {
  std::lock_guard lock{lock_};
  auto hello = hello_from(self_, to);
  hello.set_addresses(addresses_);
  return hello.SerializeAsString();
}

void links::introduce(std::string address, std::chrono::milliseconds timeout, on_done done) {
  asio::post(context_, [this, address = std::move(address), timeout, done = std::move(done)] {
    exchange_greetings(context_, tls_, address, hello_to({}), timeout,
                       [this, done](const std::string& error, const proto::Welcome& welcome) {
                         if (!error.empty())
                           return done(error);
                         if (welcome.addresses().empty())
                           return done("it answers: " + printable(welcome.refused()));
                         hears_.addresses_received({}, welcome.addresses());
                         done({});
                       });
  });
}

void links::probe(std::string address, std::uint64_t disk, std::chrono::milliseconds timeout, on_done done) {
  asio::post(context_, [this, address = std::move(address), disk, timeout, done = std::move(done)] {
    proto::Hello hello;
    hello.set_protocol(1);
    hello.set_probe(disk);
    exchange_greetings(context_, tls_, address, hello.SerializeAsString(), timeout,
                       [disk, done](const std::string& error, const proto::Welcome& welcome) {
                         if (!error.empty())
                           return done(error);
                         done(welcome.disk() == disk ? "" : "another node listens there");
                       });
  });
}

// ---- sending ---------------------------------------------------------------------------------------------------------

std::shared_ptr<links::outgoing> links::line_to(node_id to) const {
  std::lock_guard lock{lock_};
  auto known = out_.find(to);
  return known == out_.end() ? nullptr : known->second;
}

bool links::send(node_id to, std::string_view item) {
  auto line = line_to(to);
  if (line && line->send(item, options_.queue_max))
    return true;
  ++refused_;
  return false;
}

void links::send_or_break(node_id to, std::string_view item) {
  auto line = line_to(to);
  if (!line || !line->is_open() || line->send(item, options_.must_queue_max))
    return;
  ++refused_;
  asio::post(context_, [line] { line->reset("it cannot keep up"); });
}

void links::send_to_all(std::string_view item) {
  std::vector<node_id> open;
  {
    std::lock_guard lock{lock_};
    for (const auto& [node, line] : out_)
      if (line->is_open())
        open.push_back(node);
  }
  for (auto node : open)
    send_or_break(node, item);
}

bool links::is_open(node_id to) const {
  auto line = line_to(to);
  return line && line->is_open();
}

bool links::is_connected(node_id node) const {
  std::lock_guard lock{lock_};
  auto known = out_.find(node);
  return known != out_.end() && known->second->is_open() && inbound_.contains(node);
}

std::vector<node_id> links::connected() const {
  std::vector<node_id> nodes;
  std::lock_guard lock{lock_};
  for (const auto& [node, line] : out_)
    if (line->is_open() && inbound_.contains(node))
      nodes.push_back(node);
  return nodes;
}

std::set<node_id> links::inbound() const {
  std::lock_guard lock{lock_};
  return inbound_;
}

std::vector<peer_state> links::peer_states() const {
  std::vector<peer_state> all;
  std::lock_guard lock{lock_};
  all.reserve(out_.size());
  for (const auto& [node, line] : out_) {
    all.push_back(line->state());
    all.back().inbound = inbound_.contains(node);
  }
  return all;
}

figures links::count() const {
  figures f{bytes_sent_, bytes_received_, envelopes_sent_, envelopes_received_, refused_, lines_lost_, 0};
  std::lock_guard lock{lock_};
  for (const auto& [node, line] : out_)
    f.queued += line->queued();
  return f;
}

// ---- hearing ---------------------------------------------------------------------------------------------------------

void links::accept() {
  acceptor_.async_accept([this](const error_code& e, tcp::socket socket) {
    if (stopping_)
      return;
    if (e) { // out of descriptors, most likely: others will close some
      accept_again_.expires_after(std::chrono::milliseconds{100});
      accept_again_.async_wait([this](const error_code& cancelled) {
        if (!cancelled)
          accept();
      });
      return;
    }
    if (greeting_.size() < greeting_lines_max) {
      auto line = std::make_shared<incoming>(*this, std::move(socket));
      greeting_.insert(line);
      line->start();
    }
    accept();
  });
}

links::refusal links::refuse(const proto::Hello& hello, const std::string& certified) const {
  std::lock_guard lock{lock_};
  if (hello.protocol() != 1)
    return {"this node does not support protocol " + std::to_string(hello.protocol())};
  if (hello.to() == self_.node.value && hello.node() == hello.to() && hello.disk() == self_.disk)
    return {"this node is already running here", unwelcome::twin};
  if (self_.cluster.empty())
    return {"this node is not part of a cluster yet"};
  if (hello.cluster() != self_.cluster)
    return {"this is cluster " + self_.cluster + ", not " + hello.cluster()};
  if (hello.epoch() != self_.epoch)
    return {"this cluster is in epoch " + std::to_string(self_.epoch) + ", not " + std::to_string(hello.epoch())};
  auto sender = check_sender(hello, certified);
  if (hello.to() == self_.node.value || (hello.to() == 0 && !sender.why.empty() && hello.node() != self_.node.value))
    return sender;
  // After a move, this node may dial itself at what was another node's address.
  bool is_own = hello.node() == self_.node.value && hello.incarnation() == self_.incarnation &&
                hello.disk() == self_.disk && (!tls_ || certified == self_.name);
  return {"this is node " + std::to_string(self_.node.value) + ", not " + std::to_string(hello.to()), unwelcome::no,
          sender.why.empty() || is_own};
}

links::refusal links::check_sender(const proto::Hello& hello, const std::string& certified) const {
  if (removed_.contains({hello.node()}))
    return {"node " + std::to_string(hello.node()) + " was removed from this cluster", unwelcome::removed};
  auto known = std::find_if(peers_.begin(), peers_.end(), [&](const peer& p) { return p.node.value == hello.node(); });
  if (known == peers_.end())
    return {"node " + std::to_string(hello.node()) + " is not in this cluster"};
  if (known->name != hello.name() || (tls_ && certified != known->name))
    return {"node " + std::to_string(hello.node()) + " is called '" + known->name + "', not '" +
            (tls_ ? certified : hello.name()) + "'"};
  if (known->disk != hello.disk())
    return {"the disk of node '" + known->name + "' was replaced; the old one must not be used again"};
  if (auto why = why_rejected(known->node, hello.incarnation()); !why.empty())
    return {std::move(why)};
  // Of a process that ended the kernel closes the line, and of a host that died it falls silent.
  if (auto line = in_.find(known->node); line != in_.end() && line->second->is_in_use_by_another(hello.incarnation()))
    return {"another process is running as node '" + known->name + "'", unwelcome::twin};
  return {};
}

void links::log_refusal(std::uint32_t node, const std::string& name, const std::string& why) {
  refused_node attempt{node, printable(name), printable(why)};
  bool was_empty = false;
  bool has_begun = false;
  {
    std::lock_guard lock{lock_};
    was_empty = refusals_.empty();
    has_begun = refusals_.refuse(attempt, std::chrono::steady_clock::now());
  }
  if (has_begun)
    logging::warn("peer.refused node={} name={} why={}; if it belongs to this cluster, compare its settings with: "
                  "sluicectl cluster status",
                  node, attempt.name, attempt.why);
  if (was_empty)
    expire_refusals();
}

/// Repeats every second while there are refusals.
void links::expire_refusals() {
  refusal_timer_.expires_after(std::chrono::seconds{1});
  refusal_timer_.async_wait([this](const error_code& cancelled) {
    if (cancelled)
      return;
    std::unique_lock lock{lock_};
    auto ended = refusals_.expire(std::chrono::steady_clock::now());
    bool has_more = !refusals_.empty();
    lock.unlock();
    log_ended_refusals(ended, "it has stopped trying");
    if (has_more)
      expire_refusals();
  });
}

std::vector<std::string> links::turned_away() const {
  std::vector<std::string> told;
  std::lock_guard lock{lock_};
  for (const auto& r : refusals_.current())
    told.push_back("'" + r.name + "': " + r.why);
  return told;
}

void links::heard_from(node_id node, const std::shared_ptr<incoming>& line) {
  greeting_.erase(line);
  std::unique_lock lock{lock_};
  inbound_.insert(node);
  auto ended = refusals_.admit(node.value);
  lock.unlock();
  log_ended_refusals(ended, "it is connected");
  auto before = std::exchange(in_[node], line);
  if (before)
    before->close(); // it dialled again
  hears_.renewed(node);
}

void links::gone(node_id node, const incoming* line) {
  auto known = in_.find(node);
  if (known == in_.end() || known->second.get() != line)
    return; // another one took its place
  in_.erase(known);
  {
    std::lock_guard lock{lock_};
    inbound_.erase(node);
  }
  if (!stopping_)
    hears_.lost(node);
}

} // namespace sluice::link
