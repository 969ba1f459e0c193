// The connections of one I/O thread whose TLS handshake has not begun. A handshake costs as much as dozens of requests,
// so a crowd that reconnects must not delay the people who are buying.
#pragma once

#include "base/net/connection.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>

#include <deque>
#include <memory>

namespace sluice::net {

struct edge;

/// Starts one handshake in each turn of the event loop, or in a starved node far fewer. All calls on the loop's thread.
class handshake_queue {
public:
  handshake_queue(asio::io_context& context, edge& shared) : context_{context}, shared_{shared}, pause_{context} {}

  void add(std::shared_ptr<connection> c, bool is_preferred);
  /// Closes the newest connection that is not preferred. False: no place within the connection limit has become free.
  bool evict_newest();
  void clear();

private:
  /// Null: none waits whose client is still there.
  std::shared_ptr<connection> take();
  void start_next();
  void refuse(connection& c);

  asio::io_context& context_;
  edge& shared_;
  asio::steady_timer pause_;
  std::deque<std::shared_ptr<connection>> preferred_;
  std::deque<std::shared_ptr<connection>> others_;
  bool is_running_ = false;
};

} // namespace sluice::net
