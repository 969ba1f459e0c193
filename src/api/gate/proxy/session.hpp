// Serves one client connection: decides from each request's head whether to answer it or to forward it.
#pragma once

#include "api/gate/gate_thread.hpp"
#include "api/gate/proxy/stream.hpp"

#include <memory>

namespace sluice::gate {

/// Runs until the connection ends. `is_spare`: the connection is over the limit, and only gets an error response.
asio::awaitable<void> serve(gate_thread& thread, std::unique_ptr<stream> client, bool is_spare);

} // namespace sluice::gate
