#include "api/gate/access/well_known_paths.hpp"

#include <algorithm>

namespace sluice::gate {

bool is_always_open(std::string_view origin_form, std::string_view rule_path) {
  constexpr std::string_view challenges[] = {"/.well-known/acme-challenge/", "/.well-known/pki-validation/"};
  constexpr std::string_view letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
  auto is_challenge = [&](std::string_view folder) {
    auto name = origin_form.substr(std::min(folder.size(), origin_form.size()));
    name.remove_suffix(name.ends_with(".txt") ? 4 : 0);
    return origin_form.starts_with(folder) && !name.empty() &&
           name.find_first_not_of(letters) == std::string_view::npos;
  };
  return rule_path == "/" && (origin_form == "/robots.txt" || std::ranges::any_of(challenges, is_challenge));
}

bool is_site_metadata(std::string_view origin_form) {
  constexpr std::string_view beginnings[] = {"/favicon.",     "/apple-touch-icon", "/browserconfig.xml",
                                             "/.well-known/", "/sitemap.xml",      "/sitemap_index.xml",
                                             "/ads.txt"};
  return std::ranges::any_of(beginnings, [origin_form](auto path) { return origin_form.starts_with(path); });
}

} // namespace sluice::gate
