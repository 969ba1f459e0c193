// The transport for a provider on plain HTTP: a bounded pool of keep-alive connections on its own thread. It costs much
// less CPU per call than libcurl.
#pragma once

#include "base/core/text/host_port.hpp"
#include "base/net/client_socket.hpp"
#include "base/net/ticker.hpp"
#include "services/payments/transport.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <thread>
#include <vector>

namespace sluice::payments {

namespace asio = boost::asio;

/// The bytes of one request; `host` is the value of the Host header, and `prefix` comes before the call's target.
std::string request_bytes(const http_call& call, std::string_view host, std::string_view prefix);

/// The provider may have several IPv4 and IPv6 addresses: the client moves on when one fails, and resolves the name
/// again when all fail.
class provider_client final : public transport {
public:
  struct settings {
    host_port at;
    std::string path_prefix = {};
    std::size_t connections_max = 256;
    std::size_t waiting_max = 4'096; // per queue; calls beyond it fail at once as `busy`
  };

  explicit provider_client(const settings& s);
  ~provider_client() override;

  void send(http_call call, call_limits limits, callback done) override;

  void stop() override { join(); }

private:
  using endpoint = asio::ip::tcp::endpoint;
  using clock = std::chrono::steady_clock;

  struct wanted {
    std::string bytes;
    bool is_slow = false;
    callback done;
    clock::time_point deadline;
  };

  class line;

  void join();
  void submit(wanted w);
  void pump();
  bool begin_first(std::deque<wanted>& queue, std::size_t lines_max);
  static void drop_late(std::deque<wanted>& queue, clock::time_point now);
  bool tick();
  void released(line& l, bool usable);

  // the provider's addresses
  void find_addresses(std::function<void()> then);
  void found(const boost::system::error_code& ec, const asio::ip::tcp::resolver::results_type& results);
  void distrust(const endpoint& at);

  settings settings_;
  std::string host_;
  asio::io_context context_{1};
  net::ticker tick_;
  asio::ip::tcp::resolver resolver_;
  std::deque<wanted> banks_;   // authorisations: up to a minute each, so limited to 3/4 of the connections
  std::deque<wanted> waiting_; // all other calls
  std::vector<std::shared_ptr<line>> lines_;
  std::vector<endpoint> addresses_; // in the order to try them
  bool look_up_ = true;
  bool looking_up_ = false;
  std::vector<std::function<void()>> finding_;
  std::thread thread_;
};

} // namespace sluice::payments
