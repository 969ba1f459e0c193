// One edge of a CDN. It keeps a shared answer for as long as that allows, and collapses concurrent misses. Requests wait in order for a
// pooled connection; each stream has its own. It serves nothing stale and retries nothing, so people see every failure.
#include "sluice-bench/scenarios/onsale_connections.hpp"
#include "sluice-bench/scenarios/onsale_requests.hpp"

#include <charconv>
#include <deque>
#include <stdexcept>

namespace sluice::bench::onsale {

namespace {

/// How long a shared cache may keep the answer.
std::chrono::seconds shared_lifetime(const answer& a) {
  auto control = header_field(a, "Cache-Control");
  unsigned lifetime = 0;
  if (a.status == 200 && control.find("private") == std::string_view::npos)
    for (std::string_view name : {"max-age=", "s-maxage="}) // the latter wins
      if (auto at = control.find(name); at != std::string_view::npos)
        std::from_chars(control.data() + at + name.size(), control.data() + control.size(), lifetime);
  return std::chrono::seconds{lifetime};
}

std::string forwarded_for(const person& p) {
  auto part = [&](unsigned shift) { return "." + std::to_string((p.number >> shift) & 255U); };
  return "X-Forwarded-For: 10" + part(16) + part(8) + part(0) + "\r\n";
}

class edge_network final : public network, crowd_listener {
public:
  edge_network(const crowd_plan& plan, const ledger& book, crowd_share share, network_listener& listener)
      : plan_{plan}, run_{book.run()}, own_{book.clients[share.client]}, listener_{listener},
        address_{static_cast<std::uint32_t>(0x7F00'0101 + share.client)}, visitors_(share.size()),
        lanes_(plan.nodes.size() * edge_pool_size + std::min(2 * share.size(), streams_max)),
        free_(plan.nodes.size() + 1), connections_{plan, run_, lanes_.size(), *this} {
    for (lane_number lane = 0; lane < lanes_.size(); ++lane)
      release(lane);
  }

  const answer* call(const person& p, time_point now) override {
    if (is_cacheable(p.step))
      return call_cache(p, now);
    if (is_stream(p.step))
      open_stream(p);
    else
      enqueue(p);
    return nullptr;
  }

  void abort_call(person_index who) override {
    ++visitors_[who].aborts;
    drop(visitors_[who].call_lane);
  }

  void close_stream(person_index who) override { drop(visitors_[who].stream_lane); }

  bool serve() override {
    dispatch();
    return connections_.serve();
  }

private:
  static constexpr std::size_t streams_max = 50'000;
  static constexpr std::chrono::seconds keep_alive{60}; // less than a node's

  struct visitor {
    std::uint32_t aborts = 0;
    std::optional<lane_number> call_lane;
    std::optional<lane_number> stream_lane;
  };

  struct caller {
    person_index who = 0;
    std::uint32_t aborts = 0; // when the call began
    measure step = measure::page;
  };

  struct lane_use {
    std::optional<caller> user; // empty: the lane is free
    time_point since;
  };

  /// Of one step, which has one URL.
  struct cache_entry {
    std::string bytes;
    answer copy; // points into `bytes`
    time_point fresh_until;
    std::vector<caller> waiting; // not empty while it is being fetched
  };

  caller caller_of(const person& p) const { return {p.index, visitors_[p.index].aborts, p.step}; }

  bool still_waits(const caller& c) const { return visitors_[c.who].aborts == c.aborts; }

  cache_entry& entry_of(measure step) { return cache_[static_cast<std::size_t>(step)]; }

  const answer* call_cache(const person& p, time_point now) {
    auto& entry = entry_of(p.step);
    bool is_fresh = now < entry.fresh_until;
    if (is_fresh || !entry.waiting.empty()) {
      ++own_.cache_hits;
    } else {
      ++own_.cache_misses;
      enqueue(p);
    }
    if (is_fresh)
      return &entry.copy;
    entry.waiting.push_back(caller_of(p));
    return nullptr;
  }

  void open_stream(const person& p) {
    if (free_.back().empty())
      throw std::runtime_error{"an edge has too many streams; give onsale more --clients"};
    send(free_.back(), connections_.node_for(p), caller_of(p), request_of(plan_, p, forwarded_for(p)));
  }

  void enqueue(const person& p) {
    backlog_.emplace_back(caller_of(p), request_of(plan_, p, forwarded_for(p)));
    dispatch();
    own_.pool_waits += backlog_.empty() ? 0U : 1U;
  }

  /// Takes turns among the running nodes that have a free connection.
  std::optional<std::size_t> next_node() {
    for (std::size_t tried = 0; tried < plan_.nodes.size(); ++tried)
      if (auto node = ++turn_ % plan_.nodes.size(); !run_.is_killed[node] && !free_[node].empty())
        return node;
    return std::nullopt;
  }

  void dispatch() {
    for (; !backlog_.empty(); backlog_.pop_front()) {
      const auto& [from, request] = backlog_.front();
      if (!is_cacheable(from.step) && !still_waits(from))
        continue;
      auto node = next_node();
      if (!node)
        return;
      send(free_[*node], *node, from, request);
    }
  }

  void send(std::vector<lane_number>& free, std::size_t node, const caller& from, std::string_view request) {
    auto lane = free.back();
    free.pop_back();
    auto now = clock::now();
    if (now - lanes_[lane].since >= keep_alive)
      connections_.disconnect(lane);
    lanes_[lane] = {from, now};
    if (!is_cacheable(from.step)) // a fetch for the cache outlives its first caller
      visitors_[from.who].call_lane = lane;
    if (!connections_.is_open(lane))
      connections_.connect(lane, node, address_);
    connections_.send(lane, request, is_stream(from.step));
  }

  void release(lane_number lane) {
    lanes_[lane].user.reset();
    free_[std::min(lane / edge_pool_size, plan_.nodes.size())].push_back(lane);
  }

  void drop(std::optional<lane_number>& lane) {
    if (!lane)
      return;
    connections_.disconnect(*lane);
    release(*lane);
    lane.reset();
  }

  /// Frees the lane, and calls `tell` with each person who waits for its answer.
  void end_call(lane_number lane, const auto& tell) {
    auto from = *lanes_[lane].user;
    if (is_stream(from.step))
      connections_.disconnect(lane);
    release(lane);
    if (!is_cacheable(from.step)) {
      visitors_[from.who].call_lane.reset();
      return tell(from.who);
    }
    for (const auto& c : std::exchange(entry_of(from.step).waiting, {}))
      if (still_waits(c))
        tell(c.who);
  }

  void answered(lane_number lane, const answer& a) override {
    connections_.recount(lane);
    const auto& use = lanes_[lane];
    if (!use.user)
      return;
    if (is_cacheable(use.user->step)) {
      auto& entry = entry_of(use.user->step);
      entry.bytes.assign(a.head).append("\r\n").append(a.body);
      read_answer(entry.bytes, entry.copy);
      entry.fresh_until = use.since + shared_lifetime(a);
    }
    end_call(lane, [&](person_index who) { listener_.answered(who, a); });
  }

  void heard(lane_number lane, std::string_view event, std::string_view data) override {
    auto who = lanes_[lane].user->who;
    auto& v = visitors_[who];
    bool is_first = v.call_lane == lane;
    if (is_first) {
      drop(v.stream_lane);
      std::swap(v.stream_lane, v.call_lane);
    }
    listener_.heard(who, event, data, is_first);
  }

  void lost(lane_number lane) override {
    connections_.recount(lane);
    auto from = lanes_[lane].user;
    if (!from)
      return;
    auto cause = connections_.cause_of_loss(lane);
    if (visitors_[from->who].stream_lane != lane)
      return end_call(lane, [&](person_index who) { listener_.call_lost(who, cause); });
    close_stream(from->who);
    listener_.stream_lost(from->who, cause);
  }

  const crowd_plan& plan_;
  progress& run_;
  client_record& own_;
  network_listener& listener_;
  std::uint32_t address_; // one of `edge_addresses`
  std::vector<visitor> visitors_;
  std::vector<lane_use> lanes_;                // each node's pool, then the streams
  std::vector<std::vector<lane_number>> free_; // likewise; the lane that was used last is taken first
  node_connections connections_;
  std::deque<std::pair<caller, std::string>> backlog_;
  std::array<cache_entry, measure_count> cache_;
  std::size_t turn_ = 0;
};

} // namespace

std::unique_ptr<network> make_edge_network(const crowd_plan& plan, const ledger& book, crowd_share share,
                                           network_listener& listener) {
  return std::make_unique<edge_network>(plan, book, share, listener);
}

} // namespace sluice::bench::onsale
