// Every kind of credential against every way of ending it.
#include "http/access/campus.hpp"
#include "support/jwt_signer.hpp"

#include <catch2/catch.hpp>

namespace ending_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;

namespace {

using names = std::set<std::string>;

std::pair<std::string, std::string> cookie_of(const http_response& r) {
  auto cookie = r.field("Set-Cookie");
  return {"Cookie", cookie.substr(0, cookie.find(';'))};
}

/// A student, an alumnus, a shop's user and a clerk, who all have the id 1001, and a guest.
struct everybody : campus {
  everybody() {
    add_student();
    add_guest();
    add_shop_user();
    add_site_user();
    add_staff();
    reads("alumnus' token", "/api/v1/reservations", enter("gala", sign_in("alumni", "1001")).token);
    node.pass(2s);
  }

  void reads(const std::string& name, const std::string& path, const std::string& token,
             const header_fields& fields = {}) {
    credentials[name] = [=, this] { return node.get(path, token, fields).status < 300; };
  }

  void ends_by(const std::string& name, const char* method, const std::string& path, const std::string& body = {}) {
    endings[name] = [=, this] { node.admin(method, path, body); };
  }

  void add_student() {
    auto library = sign_in("campus", "1001");
    for (const auto& [name, browser] : {std::pair{"login", library}, {"other device", sign_in("campus", "1001")}})
      credentials[name] = [this, fields = browser] { return node.get("/api/v1/me", {}, fields).has("/userId"); };
    auto buyer = enter("term", library);
    auto booking = book(buyer);
    reads("queue token", "/api/v1" + booking, buyer.token);
    reads("admission token", "/api/v1" + booking, buyer.admission);
    reads("buyer token", "/api/v1" + booking, node.post(buyer.base + "/buyer-token", "{}", {}, library).text("/token"));
    reads("ticket link", "/api/v1" + booking + "/tickets", node.admin("GET", booking + "/tickets").text("/bookingKey"));
    stream = node.begin("GET", "/api/v1" + booking + "/stream", {}, buyer.token);
    credentials["stream"] = [this] { return node.services().shared.figures.streams == 1; };
    endings["own sign-out"] = [this, library] { node.post("/api/v1/me/sign-out", "{}", {}, library); };
    endings["login removed"] = [this] { // which takes a restart
      node.services().node.logins = {&alumni};
      stream.reset();
    };
    ends_by("student signed out", "POST", "/customers/sign-out", R"({"userId":"1001","issuer":"campus"})");
    ends_by("student's reissue", "POST", booking + "/reissue", "{}");
  }

  void add_guest() {
    node.put_event("show", {}, R"("identity":"anonymous","tickets":true,"notices":"en")");
    header_fields phone{{"Idempotency-Key", "0123456789abcdef0123"}};
    auto buyer = enter("show", phone);
    auto booking = book(buyer);
    reads("guest's token", "/api/v1" + booking + "/tickets", buyer.token);
    credentials["guest's join key"] = [=, this] {
      return node.get("/api/v1" + booking, node.post(buyer.base + "/queue", "{}", {}, phone).text("/token")).status ==
             200;
    };
    auto& listed = node.fakes().buyers.reply.all.back();
    listed.user = node.admin("GET", booking).text("/userId");
    listed.bookings.push_back({{}, "guest@example.edu"});
    listed.bookings.back().reservation.state = domain::reservation_state::confirmed;
    credentials["link by mail"] = [this, link = sealed(auth::login_use::mail_link, login_of({}, "guest"))] {
      auto opened = node.post("/api/v1/me/link/open", R"({"link":")" + link + "\"}");
      return node.post("/api/v1/me/bookings", "{}", {}, {cookie_of(opened), {"X-CSRF-Token", opened.text("/id")}})
          .has("/events/0");
    };
    ends_by("guest's reissue", "POST", booking + "/reissue", "{}");
  }

  void add_shop_user() {
    node.put_event("shop", {}, R"("identity":"keyed","gate":"fixed")");
    auto key = node.admin("POST", "/keys", R"({"name":"shop","role":"operator"})").text("/key");
    auto buyer = enter("shop", {}, "1001", key);
    reads("shop's token", "/api/v1/reservations", buyer.admission);
    reads("shop's link", "/api/v1/reservations",
          node.post(buyer.base + "/buyer-token", R"({"userId":"1001"})", key).text("/token"));
    reads("gate cookie", buyer.base + "/gate", {},
          {cookie_of(node.post(buyer.base + "/queue/admission", "{}", buyer.token))});
    reads("key", "/admin/v1/session", key);
    add_session("key's session", node.post("/admin/v1/session", {}, key));
    ends_by("key deleted", "DELETE", "/keys/shop");
    ends_by("shop's user signed out", "POST", "/customers/sign-out", R"({"userId":"1001","issuer":"none"})");
  }

  void add_site_user() {
    auto site = new_jwt_signer("EdDSA");
    std::string pem;
    json::json_writer{pem}.string(site.pem());
    node.put_event("site", {}, R"("identity":"signed","identityKey":)" + pem);
    auto jwt = site.sign(R"({"sub":"1001","exp":4000000000,"iat":)" + std::to_string(node.now() / 1000) + "}", "EdDSA");
    credentials["user token"] = [this, jwt] {
      return node.post("/api/v1/events/site/queue", "{}", {}, {{"X-User-Token", jwt}}).status < 300;
    };
  }

  void add_staff() {
    node.admin("POST", "/staff", R"({"name":"desk","role":"clerk","login":"campus","claim":"groups","value":"desk"})");
    add_session("clerk's session", open_console(login_of("campus", "1001")));
    add_session("colleague's session", open_console(login_of("campus", "1002")));
    ends_by("clerk signed out", "POST", "/staff/actions/sign-out", R"({"name":"campus:1001@Example.edu"})");
    ends_by("clerk signed out by sub", "POST", "/staff/actions/sign-out", R"({"name":"campus:1001"})");
    ends_by("staff entry removed", "DELETE", "/staff/desk");
  }

  void add_session(const std::string& name, const http_response& begun) {
    header_fields fields{cookie_of(begun), {"X-CSRF-Token", begun.text("/csrfToken")}};
    reads(name, "/admin/v1/session", {}, fields);
    endings[name + " closed"] = [this, fields] { node.send("DELETE", "/admin/v1/session", {}, {}, fields); };
  }

  names refused() {
    names all;
    for (const auto& [name, works] : credentials)
      if (!works())
        all.insert(name);
    return all;
  }

  std::map<std::string, std::function<bool()>> credentials;
  std::map<std::string, std::function<void()>> endings;
  std::unique_ptr<pending_request> stream;
};

names login_and(names more) {
  more.insert({"login", "queue token", "admission token", "buyer token", "stream"});
  return more;
}

} // namespace

TEST_CASE_METHOD(everybody, "access: each ending ends exactly its credentials within a second", "[http][access]") {
  auto [ending, ended] = GENERATE(table<std::string, names>({
      {"own sign-out", login_and({})},
      {"student signed out", login_and({"other device"})},
      {"student's reissue", login_and({"other device", "ticket link"})},
      {"login removed", login_and({"other device", "clerk's session", "colleague's session"})},
      {"guest's reissue", names{"guest's token", "guest's join key", "link by mail"}},
      {"shop's user signed out", names{"shop's token", "shop's link", "gate cookie", "user token"}},
      {"key deleted", names{"shop's token", "shop's link", "gate cookie", "key", "key's session"}},
      {"key's session closed", names{"key's session"}},
      {"clerk's session closed", names{"clerk's session"}},
      {"clerk signed out", names{"clerk's session"}},
      {"clerk signed out by sub", names{"clerk's session"}},
      {"staff entry removed", names{"clerk's session", "colleague's session"}},
  }));
  INFO(ending);
  for (const auto& name : refused())
    FAIL(name << " does not work to begin with");
  endings.at(ending)();
  node.pass(1s);
  CHECK(refused() == ended);
}

TEST_CASE_METHOD(campus, "access: what is issued after a revocation is valid, whatever the clock says",
                 "[http][access]") {
  auto before = enter("term", sign_in("campus", "1001"));
  node.admin("POST", "/customers/sign-out", R"({"userId":"1001"})");
  node.set_clock_error(-10s);
  auto after = enter("term", sign_in("campus", "1001"));
  CHECK(before.try_hold({"A-1-1"}).problem() == "401 LOGIN_REQUIRED");
  CHECK(after.try_hold({"A-1-1"}).status == 201);
}

TEST_CASE("access: only a verified address gives a role", "[http][access]") {
  campus c;
  c.node.admin("POST", "/staff", R"({"name":"ann","role":"admin","login":"campus","value":"ann@example.edu"})");
  auto ann = c.login_of("campus", "ann");
  CHECK(c.open_console(ann).status == 401);
  ann.is_email_verified = true;
  CHECK(c.open_console(ann).status == 200);
}

} // namespace ending_test
