#include "node/config/config_logins.hpp"

#include "base/core/text/text_id.hpp"
#include "node/config/config_options.hpp"
#include "platform/configuration/shared_options.hpp"
#include "services/login/oidc_messages.hpp"

#include <charconv>
#include <fstream>
#include <iterator>
#include <sstream>

namespace sluice::node {

namespace {

std::chrono::seconds read_lifetime(const written_option& o) {
  constexpr std::chrono::days longest{30};
  const std::map<std::string, std::int64_t> units{{"s", 1}, {"m", 60}, {"h", 3'600}, {"d", 86'400}};
  std::uint32_t count = 0;
  auto unit = units.find(std::from_chars(o.value.data(), o.value.data() + o.value.size(), count).ptr);
  std::chrono::seconds lifetime{unit == units.end() ? 0 : count * unit->second};
  if (lifetime.count() == 0 || lifetime > longest)
    throw option_error{o.origin, "must be a time of at most 30d, such as 12h"};
  return lifetime;
}

void read_login_option(const std::string& name, const written_option& o, login::provider_settings& to) {
  auto require = [&o](bool holds, const std::string& complaint) {
    if (!holds)
      throw option_error{o.origin, complaint};
  };
  if (name == "issuer") {
    require(login::is_protected_url(o.value) && o.value.find_first_of("?@") == std::string::npos,
            "must be a URL such as https://login.example.edu/realms/campus; http:// is accepted only for localhost");
    require(o.value.find("/.well-known/") == std::string::npos, "must end before /.well-known/");
    to.issuer = o.value;
  } else if (name == "client-id") {
    to.client_id = o.value;
  } else if (name == "client-secret-file") {
    auto lines = secret_lines_for(o.origin.c_str(), o.value);
    require(lines.size() == 1, o.value + " must contain one line: the client's secret");
    to.client_secret = lines.front();
  } else if (name == "label") {
    require(is_utf8(o.value), "must be UTF-8");
    to.label = o.value;
  } else if (name == "scope") {
    to.scope = (" " + o.value + " ").find(" openid ") == std::string::npos ? "openid " + o.value : o.value;
  } else if (name == "user-claim") {
    to.user_claim = o.value;
  } else if (name == "ca-file") {
    require(std::ifstream{o.value}.good(), "cannot read " + o.value);
    to.ca_file = o.value;
  } else if (name == "console-url") {
    require(!is_gate_url(o.value), "must have no path, since a gate does not serve the console");
    to.console_url = read_site_url(o);
  } else if (name == "userinfo" || name == "trust-email") {
    require(o.value == "yes" || o.value == "no", "must be yes or no");
    (name == "userinfo" ? to.asks_userinfo : to.trusts_email) = o.value == "yes";
  } else if (name == "list-claims") {
    std::istringstream names{o.value};
    to.list_claims.assign(std::istream_iterator<std::string>{names}, {});
  } else {
    to.lifetime = read_lifetime(o);
  }
}

} // namespace

const section_kind& login_section() {
  static const section_kind kind{"login",
                                 "a login",
                                 "--login",
                                 "campus,issuer=URL,client-id=ID,client-secret-file=FILE",
                                 "client-secret-file",
                                 configuration::section_options("login")};
  return kind;
}

std::vector<login::provider_settings> read_logins(const std::vector<written_account>& written,
                                                  const std::string& public_url) {
  std::vector<login::provider_settings> all;
  for (const auto& w : written) {
    if (!is_valid_name(w.name) || std::ranges::find(all, w.name, &login::provider_settings::name) != all.end())
      throw option_error{w.origin, "each login needs a name of its own, 1 to 64 characters of A-Z a-z 0-9 . _ ~ -"};
    if (public_url.empty())
      throw option_error{w.origin, "a login needs public-url, to which the provider sends people back"};
    if (is_gate_url(public_url))
      throw option_error{w.origin, "a login does not work behind a gate; give the nodes a public-url of their own"};
    auto& provider = all.emplace_back(login::provider_settings{.name = w.name,
                                                               .issuer = {},
                                                               .client_id = {},
                                                               .label = w.name,
                                                               .public_url = public_url,
                                                               .console_url = public_url});
    for (const auto& [name, option] : w.options)
      read_login_option(name, option, provider);
    if (provider.issuer.empty() || provider.client_id.empty())
      throw option_error{w.origin, "the login '" + w.name + "' needs the options issuer and client-id"};
  }
  return all;
}

} // namespace sluice::node
