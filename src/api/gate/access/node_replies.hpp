// Reads the nodes' responses to the access check's calls. Pure functions.
#pragma once

#include "api/gate/access/access_check.hpp"
#include "api/gate/access/verdict.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace sluice::gate {

/// A member of the JSON body; empty or 0 if it is absent.
std::string text_in(const said& response, std::string_view name);
std::uint64_t number_in(const said& response, std::string_view name);

/// What the response to a check, a join or a claim means. Only the status that the API defines for success counts as one,
/// and no other response below 400 is ever relayed.
node_reply reply_to(access_step call, const std::optional<said>& response);

} // namespace sluice::gate
