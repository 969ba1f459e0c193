// Protobuf as JSON, for people; ids show as base64. Hashes of keys and tokens, cards and the like are left out, whatever message has
// them: nobody's role is to see those.
#pragma once

#include <string>
#include <string_view>

namespace sluice::codec {

// `type` names a message in proto/, such as "SessionRecord".

bool is_well_formed(std::string_view type, std::string_view bytes);

/// "{}" if the bytes are not of that type. `omitted` is the full name of a further field to leave out.
std::string json_of(std::string_view type, std::string_view bytes, std::string_view omitted = {});

} // namespace sluice::codec
