#include "base/net/ca_bundle.hpp"

#include "base/net/curl_handle.hpp"

#include <algorithm>
#include <atomic>
#include <cstdlib>

namespace sluice::net {

namespace {

std::atomic<std::chrono::steady_clock::time_point> bundle_reloaded_at{std::chrono::steady_clock::time_point{}};

} // namespace

std::string ca_bundle_file() {
  if (const char* file = std::getenv("SSL_CERT_FILE"); file != nullptr && *file != '\0')
    return file;
  start_curl();
  const char* file = curl_version_info(CURLVERSION_NOW)->cainfo;
  return file != nullptr ? file : "";
}

void reload_ca_bundle() {
  bundle_reloaded_at = std::chrono::steady_clock::now();
}

std::chrono::seconds ca_cache_age_max() {
  constexpr std::chrono::seconds libcurl_default = std::chrono::hours{24};
  auto reloaded = bundle_reloaded_at.load(); // before the clock is read: a negative age would mean "for ever"
  return std::min(std::chrono::floor<std::chrono::seconds>(std::chrono::steady_clock::now() - reloaded),
                  libcurl_default);
}

} // namespace sluice::net
