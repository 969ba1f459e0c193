#include "services/delivery/receiver_address.hpp"

#include "base/core/text/ascii.hpp"
#include "base/core/text/letters.hpp"

#include <curl/curl.h>

#include <algorithm>
#include <memory>

namespace sluice::delivery {

namespace {

/// By libcurl's own parser, so that the host that is judged is the one that is called. Empty: the URL has no such part.
std::string url_part_of(const std::string& url, CURLUPart part) {
  std::unique_ptr<CURLU, decltype(&curl_url_cleanup)> parsed{curl_url(), curl_url_cleanup};
  char* text = nullptr;
  if (curl_url_set(parsed.get(), CURLUPART_URL, url.c_str(), 0) != CURLUE_OK ||
      curl_url_get(parsed.get(), part, &text, 0) != CURLUE_OK)
    return {};
  std::string found{text};
  curl_free(text);
  return found.starts_with('[') ? found.substr(1, found.size() - 2) : found;
}

bool is_among(const std::string& host, const std::vector<std::string>& hosts) {
  return std::any_of(hosts.begin(), hosts.end(),
                     [&](const auto& name) { return ascii_lower_case(name) == ascii_lower_case(host); });
}

} // namespace

receiver_route route_to(const std::string& url, const outbound_settings& settings) {
  auto host = url_part_of(url, CURLUPART_HOST);
  bool is_direct = settings.proxy.empty() || is_among(host, settings.direct) || is_among("*", settings.direct);
  return {host, is_among(host, settings.allowed) ? net::address_filter{} : net::is_public, !is_direct};
}

std::string complaint_about_receiver(const std::string& url, const std::vector<std::string>& allowed) {
  auto host = url_part_of(url, CURLUPART_HOST);
  bool is_spoken = url.starts_with("https://") || url.starts_with("http://") || url.starts_with("smtp://") ||
                   url.starts_with("smtps://");
  if (!is_spoken || host.empty() || url.size() > 2'000 || control_in(url))
    return "must be an address such as https://shop.example/hooks, or smtp://mail.example:587 for mail";
  if (!url_part_of(url, CURLUPART_USER).empty() || !url_part_of(url, CURLUPART_PASSWORD).empty())
    return "must not have a user or password: requests are signed, and a mail server's login is the secret";
  auto address = net::client_address::from(host);
  bool is_private = address ? !net::is_public(*address) : is_among(host, {"localhost"});
  return is_private && !is_among(host, allowed) ? private_host_text(host) : std::string{};
}

std::string private_host_text(const std::string& host) {
  return "resolves to this machine or a private network; if that is intended, start every node with --webhook-allow " +
         host;
}

} // namespace sluice::delivery
