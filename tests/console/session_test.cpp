// Signing in to the console, and what its cookie can and cannot do.
#include "api/http/bridge_services.hpp"
#include "platform/auth/admin_session.hpp"
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

namespace session_test {

using namespace sluice;
using namespace std::chrono_literals;
using Catch::Contains;

namespace {

struct signed_in {
  signed_in() {
    node.put_event("show", {}, R"("origins":["https://shop.example"])");
    sign_in("operator");
  }

  std::string create_key(const std::string& role) {
    return node.admin("POST", "/keys", R"({"name":")" + role + R"(","role":")" + role + R"("})").text("/key");
  }

  void sign_in(const std::string& role) {
    answer = node.post("/admin/v1/session", {}, create_key(role));
    auto set = answer.field("Set-Cookie");
    cookie = {"Cookie", "other=1; " + set.substr(0, set.find(';'))};
    token = {"X-CSRF-Token", answer.text("/csrfToken")};
  }

  test::http_response send(std::string_view method, const std::string& path, const std::string& body = {}) {
    return node.send(method, path, body, {}, {cookie, token});
  }

  test::test_node node;
  test::http_response answer;
  test::header_fields::value_type cookie;
  test::header_fields::value_type token;
};

const std::string pause_path = "/admin/v1/events/show/actions/pause";

} // namespace

TEST_CASE_METHOD(signed_in, "session: the cookie is hidden from scripts and other sites", "[console]") {
  CHECK_THAT(answer.field("Set-Cookie"), Catch::EndsWith("; Max-Age=1800; HttpOnly; SameSite=Strict"));
  CHECK(answer.field("Cache-Control") == "no-store");
  auto proxied = node.post("/admin/v1/session", {}, test::test_node::admin_key, {{"Origin", "https://ops.example"}});
  CHECK_THAT(proxied.field("Set-Cookie"), Catch::EndsWith("; Secure"));
  auto who = send("GET", "/admin/v1/session");
  CHECK(who.text("/name") == "operator");
  CHECK(who.time("/expiresAt") == answer.time("/expiresAt"));
  CHECK_FALSE(who.has("/csrfToken"));
}

TEST_CASE_METHOD(signed_in, "session: it has its key's role", "[console]") {
  CHECK(send("POST", pause_path).status == 204);
  CHECK(send("GET", "/admin/v1/keys").problem() == "403 FORBIDDEN");
  sign_in("viewer");
  CHECK(send("GET", "/admin/v1/events/show").status == 200);
  CHECK(send("POST", pause_path).problem() == "403 FORBIDDEN");
  for (const char* role : {"door", "caller"})
    CHECK(node.post("/admin/v1/session", {}, create_key(role)).problem() == "403 FORBIDDEN");
  auto unknown = node.post("/admin/v1/session", {}, "slk_wrong", {cookie, token});
  CHECK(unknown.problem() == "401 UNAUTHENTICATED");
  CHECK(unknown.field("Set-Cookie").empty());
}

TEST_CASE_METHOD(signed_in, "session: a large upload is checked with the current secrets, also on an idle thread",
                 "[console]") {
  auto own = *node.services().secrets();
  auto other = own;
  ++other.epoch;
  node.services().set_secrets(other);
  REQUIRE(send("GET", "/admin/v1/session").status == 401);
  node.services().set_secrets(own);
  auto file = node.admin("GET", "/events/show").body + std::string(70'000, ' ');
  CHECK(send("POST", "/admin/v1/events/show/plan", file).status == 200);
}

TEST_CASE_METHOD(signed_in, "session: it needs both cookie and token, its own origin and the admin API", "[console]") {
  auto earlier_token = token;
  sign_in("viewer");
  const std::vector<test::header_fields> refused{{cookie},
                                                 {token},
                                                 {cookie, earlier_token},
                                                 {cookie, token, {"Sec-Fetch-Site", "same-site"}},
                                                 {cookie, token, {"Sec-Fetch-Site", "cross-site"}}};
  for (const auto& fields : refused)
    for (const char* method : {"GET", "POST"})
      CHECK(node.send(method, "/admin/v1/session", {}, {}, fields).problem() == "401 UNAUTHENTICATED");
  CHECK(send("GET", "/api/v1/door/events").problem() == "401 UNAUTHENTICATED");
  // The event's origins may call its public routes, but get no leave to send the token.
  test::header_fields preflight{{"Origin", "https://shop.example"}, {"Access-Control-Request-Method", "POST"}};
  CHECK(node.send("OPTIONS", pause_path, {}, {}, preflight).field("Access-Control-Allow-Origin").empty());
  CHECK(node.send("OPTIONS", "/api/v1/events/show/queue", {}, {}, preflight).status == 204);
  // A proxy in front of the node may ask for a password of its own.
  CHECK(node.get("/admin/v1/session", {}, {cookie, token, {"Authorization", "Basic YTpi"}}).status == 200);
}

TEST_CASE_METHOD(signed_in, "session: it ends with its key, even if the name is used again", "[console]") {
  node.admin("DELETE", "/keys/operator");
  CHECK(send("GET", "/admin/v1/session").problem() == "401 UNAUTHENTICATED");
  create_key("operator");
  CHECK(send("GET", "/admin/v1/session").problem() == "401 UNAUTHENTICATED");
}

TEST_CASE_METHOD(signed_in, "session: it is renewed without a leader, but not beyond a day", "[console]") {
  auto began = answer.time("/expiresAt") - 1'800'000;
  node.lose_leader(true);
  CHECK(node.post("/admin/v1/session", {}, test::test_node::admin_key).status == 200);
  for (auto passed = 25min; passed < 24h; passed += 25min) {
    node.set_clock_error(passed);
    answer = send("POST", "/admin/v1/session");
    REQUIRE(answer.text("/csrfToken") == token.second);
    auto set = answer.field("Set-Cookie");
    cookie.second = set.substr(0, set.find(';'));
  }
  CHECK(answer.time("/expiresAt") == began + 86'400'000);
  node.set_clock_error(24h + 1s);
  CHECK(send("POST", "/admin/v1/session").problem() == "401 UNAUTHENTICATED");
}

TEST_CASE_METHOD(signed_in, "session: signing out removes its cookie", "[console]") {
  auto set = answer.field("Set-Cookie");
  CHECK_THAT(send("DELETE", "/admin/v1/session").field("Set-Cookie"),
             Catch::StartsWith(set.substr(0, set.find('=')) + "=; Max-Age=0;"));
}

TEST_CASE("session seal: other nodes accept a cookie until it expires, and nothing else", "[console]") {
  const std::vector<domain::key_entry> keys{{"ann", "hash-a", domain::key_role::viewer},
                                            {"anm", "hash-b", domain::key_role::admin}};
  auto now = wall_time_from_ms(1'900'000'000'000);
  auto session = auth::admin_session::begin(keys[0], now);
  auto cookie = auth::session_cookie_signer{{"c", 1, nullptr, {"old"}}}.cookie_value(session);
  auto accepts = [&](const auth::credentials& secrets, const std::string& value, wall_time at) {
    return auth::session_cookie_signer{secrets}.verify(value, session.csrf_token, keys, at).has_value();
  };
  const auth::credentials rotated{"c", 1, nullptr, {"new", "old"}};
  CHECK(accepts(rotated, cookie, now - 1min)); // this node's clock is behind
  CHECK(accepts(rotated, cookie, now + 30min - 1ms));
  CHECK_FALSE(accepts(rotated, cookie, now + 30min));
  CHECK_FALSE(accepts({"c", 1, nullptr, {"new"}}, cookie, now));
  CHECK_FALSE(accepts({"c", 2, nullptr, {"old"}}, cookie, now)); // restored from a backup
  for (std::size_t i = 0; i < cookie.size(); ++i) {
    auto changed = cookie;
    changed[i] = static_cast<char>(changed[i] ^ 3); // also turns "ann" into "anm"
    CHECK_FALSE(accepts(rotated, changed, now));
    CHECK_FALSE(accepts(rotated, cookie.substr(0, i), now));
  }
}

TEST_CASE("console pages: they allow only their own scripts, and are not among the public files", "[console]") {
  test::test_node node;
  for (const char* path : {"/admin", "/admin/runbook"}) {
    auto page = node.get(path);
    CHECK(page.field("Cache-Control") == "no-store");
    CHECK_THAT(page.field("Content-Security-Policy"), Contains("default-src 'none'") &&
                                                          Contains("frame-ancestors 'none'") && !Contains("unsafe") &&
                                                          !Contains("script-src 'self'"));
  }
  CHECK(node.get("/admin/").field("Location") == "../admin");
  CHECK(node.get("/pages/admin-console.html").problem() == "404 NOT_FOUND");
  CHECK(node.get("/pages/admin-runbook.html").problem() == "404 NOT_FOUND");
}

} // namespace session_test
