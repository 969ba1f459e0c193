// Connections that carry one Hello and its Welcome, and then close: joining, probing an address, exchanging addresses.
#pragma once

#include "cluster/link/links.hpp"

#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace sluice::link {

/// The fields that identify the sender of a Hello. `to` 0: any member.
proto::Hello hello_from(const self& who, node_id to);

using on_resolved = std::function<void(const error_code&, std::vector<tcp::endpoint>)>;

/// Looks up host:port, and calls `done` later on the resolver's context. An IP address bypasses the resolver, whose
/// single thread may be waiting for a name server.
void resolve(tcp::resolver& resolver, const std::string& address, on_resolved done);

/// `error` is empty if the other end has answered.
using on_welcome = std::function<void(const std::string& error, const proto::Welcome&)>;

/// Call on the context's thread. Calls `done` once, within `timeout`, unless the context is stopped first.
void exchange_greetings(asio::io_context& context, std::shared_ptr<asio::ssl::context> tls, const std::string& address,
                        std::string hello, std::chrono::milliseconds timeout, on_welcome done);

} // namespace sluice::link
