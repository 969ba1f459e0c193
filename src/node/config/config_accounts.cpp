#include "node/config/config_accounts.hpp"

#include "api/gate/settings.hpp"
#include "base/core/text/ascii.hpp"
#include "base/core/text/edited_text.hpp"
#include "base/core/text/near_word.hpp"
#include "base/core/text/web_address.hpp"
#include "base/net/client_address.hpp"
#include "platform/configuration/shared_options.hpp"

#include <algorithm>
#include <charconv>
#include <fstream>
#include <set>

namespace sluice::node {

namespace {

using payments::provider_kind;

struct provider_defaults {
  const char* url;
  std::uint32_t calls_per_second;
  std::uint32_t endpoint_calls_per_second;
  milliseconds list_lag;
};

constexpr provider_defaults sluice_defaults{"", 0, 0, milliseconds{30'000}};
constexpr provider_defaults stripe_defaults{"https://api.stripe.com", 100, 25, milliseconds{60'000}};
constexpr std::uint32_t stripe_test_calls_per_second = 25;
// No published limits of Toss Payments are known, so Stripe's are assumed.
constexpr provider_defaults toss_defaults{"https://api.tosspayments.com", 100, 25, milliseconds{120'000}};

const written_option* option_in(const written_account& account, std::string_view name) {
  auto found = account.options.find(name);
  return found == account.options.end() ? nullptr : &found->second;
}

/// In lower case up to the path, and without a default port or a final slash.
std::string canonical_url(const web_address& address) {
  auto host = ascii_lower_case(address.at.text());
  if (address.at.port == (address.is_secure ? 443 : 80))
    host.erase(host.rfind(':'));
  auto path = address.path.substr(0, address.path.find_last_not_of('/') + 1);
  return (address.is_secure ? "https://" : "http://") + host + path;
}

web_address read_url(const written_option& o, const std::string& example) {
  if (o.value.find_first_of("@?#") != std::string::npos) // not repeated, since it may contain a password
    throw option_error{o.origin, "must not contain a login, a query or a fragment; secrets belong in files"};
  auto address = web_address::from(o.value);
  if (!address)
    throw option_error{o.origin, "must be a URL such as " + example};
  return *address;
}

bool is_on_loopback(const web_address& address) {
  auto ip = net::client_address::from(address.at.host);
  return ip ? ip->is_loopback() : ascii_lower_case(address.at.host) == "localhost";
}

std::string read_proxy(const written_option& o) {
  constexpr const char* example = "http://proxy.example:3128";
  auto address = read_url(o, example);
  if (address.path != "/")
    throw option_error{o.origin, std::string{"must have no path, as in "} + example};
  return (address.is_secure ? "https://" : "http://") + address.at.text();
}

std::uint32_t read_rate(const written_option& o) {
  std::uint32_t rate = 0;
  const auto* end = o.value.data() + o.value.size();
  auto parsed = std::from_chars(o.value.data(), end, rate);
  if (parsed.ec != std::errc{} || parsed.ptr != end || rate > 100'000)
    throw option_error{o.origin, "must be a whole number up to 100000; 0 means no limit"};
  return rate;
}

milliseconds read_lag(const written_option& o) {
  std::uint32_t count = 0;
  const auto* end = o.value.data() + o.value.size();
  auto parsed = std::from_chars(o.value.data(), end, count);
  std::string_view unit{parsed.ptr, end};
  std::int64_t factor = unit == "ms" ? 1 : unit == "s" ? 1'000 : unit == "m" ? 60'000 : unit == "h" ? 3'600'000 : 0;
  milliseconds lag{count * factor};
  if (parsed.ec != std::errc{} || (factor == 0 && o.value != "0") || lag > std::chrono::hours{24})
    throw option_error{o.origin, "must be a duration up to 24h, such as 500ms, 30s or 5m"};
  return lag;
}

std::string read_ca_file(const written_option& o) {
  std::ifstream in{o.value};
  if (!in)
    throw option_error{o.origin,
                       o.value + " cannot be read; check its name, and that the user who runs sluiced may read it"};
  for (std::string line; std::getline(in, line);)
    if (line.find("CERTIFICATE-----") != std::string::npos)
      return o.value;
  throw option_error{o.origin, o.value + " contains no certificate in PEM format"};
}

void check_account_name(const written_account& w) {
  if (w.name == domain::external_payment)
    throw option_error{w.origin, "the name 'external' is reserved for a shop's own checkout; choose another name"};
  if (w.name == payments::default_account_label)
    throw option_error{
        w.origin, "the name 'default' is reserved for the account that --payment-provider sets; choose another name"};
  auto is_allowed = [](char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-' || c == '_'; };
  auto lower = ascii_lower_case(w.name);
  if (lower.empty() || lower.size() > 64 || !std::all_of(lower.begin(), lower.end(), is_allowed))
    throw option_error{w.origin, "an account's name must be 1 to 64 letters, digits, '-' or '_'"};
}

provider_kind read_provider(const written_account& w) {
  const auto* o = option_in(w, "provider");
  if (o == nullptr)
    throw option_error{w.origin, "the account needs a provider: stripe, toss or sluice"};
  for (auto kind : {provider_kind::stripe, provider_kind::toss, provider_kind::sluice})
    if (ascii_lower_case(o->value) == payments::provider_word(kind))
      return kind;
  throw option_error{o->origin, "must be stripe, toss or sluice"};
}

void read_credentials(const written_account& w, account_source& to) {
  auto& s = to.settings;
  if (const auto* o = option_in(w, "secret-file")) {
    auto key = read_api_key(s.provider, o->value);
    if (!key)
      throw option_error{o->origin, key.why().detail};
    to.secret_file = o->value;
    s.secret = std::move(key->text);
    s.mode = key->mode;
  } else if (s.redirects()) {
    throw option_error{w.origin, "the account needs secret-file, the name of a file that contains its secret key"};
  }
  if (const auto* o = option_in(w, "webhook-secret-file")) {
    if (s.provider != provider_kind::stripe)
      throw option_error{o->origin, "only Stripe signs its webhooks; remove this option"};
    auto secrets = read_webhook_secrets(o->value);
    if (!secrets)
      throw option_error{o->origin, secrets.why().detail};
    to.webhook_secret_file = o->value;
    s.webhook_secrets = std::move(*secrets);
  }
  if (const auto* o = option_in(w, "mode")) {
    if (s.redirects())
      throw option_error{o->origin, "the key's prefix decides the mode; remove this option"};
    if (o->value != "test" && o->value != "live")
      throw option_error{o->origin, "must be test or live"};
    s.mode = o->value == "test" ? domain::account_mode::test : domain::account_mode::live;
  }
}

/// `common` has the proxy for all accounts.
void read_route(const written_account& w, const char* usual_url, const payments::account_settings& common,
                payments::account_settings& to) {
  const auto* given = option_in(w, "url");
  if (given == nullptr && *usual_url == '\0')
    throw option_error{w.origin, "the account needs url, such as https://payments.example"};
  auto url = given != nullptr ? *given : written_option{usual_url, w.origin};
  auto address = read_url(url, "https://payments.example");
  to.url = canonical_url(address);
  const auto* proxy = option_in(w, "proxy");
  const auto* ca = option_in(w, "ca-file");
  bool is_direct = proxy != nullptr && proxy->value == "none";
  if (!address.is_secure) {
    if (!to.secret.empty() && !is_on_loopback(address))
      throw option_error{url.origin, "plain HTTP would expose the secret to the network; use an https:// URL"};
    if (const auto* unused = proxy != nullptr && !is_direct ? proxy : ca)
      throw option_error{unused->origin, "applies only to an https:// URL; change the URL, or remove this option"};
    return;
  }
  if (ca != nullptr)
    to.ca_file = read_ca_file(*ca);
  if (!is_direct)
    to.proxy = proxy != nullptr ? read_proxy(*proxy) : common.proxy;
  if (to.proxy == common.proxy)
    to.proxy_login = common.proxy_login;
}

account_source read_account(const written_account& w, const payments::account_settings& common) {
  account_source source;
  auto& s = source.settings;
  s.name = w.name;
  s.provider = read_provider(w);
  read_credentials(w, source);
  auto usual = s.provider == provider_kind::stripe ? stripe_defaults
               : s.provider == provider_kind::toss ? toss_defaults
                                                   : sluice_defaults;
  if (s.provider == provider_kind::stripe && s.mode == domain::account_mode::test)
    usual.calls_per_second = stripe_test_calls_per_second;
  read_route(w, usual.url, common, s);
  const auto* calls = option_in(w, "calls-per-second");
  const auto* endpoint_calls = option_in(w, "endpoint-calls-per-second");
  const auto* lag = option_in(w, "list-lag");
  s.calls_per_second = calls != nullptr ? read_rate(*calls) : usual.calls_per_second;
  s.endpoint_calls_per_second = endpoint_calls != nullptr ? read_rate(*endpoint_calls)
                                : s.calls_per_second == 0 ? 0
                                                          : usual.endpoint_calls_per_second;
  s.list_lag = lag != nullptr ? read_lag(*lag) : usual.list_lag;
  return source;
}

std::string with_scheme(const std::string& payment_provider) {
  return payment_provider.find("://") == std::string::npos ? "http://" + payment_provider : payment_provider;
}

written_account written_default_account(const written_payments& written) {
  const std::string origin = "--payment-provider";
  const auto& provider = written.provider;
  if (auto at = host_port_from(provider); provider.find("://") == std::string::npos && (!at || at->port == 0))
    throw option_error{origin, "must be a name or address and a port, such as payments.example:8090, or a URL, not '" +
                                   provider + "'"};
  written_account w{{}, origin, {{"provider", {"sluice", origin}}, {"url", {with_scheme(provider), origin}}}};
  for (const auto& [name, value] : written.defaults)
    if (!value.empty())
      w.options[name] = {value, "--payment-" + name};
  return w;
}

payments::account_settings read_common_proxy(const written_payments& written) {
  payments::account_settings common;
  if (!written.proxy.empty())
    common.proxy = read_proxy({written.proxy, "--outbound-proxy"});
  if (written.proxy_login_file.empty())
    return common;
  const std::string origin = "--outbound-proxy-login-file";
  if (common.proxy.empty())
    throw option_error{origin, "needs --outbound-proxy"};
  auto lines = read_secret_lines(written.proxy_login_file);
  if (!lines)
    throw option_error{origin, lines.why().detail};
  if (lines->size() > 1 || lines->front().find(':') == std::string::npos)
    throw option_error{origin, written.proxy_login_file + " must contain one line: USER:PASSWORD"};
  common.proxy_login = lines->front();
  return common;
}

} // namespace

payment_config read_payments(const written_payments& written) {
  constexpr std::size_t accounts_max = 32;
  auto common = read_common_proxy(written);
  payment_config c{
      read_account(written_default_account(written), common), {}, read_site_url({written.public_url, "--public-url"})};
  c.proxy = common.proxy;
  c.proxy_login = common.proxy_login;
  std::set<std::string> names;
  for (const auto& w : written.accounts) {
    check_account_name(w);
    if (!names.insert(w.name).second)
      throw option_error{w.origin, "the account '" + w.name + "' is defined twice; remove one definition"};
    if (names.size() > accounts_max)
      throw option_error{w.origin, "a node can have at most " + std::to_string(accounts_max) + " named accounts"};
    c.named_accounts.push_back(read_account(w, common));
  }
  return c;
}

const section_kind& payment_section() {
  static const section_kind kind{"payment",
                                 "a payment account",
                                 "--payment-account",
                                 "shop,provider=stripe,secret-file=FILE",
                                 "secret-file or webhook-secret-file",
                                 configuration::section_options("payment")};
  return kind;
}

bool is_gate_url(const std::string& url) {
  auto address = web_address::from(url);
  return address && (address->path == gate::line_path || address->path + '/' == gate::line_path);
}

std::string read_site_url(const written_option& o) {
  if (o.value.empty())
    return {};
  auto address = read_url(o, "https://tickets.example");
  if (address.path != "/" && !is_gate_url(o.value))
    throw option_error{o.origin, "must have no path, as in https://tickets.example, or a gate's /line"};
  return canonical_url(address);
}

written_account parse_account_flag(std::string_view text, const section_kind& kind) {
  auto next_item = [&text] {
    auto item = text.substr(0, text.find(','));
    text.remove_prefix(std::min(text.size(), item.size() + 1));
    return trimmed(item);
  };
  written_account w{next_item(), std::string{kind.flag}};
  if (w.name.find('=') != std::string::npos || looks_like_secret(w.name))
    throw option_error{w.origin,
                       "must begin with " + std::string{kind.noun} + "'s name, as in " + std::string{kind.example}};
  w.origin += " " + w.name;
  while (!text.empty()) {
    auto item = next_item();
    auto equals = std::min(item.find('='), item.size());
    auto name = trimmed(item.substr(0, equals));
    auto value = trimmed(item.substr(std::min(equals + 1, item.size())));
    if (!kind.has(name))
      throw option_error{w.origin, complaint_about_section_option(kind, name, kind.options)};
    if (value.empty())
      throw option_error{w.origin, "'" + name + "' has no value"};
    if (!w.options.emplace(name, written_option{value, w.origin + ": " + name}).second)
      throw option_error{w.origin, "'" + name + "' is set twice"};
  }
  return w;
}

std::string complaint_about_section_option(const section_kind& kind, const std::string& name,
                                           const std::vector<std::string>& known) {
  auto plain = without_style(name);
  if (looks_like_secret(name) || plain.ends_with("secret") || plain.ends_with("key"))
    return "a secret must be in a file of its own; name that file with " + std::string{kind.secret_options};
  if (auto meant = word_meant(name, known); !meant.empty())
    return "'" + name + "' is not known; did you mean '" + std::string{meant} + "'?";
  std::string all;
  for (const auto& option : kind.options)
    all.append(all.empty() ? "" : ", ").append(option);
  return "'" + name + "' is not known; " + std::string{kind.noun} + "'s options are " + all;
}

std::string provider_url(const std::string& payment_provider) {
  auto address = web_address::from(with_scheme(payment_provider));
  return address ? canonical_url(*address) : with_scheme(payment_provider);
}

} // namespace sluice::node
