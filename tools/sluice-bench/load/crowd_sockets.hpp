// The connections of one client thread to several nodes, with or without TLS. Each carries one request at a time, or
// a stream of server-sent events.
#pragma once

#include "sluice-bench/load/answer.hpp"
#include "sluice-bench/load/client_tls.hpp"
#include "sluice-bench/load/schedule.hpp"
#include "sluice-bench/load/workload.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include <netinet/in.h>

namespace sluice::bench {

/// A listener may open, close and use any lane. Its arguments are valid until it returns.
class crowd_listener {
public:
  virtual ~crowd_listener() = default;
  /// Also for a stream that the node refused.
  virtual void answered(lane_number lane, const answer& a) = 0;
  virtual void heard(lane_number lane, std::string_view event, std::string_view data) = 0;
  /// The connection broke or was closed by the node; the lane is closed.
  virtual void lost(lane_number lane) = 0;
};

class crowd_sockets {
public:
  /// How many connections to open at once: fewer than a listener's backlog takes.
  static constexpr std::size_t connect_batch = 500;

  crowd_sockets(std::size_t lanes, bool has_tls, crowd_listener& listener);
  ~crowd_sockets();
  crowd_sockets(const crowd_sockets&) = delete;
  crowd_sockets& operator=(const crowd_sockets&) = delete;

  bool is_open(lane_number i) const { return lanes_[i].fd >= 0; }

  /// How many of the open connections the other side has yet to accept.
  std::size_t connecting() const { return connecting_; }

  /// Throws std::system_error if this process has no descriptor or port left.
  void open(lane_number i, const sockaddr_in& to, in_addr source = {});
  void close(lane_number i);
  /// A failure is reported by a later `serve`.
  void send(lane_number i, std::string_view request, bool is_stream);
  /// From now on, the lane's connections are served before the others, behind which they could wait for seconds.
  void prioritise(lane_number i);
  /// Handles what has arrived, and waits at most `timeout` for the lanes without priority. False: there may be more.
  bool serve(nanoseconds timeout = {});

private:
  enum class expecting : std::uint8_t { response, stream_head, events };

  struct lane {
    int fd = -1;
    std::uint32_t generation = 0; // tells a connection from earlier ones of the lane
    bool is_connecting = false;
    expecting next = expecting::response;
    tls_connection tls;
    std::string out; // not sent yet
    std::string in;  // the beginning of a response or an event
  };

  void watch(lane_number i);
  /// False: there may be more.
  bool serve_some(int epoll, nanoseconds timeout);
  void end_connecting(lane& l);
  static void flush(lane& l);
  /// The number of bytes read into `scratch_`; 0: none at present; negative: the connection has ended.
  long read(lane& l);
  void on_ready(lane_number i, bool has_hung_up);
  /// Hands on the first response or event in `bytes`, and returns its size; 0 if it is incomplete.
  std::size_t take(lane_number i, std::string_view bytes);
  void lose(lane_number i);

  std::vector<lane> lanes_;
  std::vector<bool> has_priority_; // by lane
  bool has_any_priority_ = false;
  std::size_t connecting_ = 0;
  bool has_tls_;
  crowd_listener& listener_;
  int epoll_;
  int priority_epoll_;
  std::vector<char> scratch_;
};

} // namespace sluice::bench
