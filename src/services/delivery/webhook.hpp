// What goes out to receivers: requests by the Standard Webhooks convention.
#pragma once

#include "base/core/time/time.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::delivery {

/// "whsec_" and 32 random bytes in base64.
std::string new_webhook_secret();
/// Its bytes; empty unless it has that form, with 24 to 64 of them.
std::optional<std::string> webhook_key(std::string_view secret);
/// The header lines that name, date and sign one try, with a signature for each key.
std::vector<std::string> webhook_fields(const std::vector<std::string>& keys, const std::string& id, wall_time now,
                                        const std::string& body);

} // namespace sluice::delivery
