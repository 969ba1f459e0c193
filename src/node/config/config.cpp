#include "node/config/config.hpp"

#include "base/core/text/edited_text.hpp"
#include "base/core/text/host_port.hpp"
#include "base/core/text/text_id.hpp"
#include "base/net/health_call.hpp"
#include "node/config/config_cluster.hpp"
#include "node/config/config_file.hpp"
#include "node/config/config_logins.hpp"
#include "node/config/config_monitoring.hpp"
#include "node/config/config_recovery.hpp"
#include "platform/version/version.hpp"

#include <CLI/CLI.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <iostream>
#include <span>
#include <thread>

#include <unistd.h>

namespace sluice::node {

namespace {

/// A host name in an option becomes its address. An unknown one is a wrong option; if only the name server does not answer,
/// the next start may find it.
void settle(const char* option, std::string& text) {
  auto at = host_port_from(text);
  if (!at)
    throw CLI::ValidationError{option, "must be an address and a port such as 127.0.0.1:8080, not '" + text + "'"};
  boost::system::error_code failed;
  boost::asio::ip::make_address(at->host, failed);
  if (!failed)
    return;
  boost::asio::io_context context;
  auto found = boost::asio::ip::tcp::resolver{context}.resolve(at->host, std::to_string(at->port), failed);
  if (failed == boost::asio::error::host_not_found_try_again) {
    std::cerr << "the name server does not answer for '" << at->host << "' in " << option << "; start again\n";
    std::exit(1);
  }
  if (failed || found.empty())
    throw CLI::ValidationError{option,
                               "there is no host named '" + at->host + "'; give this machine's own name or address"};
  // Hosts files give localhost an IPv6 address too, where few look for it.
  auto best = found.begin();
  for (auto each = found.begin(); each != found.end(); ++each)
    if (each->endpoint().address().is_v4() && !best->endpoint().address().is_v4())
      best = each;
  auto address = best->endpoint().address();
  if (address.is_loopback() && at->host != "localhost")
    throw CLI::ValidationError{option, "'" + at->host + "' is " + address.to_string() +
                                           " here, which no other machine reaches; give this machine's address"};
  at->host = address.to_string();
  text = at->text();
}

void read_proxies(const std::string& list, std::vector<net::address_range>& to) {
  for (std::size_t from = 0; from < list.size();) {
    auto end = std::min(list.find(',', from), list.size());
    auto range = net::address_range::from(std::string_view{list}.substr(from, end - from));
    if (!range)
      throw CLI::ValidationError{"--trusted-proxy",
                                 "must be addresses or networks such as 127.0.0.1, 10.0.0.0/8, not '" +
                                     list.substr(from, end - from) + "'"};
    to.push_back(*range);
    from = end + 1;
  }
}

struct gate_options {
  std::string site;
  std::string lines;
  std::string exemptions;
  std::string background;
  std::string ends;
  std::string rules_file;
  std::string nodes = "127.0.0.1:8080";
  unsigned site_seconds = 60;
  std::string site_ca_file;
  std::string site_tls_name;
  unsigned drain_seconds = 30;
  bool forwards_sluice_cookies = false;
};

gate::settings read_gate(const gate_options& o, const config& c) {
  gate::settings g;
  auto site = web_address::from(o.site.find("://") == std::string::npos ? "http://" + o.site : o.site);
  if (!site)
    throw CLI::ValidationError{"--site",
                               "must be the address of the site behind the gate, such as http://127.0.0.1:3000"};
  if (!site->is_secure && !o.site_tls_name.empty())
    throw CLI::ValidationError{"--site-tls-name", "needs an https:// URL in --site"};
  g.site_ca_file = o.site_ca_file;
  g.site_tls_name = o.site_tls_name;
  g.drain_timeout = std::chrono::seconds{o.drain_seconds};
  if (site->path != "/")
    throw CLI::ValidationError{"--site", "must be a whole site; name paths in --lines, not '" + site->path + "'"};
  g.site = *site;
  std::string why;
  g.lines = o.lines;
  g.exemptions = o.exemptions;
  g.background = o.background;
  g.ends = o.ends;
  g.rules_file = o.rules_file;
  g.forwards_sluice_cookies = o.forwards_sluice_cookies;
  auto rules = gate::load_rules(g, why);
  if (!rules)
    throw CLI::ValidationError{why};
  g.rules = std::move(*rules);
  for (std::size_t from = 0; from < o.nodes.size();) {
    auto end = std::min(o.nodes.find(',', from), o.nodes.size());
    auto text = o.nodes.substr(from, end - from);
    text.erase(0, text.find_first_not_of(' '));
    auto node = host_port_from(text);
    if (!node || node->port == 0)
      throw CLI::ValidationError{"--nodes", "must be comma-separated addresses of nodes such as 127.0.0.1:8080, not '" +
                                                text + "'"};
    g.nodes.push_back(*node);
    from = end + 1;
  }
  g.listen = c.listen;
  g.certificate = c.tls_certificate;
  g.key = c.tls_key;
  g.trusted_proxies = c.limits.trusted_proxies;
  g.site_patience = std::chrono::seconds{o.site_seconds};
  g.threads = c.io_threads ? c.io_threads : std::max(1u, std::thread::hardware_concurrency() / 2);
  if (c.limits.connections_max > 0)
    g.connections_max = c.limits.connections_max;
  return g;
}

struct challenge_options {
  std::string provider;
  std::string site_key;
  std::string secret_file;
  std::string verify;
  std::string fallback = "work";
};

void read_challenges(const challenge_options& o, abuse::challenge_provider::settings& to) {
  if (o.provider.empty())
    return;
  auto verify = o.verify.empty() ? abuse::challenge_provider::usual_address(o.provider) : web_address::from(o.verify);
  if (!verify)
    throw CLI::ValidationError{"--challenge-verify",
                               "must be an address such as https://challenges.example/siteverify"};
  std::ifstream file{o.secret_file};
  std::string line;
  std::getline(file, line);
  to.secret = trimmed(line.starts_with("\xEF\xBB\xBF") ? line.substr(3) : line, " \t\r");
  if (o.site_key.empty() || to.secret.empty())
    throw CLI::ValidationError{"--challenge-provider",
                               "needs --challenge-site-key, and --challenge-secret, a file that "
                               "has the secret key and can be read"};
  for (const auto& name : to.hostnames)
    if (name.empty() || name.find_first_of(":/* ") != std::string::npos)
      throw CLI::ValidationError{
          "--challenge-hostname",
          "must be host names such as tickets.example, without scheme, port or wildcard; subdomains are included"};
  to.has_fallback = o.fallback == "work";
  to.name = o.provider;
  to.site_key = o.site_key;
  to.verify = *verify;
}

void add_payment_options(CLI::App& app, written_payments& to, std::vector<std::string>& account_flags) {
  app.add_option("--payment-secret-file", to.defaults["secret-file"],
                 "File that contains the bearer token for --payment-provider; reloaded on SIGHUP");
  app.add_option("--payment-ca-file", to.defaults["ca-file"],
                 "CA certificates (PEM) to verify --payment-provider with (default: the system trust store)");
  app.add_option("--payment-mode", to.defaults["mode"],
                 "Whether --payment-provider charges real money: test or live. A live cluster sells only through live "
                 "accounts");
  app.add_option("--payment-list-lag", to.defaults["list-lag"],
                 "How long a payment may take to appear in the list of --payment-provider (default: 30s)");
  app.add_option("--payment-account", account_flags,
                 "A named payment account, such as shop,provider=stripe,secret-file=FILE; repeatable. In the "
                 "configuration file, write a section [payment.NAME] instead. Options: provider (stripe, toss or "
                 "sluice), secret-file, webhook-secret-file, url, ca-file, proxy, calls-per-second, "
                 "endpoint-calls-per-second, list-lag, mode");
  app.add_option("--public-url", to.public_url,
                 "URL at which buyers and payment providers reach the cluster, such as https://tickets.example; needed "
                 "for Stripe, Toss Payments and logins");
  app.add_option("--outbound-proxy", to.proxy,
                 "HTTP proxy for webhooks, email and HTTPS calls to providers, such as http://proxy.example:3128");
  app.add_option("--outbound-proxy-login-file", to.proxy_login_file,
                 "File that contains USER:PASSWORD for --outbound-proxy");
}

/// Adds the options of the command line, without their dashes.
std::map<std::string, std::string> with_arguments(std::map<std::string, std::string> written,
                                                  std::span<const char* const> words) {
  for (std::size_t i = 1; i < words.size(); ++i)
    if (std::string word = words[i]; word.starts_with("--")) {
      auto equals = word.find('=');
      written[word.substr(2, equals - 2)] = equals != std::string::npos ? word.substr(equals + 1)
                                            : i + 1 < words.size()      ? words[i + 1]
                                                                        : "";
    }
  return written;
}

/// The settings that a start tries, and those that it has rejected.
settings_in_use choose_settings(const configuration::folder& stored) {
  settings_in_use chosen;
  if (const char* rejected = std::getenv(rejection_variable)) {
    std::string text = rejected;
    chosen.rejected_id = text.substr(0, text.find(' '));
    chosen.rejection = text.substr(std::min(text.size(), chosen.rejected_id.size() + 1));
  }
  auto next = stored.next();
  chosen.is_trial = !next.empty() && next != chosen.rejected_id;
  chosen.id = chosen.is_trial ? next : stored.current();
  return chosen;
}

struct rejected_settings {
  std::string id;
  std::string why;
};

/// A mistake ends the process. With settings on trial, such as those of `checked_id`, it throws rejected_settings.
config parse_options(std::span<const char* const> words, const std::string& checked_id) {
  config c;
  std::string proxies;
  challenge_options challenges;
  gate_options gate;
  written_payments payment;
  monitoring_options monitoring;
  recovery_options recovery{c};
  std::vector<std::string> account_flags;
  std::vector<std::string> login_flags;
  std::vector<written_account> logins;
  std::string role = "member";
  CLI::App app{"sluiced: one node of the Sluice booking engine (waiting room, seat inventory, payments)."};
  app.set_version_flag("--version", version::version_text());
  app.set_help_all_flag("--help-all", "Print the full help and exit");
  app.set_config("--config", "", "Read options from this TOML file");
  auto file = std::make_shared<config_file>(app);
  file->divert("restore", c.restore_in_file);
  file->collect(payment_section(), payment.accounts);
  file->collect(login_section(), logins);
  app.config_formatter(file);
  app.add_option("--data", c.data, "Data directory of the node")->capture_default_str();
  app.add_flag(
         "--test", c.is_test,
         "Bootstrap a test cluster, which takes no real money and needs no backup, TLS or mail server (default: a "
         "live cluster); cannot be changed later")
      ->envname("SLUICE_TEST");
  app.add_option("--listen", c.listen, "Address and port to serve HTTP on")->capture_default_str();
  auto* certificate = app.add_option("--tls-cert", c.tls_certificate,
                                     "Serve HTTPS with this certificate chain (PEM); reloaded on SIGHUP");
  app.add_option("--tls-key", c.tls_key, "Private key for --tls-cert (PEM)")->needs(certificate);
  certificate->needs("--tls-key");
  app.add_flag("--insecure-admin", c.insecure_admin, "Allow remote access to the admin API over plain HTTP");
  app.add_option("--payment-provider", c.payment_provider, "HOST:PORT or URL of the default payment account's provider")
      ->capture_default_str();
  add_payment_options(app, payment, account_flags);
  app.add_option(
      "--login", login_flags,
      "An OpenID Connect provider for buyers and staff, such as campus,issuer=URL,client-id=ID,"
      "client-secret-file=FILE; repeatable. In the configuration file, write a section [login.NAME] instead. "
      "Further options: label, scope, user-claim, ca-file, console-url, userinfo, lifetime, trust-email, list-claims");
  app.add_option(
      "--sale-health", c.sale_health,
      "Health check URL (http://HOST:PORT/PATH) of a downstream system; while it does not return 2xx, events with "
      "`adaptive` lower their admission rate");
  CLI::AsNumberWithUnit as_seconds{
      std::map<std::string, std::uint32_t>{{"s", 1}, {"m", 60}, {"h", 3'600}, {"d", 86'400}},
      CLI::AsNumberWithUnit::UNIT_REQUIRED};
  app.add_option(
         "--webhook-allow", c.webhook_hosts,
         "Loopback or private hosts that webhooks and email may be sent to, as written in their URLs (comma-separated)")
      ->delimiter(',');
  app.add_option("--webhook-direct", c.webhook_direct,
                 "Hosts that webhooks and email reach without --outbound-proxy (comma-separated); '*' selects all")
      ->delimiter(',');
  app.add_option("--feed-retention", c.feed_retention_seconds,
                 "How far back the feed can be read, such as 30d (default: no limit)")
      ->transform(as_seconds);
  app.add_option("--reconcile-every", c.reconcile_seconds,
                 "Interval at which each sale is reconciled with its log and the payment provider")
      ->transform(as_seconds)
      ->default_str("20s");
  app.add_option("--partitions", c.partitions,
                 "Number of partitions that events are distributed over; fixed when the cluster is bootstrapped")
      ->capture_default_str()
      ->check(CLI::Range(1u, 256u));
  app.add_option("--name", c.name, "Name of this node in the cluster; must match its cluster certificate")
      ->capture_default_str();
  app.add_option(
         "--role", role,
         "Node role: member (stores replicas), bridge (only serves HTTP) or gate (reverse proxy that puts a queue in "
         "front of --site)")
      ->capture_default_str()
      ->check(CLI::IsMember({"member", "bridge", "gate"}));
  app.add_option("--site", gate.site, "Gate only: URL of the upstream site, such as http://127.0.0.1:3000");
  app.add_option("--lines", gate.lines,
                 "Gate only: which event's queue protects which paths, such as \"/=shop\" or \"/tickets=concert, "
                 "/courses=course@http://127.0.0.1:4000\"");
  app.add_option("--exempt", gate.exemptions,
                 "Gate only: requests that skip the queue, such as \"path=/hooks method=POST, address=10.0.0.0/8, "
                 "header=X-Staff:SECRET\"");
  app.add_option("--end-visit", gate.ends,
                 "Gate only: requests that end the visit, such as \"path=/order/thanks, query=do=logout\"");
  app.add_option("--background", gate.background,
                 "Gate only: requests that neither begin nor renew a visit, such as \"path=/api/notifications\"");
  app.add_option(
      "--rules", gate.rules_file,
      "Gate only: file with more rules and with exempt, end-visit and background lines; reloaded when it changes");
  app.add_flag("--forward-sluice-cookies", gate.forwards_sluice_cookies,
               "Gate only: send Sluice's own cookies to the site too. Most caches behind the gate then store nothing");
  app.add_option("--nodes", gate.nodes, "Gate only: HTTP addresses of Sluice nodes (comma-separated)")
      ->capture_default_str();
  app.add_option("--site-ca", gate.site_ca_file,
                 "Gate only: PEM file of the CAs that HTTPS sites are verified with (default: the system's)");
  app.add_option("--site-tls-name", gate.site_tls_name,
                 "Gate only: host name in the certificate of an HTTPS --site, also sent as SNI (default: its host)");
  app.add_option("--drain-timeout", gate.drain_seconds,
                 "Gate only: how many seconds a stopping gate waits for requests in flight")
      ->capture_default_str()
      ->check(CLI::Range(0u, 3'600u));
  app.add_option("--site-timeout", gate.site_seconds,
                 "Gate only: timeout in seconds for the upstream site to start its response")
      ->capture_default_str()
      ->check(CLI::Range(1u, 3'600u));
  app.add_option("--peer-listen", c.peer_listen, "Address and port for peer connections; port 0 picks a free port")
      ->capture_default_str();
  app.add_option(
      "--peer-address", c.peer_address,
      "Host and port at which other nodes reach this one (default: --peer-listen); needed if that is 0.0.0.0");
  app.add_option("--http-address", c.http_address,
                 "HTTP address of this node as shown to operators (default: --listen)");
  app.add_option(
      "--join", c.join,
      "Peer address of any node in the cluster: to join it, and later to find it after its nodes have moved");
  app.add_option("--join-token", c.join_token, "Token printed by `sluicectl cluster token`; needed only once");
  app.add_flag("--exit-after-join", c.exit_after_join,
               "Only check the options and, with --join-token, join the cluster; then exit")
      ->configurable(false);
  app.add_option("--zone", c.zone, "Rack or zone of this node; a partition's replicas are spread over the zones");
  app.add_flag("--postpone-activation", c.postpones_activation,
               "Keep a way back from an upgrade: the new feature level waits for `sluicectl cluster activate-feature`");
  app.add_option(
         "--memory-limit-mib", c.memory_limit_mib,
         "Memory limit in MiB (0: none). At 80 %, idle sessions are evicted from memory. At 95 %, the node rejects "
         "new queue joins with 503 until usage falls below 90 %")
      ->capture_default_str();
  recovery.add_to(app);
  monitoring.add_to(app);
  app.add_option("--cluster-ca", c.cluster_tls.ca, "Certificate of the cluster's CA (PEM); enables TLS between nodes");
  app.add_option("--cluster-cert", c.cluster_tls.certificate,
                 "Certificate that this node presents to other nodes (PEM)");
  app.add_option("--cluster-key", c.cluster_tls.key, "Private key for --cluster-cert (PEM)");
  app.add_flag("--insecure-peers", c.insecure_peers, "Allow peer connections between machines without TLS");
  app.add_option("--io-threads", c.io_threads, "Number of HTTP threads (0: half the cores); a node uses at most 48")
      ->capture_default_str();
  app.add_option("--workers", c.workers, "Number of actor threads (0: the number of cores minus one)")
      ->capture_default_str();
  app.add_option("--log-level", c.log_level, "Log level: trace, debug, info, warn or error")
      ->capture_default_str()
      ->check(CLI::IsMember({"trace", "debug", "info", "warn", "error"}));
  app.add_option("--log-format", c.log_format, "Log format: text, or json with one object per line")
      ->capture_default_str()
      ->check(CLI::IsMember({"text", "json"}));
  app.add_option("--checkpoint-log-mib", c.checkpoint_log_mib,
                 "Log growth in MiB after which a partition writes a checkpoint")
      ->capture_default_str()
      ->check(CLI::Range(1u, 4096u));
  app.add_option("--active-sessions-max", c.active_sessions_max,
                 "Maximum number of sessions kept in memory per partition")
      ->capture_default_str()
      ->check(CLI::Range(1u, 10'000'000u));
  app.add_option("--max-connections", c.limits.connections_max,
                 "Maximum number of open HTTP connections (0: as many as the file descriptor limit allows)")
      ->capture_default_str();
  app.add_option("--max-connections-per-address", c.limits.connections_per_address_max,
                 "Maximum number of open HTTP connections per client address; loopback is exempt "
                 "(0: a quarter of --max-connections, and at least 4096)")
      ->capture_default_str();
  app.add_option("--max-streams", c.limits.streams_max,
                 "Maximum number of open event streams; further clients get 503 and poll instead "
                 "(0: nine tenths of --max-connections, and at least 50000)")
      ->capture_default_str();
  app.add_option("--max-requests-in-flight", c.limits.in_flight_max,
                 "Maximum number of concurrent requests; further requests get 503")
      ->capture_default_str();
  app.add_option(
      "--trusted-proxy", proxies,
      "Addresses or networks of trusted reverse proxies (comma-separated); the client address is taken from their "
      "X-Forwarded-For header");
  app.add_option("--challenge-provider", challenges.provider,
                 "CAPTCHA provider for events with `challenge` (default: built-in proof of work in the browser)")
      ->check(CLI::IsMember({"turnstile", "hcaptcha"}));
  app.add_option("--challenge-site-key", challenges.site_key, "Public site key of the CAPTCHA provider");
  app.add_option("--challenge-secret", challenges.secret_file,
                 "File that contains the secret key of the CAPTCHA provider");
  app.add_option("--challenge-hostname", c.challenges.hostnames,
                 "Hosts whose pages show the CAPTCHA (comma-separated; default: the host that each request names)")
      ->delimiter(',');
  app.add_option("--challenge-fallback", challenges.fallback,
                 "What a browser that cannot load the CAPTCHA gets: work (a longer proof of work; the default) or none")
      ->check(CLI::IsMember({"work", "none"}));
  app.add_option("--challenge-verify", challenges.verify,
                 "URL for verifying CAPTCHA responses (default: the provider's standard endpoint)");
  app.allow_config_extras(CLI::config_extras_mode::error); // reject misspelled options instead of using defaults
  try {
    app.parse(static_cast<int>(words.size()), words.data());
    for (const auto& flag : account_flags)
      payment.accounts.push_back(parse_account_flag(flag));
    for (const auto& flag : login_flags)
      logins.push_back(parse_account_flag(flag, login_section()));
    if (role != "gate") {
      configuration::folder stored{c.data};
      c.shared = checked_id.empty() ? choose_settings(stored) : settings_in_use{checked_id, true, {}, {}, {}};
      if (!c.shared.id.empty())
        c.shared.own = add_cluster_settings({app, with_arguments(file->written(), words), payment.accounts, logins},
                                            stored, c.shared.id);
      add_cluster_certificate(c);
    }
    if (!c.zone.empty() && !is_valid_name(c.zone))
      throw option_error{"--zone", "must be 1 to 64 characters of A-Z a-z 0-9 . _ ~ -"};
    settle("--listen", c.listen);
    settle("--peer-listen", c.peer_listen);
    read_proxies(proxies, c.limits.trusted_proxies);
    read_challenges(challenges, c.challenges);
    if (role == "gate")
      c.gate = read_gate(gate, c);
    if (auto address = web_address::from(c.sale_health); !c.sale_health.empty() && (!address || address->is_secure))
      throw CLI::ValidationError{"--sale-health", "must be an address such as http://shop.example:8080/healthz, not '" +
                                                      c.sale_health + "'"};
    payment.provider = c.payment_provider;
    c.payment = read_payments(payment);
    c.logins = read_logins(logins, c.payment.public_url);
    monitoring.read(c);
    recovery.read();
  } catch (const std::runtime_error& e) {
    if (c.shared.is_trial || !checked_id.empty())
      throw rejected_settings{c.shared.id, e.what()};
    const auto* mistake = dynamic_cast<const CLI::ParseError*>(&e);
    std::exit(mistake != nullptr ? app.exit(*mistake) : app.exit(CLI::ValidationError{e.what()}));
  }
  c.bridge = role == "bridge";
  c.shared.command_line.assign(words.begin(), words.end());
  return c;
}

config parse_again(const config& running, const std::string& id) {
  std::vector<const char*> words;
  std::ranges::transform(running.shared.command_line, std::back_inserter(words), &std::string::c_str);
  return parse_options(words, id);
}

} // namespace

domain::node_setup setup_of(const config& settings) {
  return {.name = settings.name,
          .lacks_backup = !settings.bridge && settings.backup_destination.location.empty() && !settings.declines_backup,
          .is_unprotected = settings.tls_certificate.empty() && settings.limits.trusted_proxies.empty(),
          .listens_locally = link::endpoint_from(settings.listen).address().is_loopback()};
}

std::vector<account_source> payment_accounts(const config& settings) {
  std::vector<account_source> all{settings.payment.default_account};
  all.front().settings.url = provider_url(settings.payment_provider);
  all.insert(all.end(), settings.payment.named_accounts.begin(), settings.payment.named_accounts.end());
  return all;
}

config read_command_line(int argc, char** argv) {
  for (;;)
    try {
      return parse_options({argv, static_cast<std::size_t>(argc)}, {});
    } catch (const rejected_settings& e) {
      ::setenv(rejection_variable, (e.id + ' ' + e.why).c_str(), 1);
    }
}

std::string complaint_about_settings(const std::filesystem::path& data, const std::string& id) {
  try {
    parse_options(std::array{"sluiced", "--data", data.c_str()}, id);
    return {};
  } catch (const rejected_settings& e) {
    return e.why;
  }
}

std::optional<config> config_after_restart(const config& running, const std::string& id) {
  try {
    return parse_again(running, id);
  } catch (const rejected_settings&) {
    return std::nullopt;
  }
}

std::string complaint_about_restart(const config& running, const std::string& id) {
  try {
    auto backup = parse_again(running, id).backup_destination;
    bool is_new_folder =
        !backup.is_bucket() && !backup.location.empty() && backup.location != running.backup_destination.location;
    return is_new_folder && !running.bridge && ::access(backup.location.c_str(), W_OK) != 0
               ? "--backup-destination: " + backup.location + " does not exist, or the service may not write to it"
               : "";
  } catch (const rejected_settings& e) {
    return e.why;
  }
}

} // namespace sluice::node
