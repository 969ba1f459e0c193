// SHA-256, for what people outside can compute again.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

namespace sluice {

using sha256_digest = std::array<std::uint8_t, 32>;

sha256_digest sha256(std::string_view bytes);

/// 64 lower-case digits.
std::string hex_of(const sha256_digest& digest);

} // namespace sluice
