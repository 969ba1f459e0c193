#include "base/net/way_back.hpp"

#include "base/net/request.hpp"

#include <algorithm>

namespace sluice::net {

bool is_own_path(std::string_view address) {
  bool is_text = std::all_of(address.begin(), address.end(), [](char c) { return c > ' ' && c < 0x7F; });
  return is_text && address.starts_with('/') && !address.starts_with("//") && !address.starts_with("/\\");
}

std::string percent_encoded(std::string_view text) {
  constexpr std::string_view digits = "0123456789ABCDEF";
  std::string safe;
  for (char c : text) {
    auto byte = static_cast<unsigned char>(c);
    if ((c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9'))
      safe += c;
    else
      ((safe += '%') += digits[byte / 16]) += digits[byte % 16];
  }
  return safe;
}

std::string way_back(std::string_view query) {
  constexpr std::string_view name = "to=";
  auto at = query.starts_with(name) ? 0 : query.find("&to=");
  if (at == std::string_view::npos)
    return {};
  auto given = query.substr(query.find('=', at) + 1);
  auto address = given.starts_with('/') ? std::string{given} : percent_decoded(given).value_or("");
  return is_own_path(address) ? address : std::string{};
}

std::string_view own_parameter(std::string_view query, std::string_view name) {
  while (!query.empty() && !query.starts_with("to=")) {
    auto pair = query.substr(0, query.find('&'));
    if (pair.starts_with(name) && pair.substr(name.size()).starts_with('='))
      return pair.substr(name.size() + 1);
    query.remove_prefix(std::min(pair.size() + 1, query.size()));
  }
  return {};
}

std::string link_query(std::string_view query, std::string_view language) {
  auto link = language.empty() ? std::string{} : "?lang=" + percent_encoded(language);
  if (auto back = way_back(query); !back.empty())
    (link += link.empty() ? "?to=" : "&amp;to=") += percent_encoded(back);
  return link;
}

} // namespace sluice::net
