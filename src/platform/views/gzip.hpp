// Compression of response bodies.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace sluice::views {

enum class gzip_effort : std::uint8_t { fast, normal };

/// `text` in the format of RFC 1952.
std::string gzipped(std::string_view text, gzip_effort effort);

} // namespace sluice::views
