// Typed calls between nodes, as opposed to commands and queries for entities. See calls.hpp for how one is declared.
// Most services include this header, so it includes neither CAF nor Asio.
#pragma once

#include "platform/rpc/awaited.hpp"
#include "platform/rpc/call_encoding.hpp"

#include <atomic>
#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <stop_token>
#include <string>
#include <utility>
#include <vector>

namespace sluice::actors {
class cluster_router;
class peer_desk;
} // namespace sluice::actors

namespace sluice::rpc {

/// Makes calls and dispatches those of other nodes. A call to this node is encoded like any other, so that a caller gets
/// the same result wherever the leader is. Thread-safe once all handlers are set.
class rpc_channel {
public:
  template <class Call>
  using answer_to = result<typename Call::answer>;
  template <class Call>
  using on_answer = std::function<void(answer_to<Call>)>;
  using on_bytes = std::function<void(std::string)>;

  /// How often a call may be forwarded. Nodes that disagree about the leader would otherwise pass it around for ever.
  static constexpr std::uint32_t hops_max = 4;

  rpc_channel(node_id self, actors::cluster_router& routes) : self_{self}, routes_{routes} {}

  /// Call before the first `ask`.
  void connect(actors::peer_desk& peers) { peers_ = &peers; }

  node_id self() const { return self_; }

  /// The event's partition, as far as this node knows.
  partition_id partition_of(event_number event) const;
  std::uint32_t partitions() const;
  /// The partition's leader. If none is known, this node, provided that it has a replica.
  std::optional<node_id> destination_for(partition_id partition) const;

  // ---- calling ----

  /// Calls any node, which may be this one. Calls `done` once.
  template <class Call>
  void ask(node_id to, const Call& call, on_answer<Call> done, std::chrono::milliseconds timeout = Call::timeout) {
    auto decode = [done = std::move(done)](std::optional<std::string> text) {
      if (!text)
        return done(no_reply());
      done(encoding::reply<Call>::read(std::move(*text)));
    };
    send(to, std::string{Call::name}, encoding::write(call), std::move(decode), timeout);
  }

  /// Calls the node that leads the partition, as far as this one knows.
  template <class Call>
  void ask_leader(partition_id partition, const Call& call, on_answer<Call> done) {
    auto to = destination_for(partition);
    if (!to)
      return done(no_leader());
    ask(*to, call, std::move(done));
  }

  /// Sends all calls at once, each to a node or to a partition's leader. `done` gets the results in the order of the calls,
  /// on the thread of the last reply.
  template <class Call, class Target = partition_id>
  void gather(const std::vector<std::pair<Target, Call>>& requests,
              std::function<void(std::vector<answer_to<Call>>)> done) {
    struct gathering {
      std::atomic<std::size_t> open{0};
      std::vector<answer_to<Call>> answers;
      std::function<void(std::vector<answer_to<Call>>)> done;
    };

    if (requests.empty())
      return done({});
    auto all = std::make_shared<gathering>();
    all->open = requests.size();
    all->answers.assign(requests.size(), no_reply());
    all->done = std::move(done);
    for (std::size_t i = 0; i < requests.size(); ++i) {
      auto keep = [all, i](answer_to<Call> reply) {
        all->answers[i] = std::move(reply);
        if (--all->open == 0)
          all->done(std::move(all->answers));
      };
      if constexpr (std::is_same_v<Target, node_id>)
        ask(requests[i].first, requests[i].second, std::move(keep));
      else
        ask_leader(requests[i].first, requests[i].second, std::move(keep));
    }
  }

  /// Like `ask_leader`, but blocks. Never call it on a thread that serves other nodes. Returns early when the node stops.
  template <class Call>
  answer_to<Call> wait_for_leader(partition_id partition, const Call& call) {
    auto deadline = std::chrono::steady_clock::now() + Call::timeout + std::chrono::seconds{1};
    auto begin = [&](on_answer<Call> done) { ask_leader(partition, call, std::move(done)); };
    return awaited<answer_to<Call>>(stop_.get_token(), begin, deadline).value_or(no_reply());
  }

  /// Ends all blocking calls.
  void stop() { stop_.request_stop(); }

  bool is_stopping() const { return stop_.stop_requested(); }

  // ---- answering ----

  /// Sets the handler of a call. It must not block, and calls `done` once, from any thread.
  template <class Call>
  void answer_with(std::function<void(const Call&, on_answer<Call> done)> handler) {
    using reply = encoding::reply<Call>;
    set_handler(Call::name, [handler = std::move(handler)](const std::string& text, on_bytes done) {
      Call call;
      if (!encoding::read(text, call))
        return done(reply::write(declined()));
      handler(call, [done = std::move(done)](const answer_to<Call>& r) { done(reply::write(r)); });
    });
  }

  /// For handlers, since this node may know better than the caller where an event is. Forwards the call if another node
  /// leads the event's partition and the call has hops left. False: the handler must answer it here.
  template <class Call>
  bool forward_to_leader(event_number event, Call call, const on_answer<Call>& done) {
    auto partition = partition_of(event);
    if (!is_led_elsewhere(partition) || hops_of(call) >= hops_max)
      return false;
    ++hops_of(call);
    ask_leader(partition, call, done);
    return true;
  }

  /// Dispatches an encoded call and passes the encoded reply to `done`.
  void answer(const std::string& name, const std::string& text, on_bytes done) const;

private:
  using encoded_handler = std::function<void(const std::string&, on_bytes)>;

  template <class Call>
  static auto& hops_of(Call& call) {
    if constexpr (requires { call.hops; })
      return call.hops;
    else
      return call.body.record.hops;
  }

  bool is_led_elsewhere(partition_id partition) const;
  void set_handler(std::string_view name, encoded_handler handler);
  void send(node_id to, const std::string& name, const std::string& text,
            std::function<void(std::optional<std::string>)> done, std::chrono::milliseconds timeout);

  node_id self_;
  actors::cluster_router& routes_;
  actors::peer_desk* peers_ = nullptr;
  std::stop_source stop_;
  std::map<std::string, encoded_handler, std::less<>> handlers_;
};

} // namespace sluice::rpc
