// Typed calls between nodes, as opposed to commands and queries for entities. See calls.hpp for how one is declared.
#pragma once

#include "actors/cluster_router.hpp"
#include "actors/peer_desk.hpp"
#include "platform/rpc/call_encoding.hpp"

#include <atomic>
#include <chrono>
#include <functional>
#include <future>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>

namespace sluice::rpc {

/// Makes calls and dispatches those of other nodes. A call to this node is encoded like any other, so that a caller gets
/// the same result wherever the leader is. Thread-safe once all handlers are set.
class questions {
public:
  template <class Question>
  using on_answer = std::function<void(result<typename Question::answer>)>;

  questions(node_id self, actors::cluster_router& routes) : self_{self}, routes_{routes} {}

  /// Call before the first `ask`.
  void connect(actors::peer_desk& peers) { peers_ = &peers; }

  node_id self() const { return self_; }

  /// Sets the handler of a call. It must not block, and calls `done` once, from any thread.
  template <class Question>
  void answer_with(std::function<void(const Question&, on_answer<Question> done)> handler) {
    using reply = rpc::encoding::reply<Question>;
    handlers_[std::string{Question::name}] = [handler = std::move(handler)](const std::string& text, on_bytes done) {
      Question q;
      if (!rpc::encoding::read(text, q))
        return done(reply::write(declined()));
      handler(q, [done = std::move(done)](const result<typename Question::answer>& r) { done(reply::write(r)); });
    };
  }

  /// Calls any node, which may be this one. Calls `done` once.
  template <class Question>
  void ask(node_id to, const Question& q, on_answer<Question> done,
           std::chrono::milliseconds timeout = Question::timeout) {
    auto decode = [done = std::move(done)](std::optional<std::string> text) {
      if (!text)
        return done(no_reply());
      done(rpc::encoding::reply<Question>::read(std::move(*text)));
    };
    send(to, std::string{Question::name}, rpc::encoding::write(q), std::move(decode), timeout);
  }

  /// Calls the node that leads the partition, as far as this one knows.
  template <class Question>
  void ask_leader(partition_id partition, const Question& q, on_answer<Question> done) {
    auto leader = routes_.leader_of(partition);
    if (!leader && !routes_.local().handle_of(partition))
      return done(no_leader()); // and there is no local replica to ask instead
    ask(leader ? leader : self_, q, std::move(done));
  }

  /// Like `ask_leader`, but blocks. Never call it on a thread that serves other nodes. Returns early when the node stops.
  template <class Question>
  result<typename Question::answer> wait_for_leader(partition_id partition, const Question& q) {
    auto promise = std::make_shared<std::promise<result<typename Question::answer>>>();
    auto reply = promise->get_future();
    ask_leader(partition, q, [promise](auto r) { promise->set_value(std::move(r)); });
    auto until = std::chrono::steady_clock::now() + Question::timeout + std::chrono::seconds{1};
    while (!stopping_ && std::chrono::steady_clock::now() < until)
      if (reply.wait_for(std::chrono::milliseconds{100}) == std::future_status::ready)
        return reply.get();
    return no_reply();
  }

  /// Ends all blocking calls.
  void stop() { stopping_ = true; }

  bool is_stopping() const { return stopping_; }

  using on_bytes = std::function<void(std::string)>;

  /// Dispatches an encoded call and passes the encoded reply to `done`.
  void answer(const std::string& name, const std::string& text, on_bytes done) const;

private:
  void send(node_id to, const std::string& name, const std::string& text,
            std::function<void(std::optional<std::string>)> done, std::chrono::milliseconds timeout);

  node_id self_;
  actors::cluster_router& routes_;
  actors::peer_desk* peers_ = nullptr;
  std::atomic<bool> stopping_{false};
  std::map<std::string, std::function<void(const std::string&, on_bytes)>, std::less<>> handlers_;
};

} // namespace sluice::rpc
