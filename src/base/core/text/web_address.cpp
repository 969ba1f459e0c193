#include "base/core/text/web_address.hpp"

#include <algorithm>

namespace sluice {

std::optional<web_address> web_address::from(std::string_view url) {
  constexpr std::string_view plain = "http://";
  constexpr std::string_view secure = "https://";
  web_address a;
  a.is_secure = url.starts_with(secure);
  if (!a.is_secure && !url.starts_with(plain))
    return std::nullopt;
  url.remove_prefix(a.is_secure ? secure.size() : plain.size());
  auto slash = std::min(url.find('/'), url.size());
  auto host = std::string{url.substr(0, slash)};
  auto bracket = host.rfind(']');
  bool has_port = host.find(':', bracket == std::string::npos ? 0 : bracket) != std::string::npos;
  auto at = host_port_from(has_port ? host : host + (a.is_secure ? ":443" : ":80"));
  bool has_controls = std::any_of(url.begin(), url.end(), [](char c) { return static_cast<unsigned char>(c) <= ' '; });
  if (!at || at->port == 0 || has_controls)
    return std::nullopt;
  a.at = std::move(*at);
  a.path = slash == url.size() ? "/" : std::string{url.substr(slash)};
  return a;
}

std::string web_address::text() const {
  return (is_secure ? "https://" : "http://") + at.text() + path;
}

} // namespace sluice
