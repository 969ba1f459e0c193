// The line a node dialled: it sends on it, and hears only answers to its pings.
#pragma once

#include "cluster/link/links.hpp"

#include <deque>
#include <optional>

namespace sluice::link {

/// Dials until it is told to stop; once open, sends what it is given, in envelopes. `send` from any thread, the rest on the
/// links' thread.
class links::outgoing : public std::enable_shared_from_this<links::outgoing> {
public:
  outgoing(links& owner, peer to);

  void start();
  /// For good.
  void stop();
  void reset(const char* why);
  bool send(std::string_view item, std::size_t queue_max);

  /// Takes the peer's current entry. False: this object must be replaced, because the peer has another name or disk, or
  /// is still being dialled at its previous address.
  bool continue_as(const peer& listed);

  bool is_open() const { return open_; }

  /// From any thread. Leaves `inbound` false.
  peer_state state() const;

  const peer& to() const { return to_; }

  std::size_t queued() const { return queued_; }

private:
  void dial();
  void connect(std::vector<tcp::endpoint> where);
  void greet();
  void take_welcome(const std::string& body);
  void opened(std::uint64_t incarnation);
  void listen_for_pongs();
  void ping();
  void flush();

  /// An outage is logged once for `network`, whose errors vary while a host is down, and once for each other reason.
  enum class cause : std::uint8_t { network, configuration, refusal };

  void failed(const std::string& why, cause kind = cause::network);
  void failed(const std::string& step, const error_code& e);
  void log_failure(const std::string& why, cause kind, bool was_open);

  links& owner_;
  peer to_; // changed only under `lock_`
  asio::steady_timer timer_;
  tcp::resolver resolver_;
  std::shared_ptr<channel> channel_;
  bool stopped_ = false;
  std::atomic<bool> open_{false};
  std::set<std::string> logged_; // the reasons already logged in this outage
  std::size_t attempts_ = 0;
  std::optional<std::chrono::steady_clock::time_point> refused_since_;
  std::uint64_t peer_incarnation_ = 0;
  std::chrono::steady_clock::time_point heard_{};
  std::string hello_;
  std::string sending_;
  bool writing_ = false;

  mutable std::mutex lock_;
  std::string error_ = "no answer yet"; // of the last attempt
  std::deque<std::string> pending_{1};  // envelopes being filled, the last one; never empty
  bool flush_posted_ = false;
  std::atomic<std::size_t> queued_{0};
};

} // namespace sluice::link
