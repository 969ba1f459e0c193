// The hosted payment page, /pay/ID: one form without a script.
#pragma once

#include "sandbox-provider/dialects/api.hpp"

namespace sluice::sandbox::dialects {

/// GET shows the page; POST presses one of its buttons and redirects.
api_reply handle_page(const api_call& call);

} // namespace sluice::sandbox::dialects
