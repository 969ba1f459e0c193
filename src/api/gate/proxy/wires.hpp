// Connections to the site and to the nodes, kept for the next request.
#pragma once

#include "api/gate/proxy/site_trust.hpp"
#include "api/gate/proxy/stream.hpp"
#include "base/core/text/web_address.hpp"

#include <boost/asio/awaitable.hpp>
#include <boost/asio/io_context.hpp>

#include <chrono>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace sluice::gate {

using wire = std::unique_ptr<stream>;

/// For one thread.
class wires {
public:
  wires(asio::io_context& context, site_trust& trust) : context_{context}, trust_{trust} {}

  /// One that is still open; null: there is none.
  wire idle(const web_address& to);
  /// A stream for `connect`. The caller can close it to abandon the attempt.
  wire create();
  /// Includes the TLS handshake, if any. Takes at most `timeout`, and never more than a few seconds.
  asio::awaitable<error_code> connect(stream& s, const web_address& to, std::chrono::milliseconds timeout);
  void keep(const web_address& to, wire w);

private:
  using clock = std::chrono::steady_clock;

  struct resting {
    wire w;
    clock::time_point since;
  };

  asio::io_context& context_;
  site_trust& trust_;
  std::map<std::string, std::vector<resting>> idle_;
};

} // namespace sluice::gate
