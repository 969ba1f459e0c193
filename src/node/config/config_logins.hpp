// Turns the sections [login.NAME] into the settings of OpenID Connect providers.
#pragma once

#include "node/config/config_accounts.hpp"
#include "services/login/provider_settings.hpp"

#include <string>
#include <vector>

namespace sluice::node {

const section_kind& login_section();

/// Reads the secret files too. Throws `option_error`.
std::vector<login::provider_settings> read_logins(const std::vector<written_account>& written,
                                                  const std::string& public_url);

} // namespace sluice::node
