#include "api/gate/proxy/cache_rules.hpp"

#include "base/core/text/ascii.hpp"

#include <algorithm>
#include <array>
#include <vector>

namespace sluice::gate {

namespace {

/// The samples in tools/gate have the same list.
constexpr std::array static_type_prefixes{"image/",
                                          "font/",
                                          "audio/",
                                          "video/",
                                          "text/css",
                                          "text/javascript",
                                          "application/javascript",
                                          "application/x-javascript",
                                          "application/font",
                                          "application/x-font",
                                          "application/wasm",
                                          "application/pdf",
                                          "application/zip",
                                          "application/octet-stream"};

/// The site's directives for browsers, and `private` (RFC 9111, 5.2.2.7) in place of those for shared caches.
std::string private_cache_control(std::string_view directives) {
  std::string kept = "private";
  while (!directives.empty()) {
    directives.remove_prefix(std::min(directives.find_first_not_of(", \t"), directives.size()));
    std::size_t end = 0;
    for (bool is_quoted = false; end < directives.size() && (is_quoted || directives[end] != ','); ++end)
      is_quoted = is_quoted != (directives[end] == '"');
    auto directive = directives.substr(0, end);
    auto name = ascii_lower_case(directive.substr(0, directive.find_first_of("= \t")));
    if (!name.empty() && name != "public" && name != "private" && name != "s-maxage")
      (kept += ", ") += directive;
    directives.remove_prefix(end);
  }
  return kept;
}

/// CDNs and proxies obey these fields in preference to Cache-Control; see RFC 9213 for those that end in it.
void drop_shared_cache_fields(web::fields& response) {
  std::vector<std::string> names{"Surrogate-Control", "Edge-Control", "X-Accel-Expires"};
  for (const auto& field : response)
    if (auto name = ascii_lower_case(text_of(field.name_string())); name.ends_with("-cache-control"))
      names.push_back(std::move(name));
  for (const auto& name : names)
    response.erase(name);
}

} // namespace

bool is_static_file(const head& request, const web::response_header<>& response) {
  auto type = ascii_lower_case(text_of(response[web::field::content_type]));
  // A 304 need not repeat the type, but its directives replace those of the stored response (RFC 9111, 4.3.4).
  if (type.empty() && response.result() == web::status::not_modified)
    return !is_browser(request);
  return std::ranges::any_of(static_type_prefixes, [&type](const char* prefix) { return type.starts_with(prefix); });
}

void make_private(web::fields& response) {
  response.set(web::field::cache_control, private_cache_control(joined(response, "Cache-Control")));
  drop_shared_cache_fields(response);
}

} // namespace sluice::gate
