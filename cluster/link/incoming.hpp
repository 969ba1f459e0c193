// A line another node dialled: we hear on it, and answer only pings.
#pragma once

#include "cluster/link/links.hpp"

namespace sluice::link {

/// All on the links' thread.
class links::incoming : public std::enable_shared_from_this<links::incoming> {
public:
  incoming(links& owner, tcp::socket socket);

  void start();
  void close();

  node_id from() const { return from_; }

  /// A process other than this one spoke here a moment ago.
  bool is_in_use_by_another(std::uint64_t incarnation) const;

private:
  void take_hello(const std::string& body);
  void answer_probe(std::uint64_t disk);
  void let_in(const join_request& request);
  void answer(std::string welcome, bool stay);
  void watch_silence();
  void listen();
  void take(const std::string& envelope);
  void pong();

  links& owner_;
  channel channel_;
  asio::steady_timer patience_;
  node_id from_;
  std::uint64_t incarnation_ = 0;
  std::chrono::steady_clock::time_point heard_{};
  std::string answer_;
  std::chrono::steady_clock::time_point said_{}; // that this process lives
  bool writing_ = false;
  bool closed_ = false;
};

} // namespace sluice::link
