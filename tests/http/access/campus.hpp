// An in-process node with the logins "campus" and "alumni", at which a test signs people in without a provider.
#pragma once

#include "api/http/bridge_services.hpp"
#include "platform/auth/login.hpp"
#include "services/login/oidc_client.hpp"
#include "support/fake_services.hpp"
#include "support/test_node.hpp"

namespace sluice::test {

struct campus {
  campus() {
    node.services().node.logins = {&students, &alumni};
    node.fakes().accounts.url = "http://tickets.example";
    node.put_event("term", {}, with_login("campus"));
    node.put_event("gala", {}, with_login("alumni"));
  }

  static std::string with_login(const std::string& name) {
    return R"("tickets":true,"identity":"signed","identityProvider":{"login":")" + name + "\"}";
  }

  auth::login login_of(const std::string& provider, const std::string& user) {
    auth::login who{auth::new_login_ref(wall_time_from_ms(node.now()) + std::chrono::hours{24}), provider, user, user,
                    user + "@example.edu"};
    who.ref.serial = node.services().models.ended().serial();
    who.claims = *json::parse_json(R"({"groups":["desk"],"email":")" + who.email + "\"}");
    return who;
  }

  std::string sealed(auth::login_use use, const auth::login& who) {
    return auth::login_sealer{*node.services().secrets()}.seal(use, who);
  }

  header_fields sign_in(const std::string& provider, const std::string& user) {
    auto who = login_of(provider, user);
    return {{"Cookie", "sluice_login=" + sealed(auth::login_use::buyer, who)}, {"X-CSRF-Token", who.ref.text()}};
  }

  http_response open_console(const auth::login& who) {
    return node.post(
        "/admin/v1/session", {}, {},
        {{"Cookie", "sluice_staff_login=" + sealed(auth::login_use::staff, who)}, {"X-CSRF-Token", "login"}});
  }

  /// Also lists the buyer for staff's lookups.
  customer enter(const std::string& event, const header_fields& fields, const std::string& user = "1001",
                 const std::string& key = {}) {
    customer buyer{node, event, user};
    buyer.token = node.post(buyer.base + "/queue", key.empty() ? "{}" : R"({"userId":")" + user + "\"}", key, fields)
                      .text("/token");
    node.pass(std::chrono::milliseconds{200});
    buyer.claim();
    node.fakes().buyers.reply.all.push_back({number_of(event), user});
    node.fakes().erasures.traces.push_back({.event_id = event, .event = number_of(event)});
    return buyer;
  }

  /// Returns "/reservations/ID".
  std::string book(customer& buyer) {
    auto path = buyer.pay(buyer.hold({"A-1-1"}));
    node.pass(std::chrono::seconds{1});
    return path.substr(path.find("/reservations"));
  }

  event_number number_of(const std::string& event) { return node.services().models.find(event)->number(); }

  login::oidc_client students{{"campus", "https://campus.example", "sluice"}, {}, machine_clock()};
  login::oidc_client alumni{{"alumni", "https://alumni.example", "sluice"}, {}, machine_clock()};
  test_node node;
};

} // namespace sluice::test
