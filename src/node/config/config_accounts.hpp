// Turns the payment options, as written in the configuration file or on the command line, into account settings.
#pragma once

#include "node/config/config_secrets.hpp"

#include <algorithm>
#include <map>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::node {

/// A kind of section [WORD.NAME] in the configuration file, which the command line has as one flag.
struct section_kind {
  std::string_view word;
  std::string_view noun; // with its article
  std::string_view flag;
  std::string_view example; // of the flag's value, which begins with a name
  std::string_view secret_options;
  std::vector<std::string> options;

  bool has(std::string_view option) const { return std::ranges::find(options, option) != options.end(); }
};

const section_kind& payment_section();

struct written_option {
  std::string value = {};
  std::string origin = {}; // begins an error message, such as "--config, line 7: url"
};

struct written_account {
  std::string name = {}; // empty: the default account
  std::string origin = {};
  std::map<std::string, written_option, std::less<>> options = {};
};

struct written_payments {
  std::string provider = {};                     // --payment-provider
  std::map<std::string, std::string> defaults{}; // the other --payment-OPTION, by OPTION
  std::vector<written_account> accounts = {};
  std::string public_url = {};
  std::string proxy = {};
  std::string proxy_login_file = {};
};

struct payment_config {
  account_source default_account = {}; // without its URL, which `config::payment_provider` gives
  std::vector<account_source> named_accounts = {};
  std::string public_url = {};
  std::string proxy = {}; // --outbound-proxy and its login, checked
  std::string proxy_login = {};
};

/// Its text names the option, the cause and the fix.
struct option_error : std::runtime_error {
  option_error(const std::string& origin, const std::string& complaint)
      : std::runtime_error{origin + ": " + complaint} {}
};

/// Reads the secret files too. Throws `option_error`.
payment_config read_payments(const written_payments& written);
/// Parses "NAME,provider=stripe,secret-file=FILE". Throws `option_error`.
written_account parse_account_flag(std::string_view text, const section_kind& kind = payment_section());

/// The error for a section's option that does not exist. It suggests the nearest of `known`.
std::string complaint_about_section_option(const section_kind& kind, const std::string& name,
                                           const std::vector<std::string>& known);

/// Whether its path is the one under which a gate serves the nodes' pages.
bool is_gate_url(const std::string& url);

/// A URL without a path or with a gate's, in its usual spelling; empty if the value is. Throws `option_error`.
std::string read_site_url(const written_option& o);

/// The URL that a valid --payment-provider stands for. Equivalent spellings give equal URLs.
std::string provider_url(const std::string& payment_provider);

} // namespace sluice::node
