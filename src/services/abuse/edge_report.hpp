// What a node tells of its edge: whom it limited, challenged and blocked, and why.
#pragma once

#include "services/abuse/state.hpp"
#include "platform/views/read_models.hpp"

#include <cstddef>
#include <string>

namespace sluice::http {

/// JSON, with so many of the busiest clients.
std::string edge_report(const abuse::state& state, const read_models& models, const std::string& node,
                        std::size_t most);

} // namespace sluice::http
