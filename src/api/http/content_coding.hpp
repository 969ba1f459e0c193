// Compressed responses for the embedded files. Nothing is compressed while a request waits. Pure functions.
#pragma once

#include "api/http/pages.hpp"
#include "base/net/response.hpp"

#include <cstdint>
#include <string>
#include <string_view>

namespace sluice::http {

enum class content_coding : std::uint8_t { identity, gzip, brotli };

/// The smallest coding that an Accept-Encoding field names with a weight above zero, up to `most`.
content_coding best_coding(std::string_view accept_encoding, content_coding most = content_coding::brotli);

/// The value of Content-Encoding; empty for `identity`.
std::string_view coding_name(content_coding coding);

/// Makes the fixed part of the file and `rest` the content of `r`, in that coding. `rest` is stored without compression.
void set_content(net::response& r, const embedded_file& file, std::string_view rest, content_coding coding);

} // namespace sluice::http
