// Signs the order of the lines led by this node, and draws lots where an event has a raffle.
#pragma once

#include "audit/event_feed.hpp"
#include "auth/credentials.hpp"
#include "core/merkle_tree.hpp"
#include "rpc/event_port.hpp"
#include "views/read_models.hpp"

#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace sluice::node {

/// What it says is logged, so a new leader goes on from there, and every node shows the same.
class order_watch {
public:
  using reader = std::function<std::string(const event_feed&)>;

  struct parts {
    http::read_models* models = nullptr;
    event_port* commands = nullptr;
    std::function<std::shared_ptr<const http::credentials>()> secrets; // null until the node knows them
    /// Calls `read` with the event's facts, always on the same thread, and then `done`; at once where another node leads it.
    std::function<void(event_number, std::function<void(std::optional<std::string>)> done, reader read)> read;
  };

  explicit order_watch(parts p) : parts_{std::move(p)} {}

  /// For each line that this node leads, once a second, on the watch thread.
  void look(const std::shared_ptr<http::event_view>& event);

  /// JSON with the way from a ticket to the last statement, or "!" and why there is none. On the thread that reads.
  std::string proof(const event_feed& feed, ticket_number ticket);

private:
  using clock = std::chrono::steady_clock;

  /// Who joined, as far as the facts were read.
  struct line {
    partition_id partition;
    merkle_tree marks;
    std::vector<ticket_number> tickets; // of each mark, ascending
    log_index read = 0;
  };

  /// `event`: its id, which is in every receipt.
  line& read_on(const event_feed& feed, const http::credentials& secrets, const std::string& event);
  void draw(const event_feed& feed, const http::event_view& event);
  void state(const event_feed& feed, const http::event_view& event);

  parts parts_;
  std::map<event_number, clock::time_point> stated_; // watch thread only
  std::map<event_number, line> lines_;               // reading thread only
  std::mutex lock_;
  std::set<event_number> at_work_;
};

} // namespace sluice::node
