#pragma once

#include "base/core/result.hpp"

#include <functional>
#include <string>

namespace sluice::rpc {

/// Receives the body of an HTTP response, or an error. Called once, on any thread, unless the node stops first.
using on_text = std::function<void(result<std::string>)>;

} // namespace sluice::rpc
