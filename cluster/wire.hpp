// Messages between replicas as bytes, and back. Decoding is total: bytes that are no such message give nothing.
#pragma once

#include "cluster/raft/types.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::wire {

std::string encode_raft(const raft::message& m);

/// The same inside the PeerItem that takes it to the other node, in one pass.
std::string encode_raft_item(partition_id partition, const raft::message& m);

/// Only the form is checked here; the core checks the sense.
std::optional<raft::message> decode_raft(std::string_view bytes);

/// As a replica stores them.
std::string encode_sightings(const std::vector<raft::sighting>& sightings);
/// None for bytes that cannot be read: a replica works without them.
std::vector<raft::sighting> decode_sightings(std::string_view bytes);

} // namespace sluice::wire
