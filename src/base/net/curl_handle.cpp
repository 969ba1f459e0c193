#include "base/net/curl_handle.hpp"

#include "base/core/assert.hpp"
#include "base/net/ca_bundle.hpp"

#include <algorithm>
#include <cstdlib>

namespace sluice::net {

void start_curl() {
  static const auto started = curl_global_init(CURL_GLOBAL_DEFAULT);
  SLUICE_ASSERT(started == CURLE_OK, "cannot initialise libcurl");
}

curl_handle new_curl_handle() {
  start_curl();
  curl_handle handle{curl_easy_init(), curl_easy_cleanup};
  SLUICE_ASSERT(handle != nullptr, "cannot create a libcurl handle");
  return handle;
}

curl_list curl_list_of(const std::vector<std::string>& lines) {
  curl_slist* list = nullptr;
  for (const auto& line : lines)
    list = curl_slist_append(list, line.c_str());
  return {list, curl_slist_free_all};
}

void set_curl_defaults(CURL* handle, const std::string& url, const char* protocols, std::chrono::milliseconds timeout) {
  curl_easy_setopt(handle, CURLOPT_URL, url.c_str());
  curl_easy_setopt(handle, CURLOPT_PROTOCOLS_STR, protocols);
  curl_easy_setopt(handle, CURLOPT_PROXY, "");
  curl_easy_setopt(handle, CURLOPT_NOSIGNAL, 1L);
  curl_easy_setopt(handle, CURLOPT_TIMEOUT_MS, std::max<long>(1, timeout.count())); // 0 would mean no timeout
  // Without this, a transfer that times out during a DNS lookup blocks until the lookup ends.
  curl_easy_setopt(handle, CURLOPT_QUICK_EXIT, 1L);
  curl_easy_setopt(handle, CURLOPT_CA_CACHE_TIMEOUT, static_cast<long>(ca_cache_age_max().count()));
  if (const char* file = std::getenv("SSL_CERT_FILE"); file != nullptr && *file != '\0')
    curl_easy_setopt(handle, CURLOPT_CAINFO, file);
}

void set_curl_proxy(CURL* handle, const std::string& proxy, const std::string& login) {
  curl_easy_setopt(handle, CURLOPT_PROXY, proxy.c_str());
  curl_easy_setopt(handle, CURLOPT_NOPROXY, ""); // overrides the environment's no_proxy
  // libcurl percent-decodes the login; version 7 does so with CURLOPT_PROXYPASSWORD too. It copies the string.
  std::string encoded;
  for (char c : login)
    (encoded += c) += c == '%' ? "25" : "";
  if (!login.empty())
    curl_easy_setopt(handle, CURLOPT_PROXYUSERPWD, encoded.c_str());
}

void allow_curl_ca_cache(CURL* handle) {
  if (std::getenv("SSL_CERT_FILE") == nullptr && std::getenv("SSL_CERT_DIR") == nullptr)
    curl_easy_setopt(handle, CURLOPT_CAPATH, static_cast<const char*>(nullptr));
}

} // namespace sluice::net
