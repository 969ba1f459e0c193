// Percent-encoding (RFC 3986) of text that goes into a URL or a form body.
#pragma once

#include <string>
#include <string_view>

namespace sluice {

/// Escapes all bytes but the unreserved characters: ASCII letters, digits and `-._~`.
std::string percent_encoded(std::string_view text);

/// Escapes all bytes but ASCII letters and digits.
std::string fully_percent_encoded(std::string_view text);

} // namespace sluice
