// Paths that programs request from every site. Pure functions.
#pragma once

#include <string_view>

namespace sluice::gate {

/// robots.txt or a certificate challenge, spelled exactly and without a query: a site may serve any page for other
/// spellings. It needs no visit, unless `rule_path` names it.
bool is_always_open(std::string_view origin_form, std::string_view rule_path);

/// An icon, a sitemap or the like. A request for it is a background request.
bool is_site_metadata(std::string_view origin_form);

} // namespace sluice::gate
