// What a node tells of its edge: whom it limited, challenged and blocked, and why.
#pragma once

#include "platform/views/read_models.hpp"
#include "services/abuse/state.hpp"

#include <cstddef>
#include <string>

namespace sluice::abuse {

/// JSON, with so many of the busiest clients.
std::string edge_report(const abuse::state& state, const views::read_models& models, const std::string& node,
                        std::size_t most);

} // namespace sluice::abuse
