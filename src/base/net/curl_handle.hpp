// libcurl set-up shared by the HTTP and SMTP clients. Include it from source files only.
#pragma once

#include <curl/curl.h>

#include <chrono>
#include <memory>
#include <string>
#include <vector>

namespace sluice::net {

using curl_handle = std::unique_ptr<CURL, decltype(&curl_easy_cleanup)>;
using curl_list = std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)>;

/// Initialises libcurl on the first call. Thread-safe.
void start_curl();

curl_handle new_curl_handle();
curl_list curl_list_of(const std::vector<std::string>& lines);

/// Sets the options that every transfer needs: only `protocols` ("http,https"), no proxy, no signals, and the CA file that
/// SSL_CERT_FILE names.
void set_curl_defaults(CURL* handle, const std::string& url, const char* protocols, std::chrono::milliseconds timeout);

/// `login`: "USER:PASSWORD", or empty.
void set_curl_proxy(CURL* handle, const std::string& proxy, const std::string& login);

/// libcurl parses the CA bundle again for every connection unless there is no CA directory.
void allow_curl_ca_cache(CURL* handle);

} // namespace sluice::net
