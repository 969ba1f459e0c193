#include "base/core/text/host_port.hpp"

#include <algorithm>
#include <charconv>

namespace sluice {

std::string host_port::text() const {
  bool is_v6 = host.find(':') != std::string::npos;
  return (is_v6 ? "[" + host + "]:" : host + ":") + std::to_string(port);
}

std::optional<host_port> host_port_from(std::string_view text) {
  auto colon = text.rfind(':');
  if (colon == std::string_view::npos)
    return std::nullopt;
  auto host = text.substr(0, colon);
  if (host.size() > 2 && host.front() == '[' && host.back() == ']')
    host = host.substr(1, host.size() - 2);
  auto is_of_names = [](char c) {
    return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '.' || c == '-' ||
           c == '_' || c == ':' || c == '%';
  };
  if (host.empty() || host.size() > 253 || !std::all_of(host.begin(), host.end(), is_of_names))
    return std::nullopt;
  host_port found;
  found.host = host;
  auto end = text.data() + text.size();
  auto parsed = std::from_chars(text.data() + colon + 1, end, found.port);
  if (parsed.ec != std::errc{} || parsed.ptr != end)
    return std::nullopt;
  return found;
}

} // namespace sluice
