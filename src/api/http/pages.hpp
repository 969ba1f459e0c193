// The web pages' files, embedded in the program.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

namespace sluice::http {

/// Ends the start tag of the card for browsers without JavaScript. The node fills that card for each request.
inline constexpr std::string_view fallback_start = "id=\"fallback\">";

/// A test cluster puts its notice before this. The page shows it at the top, and its script translates it.
inline constexpr std::string_view body_end = "</body>";

/// Files whose names begin with this are served only below /admin, which the gate and the proxy samples do not forward.
inline constexpr std::string_view admin_file_prefix = "admin-";

struct embedded_file {
  std::string_view name; // "index.html"
  std::string_view bytes;
  std::string_view content_type;
  std::string_view digest; // of `bytes`, for the ETag
  // Content-Security-Policy sources for the inline scripts and styles, each after a space.
  std::string_view script_hashes;
  std::string_view style_hashes;
  // The bytes before `fallback_start`, or else `body_end`, are the same in every response, and are compressed at build time. Both
  // streams are open: content_coding.hpp appends the rest and ends them.
  std::size_t fixed_size = 0;
  std::uint32_t fixed_crc = 0;
  std::string_view fixed_gzip;
  std::string_view fixed_brotli;
};

/// What src/api/web serves. tools/embed-pages generates the definition.
std::span<const embedded_file> embedded_files();

/// The bytes after `fixed_size`.
inline std::string variable_part(const embedded_file& file, bool is_test) {
  std::string rest{file.bytes.substr(file.fixed_size)};
  if (is_test && !rest.empty())
    rest.insert(rest.rfind(body_end), R"(<aside class="banner test">This is a test site.</aside>)");
  return rest;
}

} // namespace sluice::http
