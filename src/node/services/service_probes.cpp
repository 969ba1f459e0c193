#include "node/services/service_probes.hpp"

#include "base/net/http_client.hpp"
#include "platform/configuration/folder.hpp"

#include <set>

namespace sluice::node {

namespace {

struct probed_service {
  std::string title;
  net::http_request request;

  /// Files of the cluster's settings have a new path in each revision, so their content counts.
  std::string identity() const {
    return request.url + '\n' + request.proxy + '\n' + request.proxy_login + '\n' +
           (request.ca_file.empty() ? "" : configuration::read_file(request.ca_file).value_or(""));
  }
};

std::vector<probed_service> services_of(const config& c) {
  std::vector<probed_service> all;
  for (const auto& account : payment_accounts(c))
    if (const auto& a = account.settings; a.url != provider_url(config{}.payment_provider)) // the default may be unused
      all.push_back({"the payment provider " + a.url,
                     {.url = a.url + '/', .ca_file = a.ca_file, .proxy = a.proxy, .proxy_login = a.proxy_login}});
  for (const auto& login : c.logins) {
    net::http_request request{.url = login.issuer, .ca_file = login.ca_file};
    if (request.url.starts_with("https:") && delivery::route_to(request.url, outbound_of(c)).uses_proxy) {
      request.proxy = c.payment.proxy;
      request.proxy_login = c.payment.proxy_login;
    }
    all.push_back({"the login provider " + login.issuer, std::move(request)});
  }
  return all;
}

} // namespace

std::string complaint_about_services(const config& running, const config& wanted) {
  std::set<std::string> unchanged;
  for (const auto& service : services_of(running))
    unchanged.insert(service.identity());
  for (auto& service : services_of(wanted)) {
    if (unchanged.contains(service.identity()))
      continue;
    service.request.timeout = std::chrono::seconds{4};
    if (auto response = net::http_client{}.send(std::move(service.request));
        response.error != net::http_error::none && response.error != net::http_error::too_large)
      return service.title + " does not answer node " + running.name + " (" + response.cause +
             "), so nothing was changed; check its address, the network and the certificates";
  }
  return {};
}

} // namespace sluice::node
