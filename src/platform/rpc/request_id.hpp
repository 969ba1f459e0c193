#pragma once

#include <string>

namespace sluice::rpc {

/// A random id for one request: a command that is proposed again with the same id takes effect once.
std::string new_request_id();

} // namespace sluice::rpc
