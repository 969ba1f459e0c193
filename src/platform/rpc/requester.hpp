// Sends one thread's commands and questions to the partitions, batched per event loop turn, and delivers the answers.
#pragma once

#include "actors/messages.hpp"
#include "actors/router.hpp"
#include "domain/model/feature_level.hpp"
#include "domain/model/replies.hpp"
#include "formats/codec/message.hpp"

#include <boost/asio/io_context.hpp>

#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

namespace sluice::rpc {

/// All calls except `take` on the thread that runs `context`. Each command or question gets exactly one `done`, with
/// the answer or a refusal. Until the deadline, the requester retries after `not_leader`, and when a leader change may
/// have lost the request. A retry sends the same bytes, and entities answer a repeated command alike.
class requester final : public actors::answer_port {
public:
  /// `version` is the log index that the answer reflects; 0 if no entity answered. Null: takes no slot in flight.
  using on_reply = std::function<void(const domain::reply& reply, log_index version)>;

  struct limits {
    std::size_t in_flight_max = 20'000;
    std::chrono::milliseconds answer_timeout{5'000};
  };

  requester(boost::asio::io_context& context, actors::router& routes, const limits& settings,
            std::atomic<std::uint64_t>& in_flight);

  template <entity_kind Kind, domain::is_for<Kind> Command>
  void propose(const entity_at<Kind>& to, const Command& command, on_reply done) {
    if (auto* w = enter(to, domain::level_of(command), std::move(done)))
      send(*w, codec::encode(command), false);
  }

  template <entity_kind Kind, domain::is_query_for<Kind> Query>
  void ask(const entity_at<Kind>& to, const Query& query, on_reply done) {
    if (auto* w = enter(to, domain::level_of(query), std::move(done)))
      send(*w, codec::encode(query), true);
  }

  /// Fails requests that are past their deadline, and sends retries. To be called several times a second.
  void tick(std::chrono::steady_clock::time_point now);

  /// Whether any request is open, and so needs `tick`.
  bool is_busy() const { return free_.size() < requests_.size(); }

  /// `wake` is called for each new request, for a host that ticks only while the requester is busy.
  void on_work(std::function<void()> wake) { wake_ = std::move(wake); }

  /// Refuses from now on what needs a higher feature level than `active` returns. 0: the level is not known yet.
  void check_levels(std::function<std::uint32_t()> active) { active_level_ = std::move(active); }

  void take(std::vector<partition::answer_out> answers, std::vector<partition::refusal_out> refusals) override;

  std::uint8_t port() const { return port_; }

  partition_id partition_of(event_number event) const { return routes_.partition_of(event); }

private:
  struct waiting {
    std::uint64_t number = 0; // 0: nothing waits here
    on_reply done;
    std::chrono::steady_clock::time_point deadline;
    std::chrono::steady_clock::time_point retry_at; // after `not_leader`; else max
    entity_ref to;
    partition_id partition;  // it was last sent to
    std::uint64_t route = 0; // the router's `route_version(partition)` at that time
    std::string body;
    bool is_query = false;
    std::string request_id; // see actors::request_scope
  };

  waiting* enter(const entity_ref& to, std::uint32_t level, on_reply done);
  waiting* find(std::uint64_t number);
  void finish(waiting& w, const domain::reply& reply, log_index version);
  bool is_astray(const waiting& w) const;
  void send(waiting& w, std::string body, bool is_query);
  void send(waiting& w);
  void flush();
  void drain();

  boost::asio::io_context& context_;
  actors::router& routes_;
  limits settings_;
  std::atomic<std::uint64_t>& in_flight_; // requests in flight on all threads
  std::uint8_t port_;
  std::function<void()> wake_ = [] {};
  std::function<std::uint32_t()> active_level_ = [] { return 0U; };
  std::uint32_t known_level_ = 0; // what that last returned
  std::vector<waiting> requests_;
  std::vector<std::uint32_t> free_;
  std::uint64_t generation_ = 0;
  bool flush_posted_ = false;
  std::map<partition_id, std::vector<partition::proposal>> proposals_; // of this loop turn, until `flush`
  std::map<partition_id, std::vector<partition::query>> queries_;
  using request_ids = std::map<partition_id, std::vector<std::string>>;
  request_ids proposal_ids_; // of the logged requests among them
  request_ids query_ids_;
  std::vector<std::uint64_t> routes_seen_; // by partition: the router's `route_version`, refreshed by `tick`

  std::mutex lock_;
  std::vector<partition::answer_out> answers_;
  std::vector<partition::refusal_out> refusals_;
};

} // namespace sluice::rpc
