// Ids for what people name in any script: ids go into paths, names do not.
#pragma once

#include <string>
#include <string_view>

namespace sluice::event_file {

/// Eight letters and digits that tell texts apart.
std::string short_hash(std::string_view text);

/// The text itself where it is a valid id. Else what of it may stand in one, and a short hash of all of it: "Reihe 1" becomes
/// "Reihe-1~mm6ac5vj". Equal texts give equal ids, whatever stands beside them.
std::string made_id(std::string_view text);

/// The id of a seat that has none of its own.
std::string seat_id(std::string_view block, std::string_view row, std::string_view number);

} // namespace sluice::event_file
