// The names under which nodes compare the settings of a named payment account.
#pragma once

#include <string>
#include <string_view>

namespace sluice {

constexpr std::string_view account_setting_prefix = "payment.";

/// Its value is the account's provider, URL and mode.
inline std::string account_setting(std::string_view account) {
  return std::string{account_setting_prefix}.append(account);
}

/// Its value is the provider's own id of the account that the key belongs to. A node that does not know it reports none.
inline std::string identity_setting(std::string_view account) {
  return account_setting(account) + ".id";
}

/// Its value is the account's rate limits and list lag. A difference does not suspend the account.
inline std::string limits_setting(std::string_view account) {
  return account_setting(account) + ".limits";
}

/// The account that a setting belongs to; empty for all other settings.
constexpr std::string_view account_of_setting(std::string_view name) {
  if (!name.starts_with(account_setting_prefix))
    return {};
  name.remove_prefix(account_setting_prefix.size());
  return name.substr(0, name.find('.'));
}

} // namespace sluice
