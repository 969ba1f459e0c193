// Reads a payment account's secret files, at the start and at every reload. No error repeats a secret.
#pragma once

#include "base/core/result.hpp"
#include "services/payments/account.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace sluice::node {

/// A payment account, and the files that its secrets come from. An empty name: there is no such file.
struct account_source {
  payments::account_settings settings = {};
  std::string secret_file = {};
  std::string webhook_secret_file = {};
};

struct api_key {
  std::string text = {};
  domain::account_mode mode{}; // from its prefix; unknown with Sluice's own protocol
};

/// Whether the text begins like a provider's secret, and must therefore not appear in a message.
bool looks_like_secret(std::string_view text);

/// The file's lines that are not blank, without a byte-order mark and surrounding white space; at least one.
result<std::vector<std::string>> read_secret_lines(const std::string& file);
result<api_key> read_api_key(payments::provider_kind provider, const std::string& file);
result<std::vector<std::string>> read_webhook_secrets(const std::string& file);

/// The account's settings with the present content of its files. A key of another mode is an error.
result<payments::account_settings> reread_secrets(const account_source& source);

} // namespace sluice::node
