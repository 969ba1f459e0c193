// Sends this node's own commands to the catalogue's partition, and repeats them until they are answered or time out.
#pragma once

#include "actors/messages.hpp"
#include "actors/router.hpp"
#include "domain/model/replies.hpp"
#include "formats/codec/message.hpp"

#include <chrono>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace sluice::rpc {

/// Thread-safe. Calls each `done` once, on any thread: with the reply, or with nullopt if none came within `patience`.
class catalogue_port final : public actors::answer_port {
public:
  using on_reply = std::function<void(std::optional<domain::reply>)>;

  explicit catalogue_port(actors::router& routes) : routes_{routes}, port_{routes.add_port(*this)} {}

  template <domain::is_for<entity_kind::catalogue> Command>
  void propose(const Command& command, std::chrono::milliseconds patience, on_reply done) {
    propose_bytes(codec::encode(command), patience, std::move(done));
  }

  /// Resends commands that were refused or may be lost, and ends those that timed out. Call it several times a second.
  void tick();

  void take(std::vector<partition::answer_out> answers, std::vector<partition::refusal_out> refusals) override;

private:
  using clock = std::chrono::steady_clock;

  struct waiting {
    std::string body;
    on_reply done;
    clock::time_point until;
    std::uint64_t way = 0; // router::route_version when it was sent; if that changes, the command may have been lost
    bool refused = false;
  };

  void propose_bytes(const std::string& body, std::chrono::milliseconds patience, on_reply done);
  void send(std::uint64_t number, const std::string& body);

  actors::router& routes_;
  std::uint8_t port_;
  std::mutex lock_;
  std::uint64_t next_ = 1;
  std::map<std::uint64_t, waiting> waiting_;
};

} // namespace sluice::rpc
