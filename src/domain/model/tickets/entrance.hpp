// Where a ticket is scanned: an admission at the door, and an extra where its group is redeemed.
#pragma once

#include "domain/model/publications.hpp"
#include "domain/model/replies.hpp"

#include <optional>
#include <string_view>

namespace sluice::domain {

/// `redeemed`: the id of a group of extras; empty at the door.
std::optional<refusal> why_wrong_entrance(const placed_event& event, block_number block, std::string_view redeemed);

} // namespace sluice::domain
