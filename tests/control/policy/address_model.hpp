// A model of processes that find each other with the real address_book, under seeded moves, crashes, disk rollbacks
// and copied folders. Its handshake follows cluster/link. It has no catalogue: nothing here may need a quorum.
#pragma once

#include "services/control/policy/address_book.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <random>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace address_model {

using namespace sluice;
using namespace sluice::control;

/// Mistakes of the book's host, which the checkers must find.
enum class planted : std::uint8_t {
  none,
  passes_nothing_on,      // sends only its own claim
  answers_without_claims, // so a node never hears that it is placed elsewhere
  believes_hearsay,       // about a peer that is connected
  ignores_the_join_address,
};

class network {
public:
  network(std::uint32_t seed, planted bug) : random_{seed}, bug_{bug}, size_{2 + below(4)} {
    for (std::uint32_t n = 1; n <= size_; ++n)
      start(n, address(n), {});
  }

  /// What a checker has found; empty: nothing.
  std::string run() {
    for (int i = 0; i < 300 && violation_.empty(); ++i)
      if (below(6) == 0)
        fault();
      else
        work();
    end_faults();
    for (int round = 0; round < 20; ++round)
      work_round();
    check_connected();
    return violation_;
  }

private:
  using claim_list = std::vector<address_claim>;

  struct process {
    node_id node;
    std::string address;
    address_book book;
    std::string join{};
    std::map<node_id, int> out{}; // connections, with the process at the other end
    std::map<node_id, int> in{};  // may name a process whose host has died
  };

  struct message {
    int from = 0;
    int to = 0;
    claim_list claims{};
  };

  std::uint32_t below(std::size_t bound) { return static_cast<std::uint32_t>(random_() % bound); }

  static std::string address(std::uint32_t host) { return "host-" + std::to_string(host) + ":7080"; }

  static peer_entry entry(std::uint32_t node, std::string at) { return {{node}, {}, std::move(at), 100 + node}; }

  static std::set<node_id> inbound(const process& p) {
    std::set<node_id> nodes;
    for (const auto& [node, other] : p.in)
      nodes.insert(node);
    return nodes;
  }

  int any_process() { return std::next(running_.begin(), below(running_.size()))->first; }

  /// 0: nobody listens there.
  int listener_at(const std::string& at) const {
    auto found = std::find_if(running_.begin(), running_.end(), [&](const auto& p) { return p.second.address == at; });
    return found == running_.end() ? 0 : found->first;
  }

  std::vector<int> processes_of(std::uint32_t node) const {
    std::vector<int> ids;
    for (const auto& [id, p] : running_)
      if (p.node.value == node)
        ids.push_back(id);
    return ids;
  }

  // ---- faults ----

  /// There are few hosts, so nodes often get each other's former addresses.
  std::string free_address() {
    for (;;)
      if (auto at = address(1 + below(3 * std::size_t{size_})); listener_at(at) == 0)
        return at;
  }

  void start(std::uint32_t node, const std::string& at, const claim_list& stored) {
    std::vector<peer_entry> members;
    for (std::uint32_t n = 1; n <= size_; ++n)
      if (n != node)
        members.push_back(entry(n, address(n)));
    process p{.node = {node}, .address = at, .book = address_book{entry(node, at), std::move(members), stored}};
    if (!running_.empty() && below(2) == 0)
      p.join = running_.at(any_process()).address;
    disks_[node].push_back(p.book.claims());
    running_.emplace(++last_process_, std::move(p));
  }

  /// From the node's latest disk, or from an earlier state of it; at the address that it had then, or at another.
  void restart(std::uint32_t node) {
    const auto& states = disks_.at(node);
    auto stored = below(3) == 0 ? states.at(below(states.size())) : states.back();
    auto at = stored.front().address;
    start(node, listener_at(at) == 0 && below(2) == 0 ? at : free_address(), stored);
  }

  void stop(int id) {
    const auto& p = running_.at(id);
    disks_[p.node.value].push_back(p.book.claims());
    bool is_noticed = below(2) == 0;
    for (auto& [other, peer] : running_) {
      std::erase_if(peer.out, [id](const auto& c) { return c.second == id; });
      if (is_noticed)
        std::erase_if(peer.in, [id](const auto& c) { return c.second == id; });
    }
    running_.erase(id);
  }

  /// Starting a node that is running makes a copy.
  void fault() {
    auto node = 1 + below(size_);
    auto ids = processes_of(node);
    if (ids.empty() || (ids.size() == 1 && below(3) == 0))
      restart(node);
    else
      stop(ids.at(below(ids.size())));
  }

  /// One process of each node runs, and each is given one reachable peer.
  void end_faults() {
    std::vector<std::string> addresses;
    for (std::uint32_t node = 1; node <= size_; ++node) {
      if (auto ids = processes_of(node); ids.empty())
        restart(node);
      else if (ids.size() > 1)
        stop(ids.at(below(ids.size())));
      auto& p = running_.at(processes_of(node).front());
      p.join = addresses.empty() ? std::string{} : addresses.at(below(addresses.size()));
      addresses.push_back(p.address);
    }
  }

  // ---- what processes do ----

  claim_list claims_of(const process& p) const {
    auto claims = p.book.claims();
    if (bug_ == planted::passes_nothing_on)
      claims.resize(1);
    return claims;
  }

  void learn(process& p, const claim_list& claims, node_id sender) {
    auto before = p.book;
    p.book.learn(claims, sender, bug_ == planted::believes_hearsay ? std::set<node_id>{} : inbound(p));
    check_learning(p, before);
  }

  /// `wanted` 0: any member.
  void dial(int id, node_id wanted, const std::string& at) {
    auto other = listener_at(at);
    if (other == 0)
      return;
    auto& from = running_.at(id);
    auto& to = running_.at(other);
    auto known = to.in.find(from.node);
    if (to.node == from.node || (known != to.in.end() && known->second != id && running_.contains(known->second)))
      return; // refused as a duplicate
    bool opens = to.node == wanted;
    if (opens) {
      from.out[to.node] = other;
      to.in[from.node] = id;
    }
    learn(to, claims_of(from), opens ? from.node : node_id{});
    if (bug_ != planted::answers_without_claims)
      learn(from, claims_of(to), {});
  }

  void dial_missing(int id) {
    auto& p = running_.at(id);
    for (const auto& at : p.book.introductions(p.join, inbound(p)))
      if (bug_ != planted::ignores_the_join_address || at != p.join)
        dial(id, {}, at);
    for (const auto& peer : p.book.peers())
      if (!p.out.contains(peer.node))
        dial(id, peer.node, peer.address);
  }

  void send_claims(int id) {
    const auto& p = running_.at(id);
    for (const auto& [node, other] : p.out)
      in_flight_.push_back({id, other, claims_of(p)});
  }

  /// In any order, which is harsher than TCP.
  void deliver() {
    auto at = in_flight_.begin() + below(in_flight_.size());
    auto m = std::move(*at);
    in_flight_.erase(at);
    if (auto to = running_.find(m.to); to != running_.end())
      for (const auto& [node, other] : to->second.in)
        if (other == m.from)
          learn(to->second, m.claims, node);
  }

  void time_out(int id) {
    std::erase_if(running_.at(id).in, [this](const auto& c) { return !running_.contains(c.second); });
  }

  void work() {
    if (running_.empty())
      return;
    auto id = any_process();
    if (auto what = below(8); what < 3)
      dial_missing(id);
    else if (what == 3)
      send_claims(id);
    else if (what == 4)
      time_out(id);
    else if (!in_flight_.empty())
      deliver();
  }

  /// Stands for one second.
  void work_round() {
    for (const auto& [id, p] : running_) {
      time_out(id);
      dial_missing(id);
      send_claims(id);
    }
    while (!in_flight_.empty())
      deliver();
  }

  // ---- checkers ----

  void require(bool holds, const char* what) {
    if (!holds && violation_.empty())
      violation_ = what;
  }

  void check_learning(const process& p, const address_book& before) {
    for (const auto& now : p.book.claims()) {
      bool is_new = true;
      for (const auto& was : before.claims())
        if (was.node == now.node) {
          is_new = was != now;
          require(!is_new || was.version < now.version, "a stale claim replaced a newer one");
        }
      if (auto c = p.in.find(now.node); is_new && c != p.in.end() && running_.contains(c->second))
        require(now.address == running_.at(c->second).address, "a copy took the address of a connected node");
    }
  }

  void check_connected() {
    for (const auto& [id, p] : running_) {
      require(p.out.size() == size_ - 1 && p.in.size() == size_ - 1, "not all nodes have reconnected");
      for (const auto& peer : p.book.peers())
        require(peer.address == running_.at(processes_of(peer.node.value).front()).address,
                "a node keeps a wrong address");
    }
  }

  std::mt19937 random_;
  planted bug_;
  std::uint32_t size_;
  std::map<int, process> running_;
  std::map<std::uint32_t, std::vector<claim_list>> disks_; // every state that a node's folder has had
  std::vector<message> in_flight_;
  int last_process_ = 0;
  std::string violation_;
};

} // namespace address_model
