// Compressed responses for the embedded files. Nothing is compressed while a request waits. Pure functions.
#pragma once

#include "api/http/pages.hpp"

#include <cstdint>
#include <string>
#include <string_view>

namespace sluice::http {

enum class content_coding : std::uint8_t { identity, gzip, brotli };

/// The smallest coding that an Accept-Encoding field names with a weight above zero, up to `most`.
content_coding best_coding(std::string_view accept_encoding, content_coding most = content_coding::brotli);

/// The value of Content-Encoding; empty for `identity`.
std::string_view coding_name(content_coding coding);

/// The fixed part of the file followed by `rest`, in that coding. `rest` is stored without compression.
std::string encoded_body(const embedded_file& file, std::string_view rest, content_coding coding);

} // namespace sluice::http
