// Connections to the site and to the nodes, kept for the next request.
#pragma once

#include "core/host_port.hpp"
#include "gate/stream.hpp"

#include <boost/asio/awaitable.hpp>
#include <boost/asio/io_context.hpp>

#include <chrono>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace sluice::gate {

using wire = std::unique_ptr<stream>;

/// Of one thread.
class wires {
public:
  explicit wires(asio::io_context& context) : context_{context} {}

  /// One that is still open; null: there is none.
  wire idle(const host_port& to);
  /// A new one. Throws boost::system::system_error.
  asio::awaitable<wire> connect(const host_port& to);
  void keep(const host_port& to, wire w);

private:
  using clock = std::chrono::steady_clock;

  struct resting {
    wire w;
    clock::time_point since;
  };

  asio::io_context& context_;
  std::map<std::string, std::vector<resting>> idle_;
};

} // namespace sluice::gate
