// Sends one webhook its facts, one after the other, on a thread of its own: a slow receiver delays no other. It reports what it
// sent at least once a second and keeps nothing, so the next leader repeats at most that second.
#pragma once

#include "delivery/feed_port.hpp"
#include "net/outbound.hpp"
#include "rpc/command_port.hpp"

#include <thread>

namespace sluice::node {

class webhook_sender {
public:
  struct parts {
    command_port* commands = nullptr;
    http::feed_port* feed = nullptr;
    std::string seal_key;
    std::vector<std::string> allowed; // hosts, see outbound
  };

  webhook_sender(const parts& p, std::string name);
  ~webhook_sender();

  /// Returns at once; the destructor waits.
  void stop() { stopping_ = true; }

private:
  /// One pass: what is sent between two reports.
  struct pass {
    domain::consumer hook;
    std::string secret;
    domain::report_sent report;
    std::chrono::steady_clock::time_point ends;
  };

  /// False: there is nothing to do for now.
  bool work();
  /// Empty unless it is to be sent something.
  std::optional<domain::consumer> ready_hook();
  void send_letters(pass& p);
  bool send_news(pass& p);
  /// False: the pass ends with this one.
  bool send(pass& p, const http::feed_line& line);

  const parts& parts_;
  std::string name_;
  std::atomic<bool> stopping_{false};
  outbound out_;
  std::thread thread_;
};

} // namespace sluice::node
