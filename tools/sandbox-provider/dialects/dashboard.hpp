// The control calls under /sandbox: habits and faults, webhook endpoints, the ledger, and what a merchant or a bank can do
// to a payment without the API.
#pragma once

#include "sandbox-provider/dialects/api.hpp"

namespace sluice::sandbox::dialects {

std::span<const api_route> dashboard_routes();

api_reply dashboard_error(unsigned status, std::string_view message);

} // namespace sluice::sandbox::dialects
