// Reads the feed for this node's clients: asks each partition's leader for a page, and merges them. A reader at the end of
// the feed waits for a notification. No records are buffered for it, so a slow reader cannot slow a sale down.
#pragma once

#include "actors/node_pools.hpp"
#include "platform/rpc/rpc_channel.hpp"
#include "platform/views/read_models.hpp"
#include "services/delivery/feed_listener.hpp"
#include "services/delivery/feed_port.hpp"

#include <atomic>
#include <chrono>

namespace sluice::delivery {

class feed_reader final : public feed_port {
public:
  struct parts {
    const views::read_models* models = nullptr;
    rpc::rpc_channel* asked = nullptr;
    actors::cluster_router* routes = nullptr;
    std::chrono::seconds retention{}; // 0: facts never expire
    std::string public_url = {};      // for the links in notices
  };

  feed_reader(parts p, caf::actor_system& system, actors::node_pools& pools)
      : parts_{std::move(p)}, listener_{system, *parts_.asked, *parts_.routes}, reader_{pools.transfers} {}

  ~feed_reader() override { stop(); }

  /// No callback runs after it.
  void stop();

  void read(feed_request request, std::function<void(result<feed_batch>)> done) override;
  void find(const feed::fact_id& id, std::function<void(result<feed_line>)> done) override;
  void locate(wall_time until, std::function<void(result<feed_offset>)> done) override;
  void lags(std::vector<feed_offset> offsets, std::function<void(std::vector<milliseconds>)> done) override;

private:
  using clock = std::chrono::steady_clock;

  struct reading {
    feed_request request;
    std::function<void(result<feed_batch>)> done;
    clock::time_point began;
    std::uint32_t page_bytes = 0;
    std::uint64_t changes = 0; // feed_listener::changes before its last round
  };

  using reading_ptr = std::shared_ptr<reading>;

  std::uint32_t partitions() const { return parts_.asked->partitions(); }

  /// One request for each partition, for a single record.
  std::vector<feed::page_request> requests_after(const feed_offset& offset) const;
  /// Calls `done` on `reader_`, with the pages of the leaders that answered.
  void gather(const std::vector<feed::page_request>& wanted, std::function<void(const feed::pages&)> done);
  void begin_round(const reading_ptr& r);
  void end_round(const reading_ptr& r, const feed::pages& pages);
  void finish(const reading_ptr& r, result<feed_batch> outcome);
  bool has_expired(const feed::pages& pages) const;

  parts parts_;
  std::atomic<std::size_t> readings_{0};
  feed_listener listener_;
  actors::task_queue reader_;
};

} // namespace sluice::delivery
