#include "domain/model/going_live/requirements.hpp"

#include "domain/model/payment/restores.hpp"

#include <algorithm>

namespace sluice::domain {

namespace {

constexpr const char* public_url_advice = "set public-url = \"https://HOST\" in the nodes' configuration";

void add_live_fault(std::vector<definition_error>& to, std::string pointer, std::string detail) {
  to.push_back({std::move(pointer), std::move(detail), error_cause::not_for_live});
}

void check_live_account(const cluster_setup& cluster, const std::string& name, std::vector<definition_error>& to) {
  auto fail = [&to](std::string detail) { add_live_fault(to, "/payment", std::move(detail)); };
  auto account = std::ranges::find(cluster.accounts, name, &account_setup::name);
  auto section = "[payment." + name + "]";
  if (account == cluster.accounts.end())
    return fail("names an account that the node lacks: add " + section + " to the nodes' configuration");
  auto other = std::ranges::find(cluster.accounts, account_mode::live, &account_setup::mode);
  if (account->mode != account_mode::live && name.empty())
    fail("is not set, and the default account is " +
         std::string{account->mode == account_mode::test ? "for tests" : "not known to be live"} +
         ", so test cards could buy tickets: " +
         (other != cluster.accounts.end() ? "write `payment: " + other->name + "`"
                                          : "add [payment.NAME] with a live key to the nodes' configuration, and write "
                                            "`payment: NAME`") +
         ". If payment-provider charges real money, set payment-mode = \"live\" instead");
  else if (account->mode != account_mode::live)
    fail("names an account that is not live, so test cards could buy tickets: give " + section +
         (account->redirects ? " a live key" : " a provider that charges real money, and mode = \"live\""));
  if (account->redirects && !cluster.has_public_url)
    fail(std::string{"needs an HTTPS address to which buyers return: "} + public_url_advice);
}

} // namespace

bool promises_mail(const event_definition& event) {
  return event.contact != contact_policy::off && event.notices != notice_languages::off;
}

std::vector<definition_error> live_faults(const cluster_setup& cluster) {
  std::vector<definition_error> faults;
  auto names = [&cluster](auto has_fault) {
    std::string text;
    for (const auto& node : cluster.nodes)
      if (has_fault(node))
        text.append(text.empty() ? "" : ", ").append(node.name);
    return text;
  };
  if (auto nodes = names([](const node_setup& n) { return n.lacks_backup; }); !nodes.empty())
    add_live_fault(faults, "",
                   "there is no backup of " + nodes +
                       ": set backup-destination and backup-recipient in the nodes' configuration, or "
                       "backup-destination = \"none\" to sell without one");
  for (const auto& node : cluster.nodes)
    if (!node.backup_failure.empty())
      add_live_fault(faults, "",
                     "the backup of " + node.name +
                         " does not work, so correct its backup-destination: " + node.backup_failure);
  // A node on a loopback address serves only operators, unless buyers have no other.
  bool has_entrance = !std::ranges::all_of(cluster.nodes, &node_setup::is_unprotected);
  if (auto nodes = names([=](const node_setup& n) { return n.is_unprotected && !(n.listens_locally && has_entrance); });
      !nodes.empty())
    add_live_fault(faults, "",
                   "buyers would reach " + nodes +
                       " without TLS: set tls-cert and tls-key in the nodes' configuration, or trusted-proxy to the "
                       "address of your TLS proxy");
  return faults;
}

std::vector<definition_error> live_faults(const cluster_setup& cluster, const event_definition& event) {
  std::vector<definition_error> faults;
  if (event.identity == identity_mode::trusted)
    add_live_fault(faults, "/identity",
                   "is trusted, so whoever knows a buyer's user id gets that buyer's bookings: write `keyed` if your "
                   "server joins for buyers, with a key of role caller, or `anonymous` if browsers join by themselves");
  if (!event.pays_externally() && takes_money(event))
    check_live_account(cluster, event.payment, faults);
  if (promises_mail(event) && !can_notify(cluster.consumers, event.id))
    add_live_fault(faults, "/contact",
                   "asks for e-mail addresses, but the event has no mail server" + std::string{mail_server_advice});
  if (promises_mail(event) && !cluster.has_public_url)
    add_live_fault(faults, "/contact",
                   std::string{"needs an HTTPS address for the links in its mail: "} + public_url_advice);
  return faults;
}

std::vector<definition_error> live_refusals(const cluster_setup& cluster, const event_definition* before,
                                            const event_definition& event) {
  auto faults = live_faults(cluster, event);
  if (before == nullptr) {
    faults.append_range(live_faults(cluster));
    return faults;
  }
  auto known = live_faults(cluster, *before);
  std::erase_if(faults, [&known](const auto& fault) { return std::ranges::contains(known, fault); });
  return faults;
}

} // namespace sluice::domain
