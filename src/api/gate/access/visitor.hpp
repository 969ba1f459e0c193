// What a request's head says about its sender. Pure functions.
#pragma once

#include "api/gate/access/access_check.hpp"
#include "api/gate/proxy/head_rules.hpp"

#include <string>
#include <string_view>

namespace sluice::gate {

client_kind kind_of_client(const head& h);

/// A CORS preflight as browsers send it: without credentials, so it cannot show a pass, and without a body.
bool is_preflight(const head& h);

/// A GET or HEAD without a body or an upgrade.
bool only_fetches(const head& h);

/// One cookie as "NAME=VALUE"; empty if the request does not have it.
std::string cookie_in(const web::fields& h, const std::string& name);

} // namespace sluice::gate
