// Signs the order of the queues led by this node, and draws their raffles.
#pragma once

#include "platform/auth/credentials.hpp"
#include "platform/indexing/event_feed_source.hpp"
#include "platform/rpc/event_port.hpp"
#include "platform/views/read_models.hpp"
#include "services/admission/signed_order.hpp"

#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>

namespace sluice::admission {

/// Statements go into the event's log, so a new leader continues from them and all nodes show the same one.
class order_watch {
public:
  struct parts {
    views::read_models* models = nullptr;
    rpc::event_port* commands = nullptr;
    std::function<std::shared_ptr<const auth::credentials>()> secrets; // null until the node knows them
    const indexing::event_feed_source* feeds = nullptr;
  };

  explicit order_watch(parts p) : parts_{std::move(p)} {}

  /// Call once a second for each event that this node leads, from one job.
  void look(std::chrono::steady_clock::time_point now, const std::shared_ptr<views::event_view>& event);

  /// From the job that calls `look`.
  void forget_deleted(const views::read_models& models) { models.erase_deleted(stated_); }

  /// JSON with the Merkle path from a queue entry to the last statement. Call it within event_feed_source::read.
  result<std::string> proof(const indexing::event_feed& feed, ticket_number ticket);

private:
  using clock = std::chrono::steady_clock;

  /// `event`: its id, which is in every receipt.
  signed_order read_on(const indexing::event_feed& feed, const auth::credentials& secrets, const std::string& event);
  void draw(const indexing::event_feed& feed, const views::event_view& event);
  void state(const indexing::event_feed& feed, const views::event_view& event);

  parts parts_;
  std::map<event_number, clock::time_point> stated_; // used by `look` only
  std::map<event_number, order_tree> lines_;         // reading thread only
  std::mutex lock_;
  std::set<event_number> at_work_;
};

} // namespace sluice::admission
