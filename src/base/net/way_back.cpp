#include "base/net/way_back.hpp"

#include "base/core/text/percent_encoding.hpp"
#include "base/net/request.hpp"

#include <algorithm>

namespace sluice::net {

bool is_own_path(std::string_view address) {
  bool is_text = std::all_of(address.begin(), address.end(), [](char c) { return c > ' ' && c < 0x7F; });
  return is_text && address.starts_with('/') && !address.starts_with("//") && !address.starts_with("/\\");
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
  auto link = language.empty() ? std::string{} : "?lang=" + fully_percent_encoded(language);
  if (auto back = way_back(query); !back.empty())
    (link += link.empty() ? "?to=" : "&amp;to=") += fully_percent_encoded(back);
  return link;
}

} // namespace sluice::net
