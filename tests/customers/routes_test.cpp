#include "support/fake_services.hpp"
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

namespace customer_routes_test {

using namespace sluice;

TEST_CASE("customers: requests are checked, and viewers are refused", "[support][http]") {
  test::test_node node;
  node.put_event("show");
  auto post = [&](const std::string& route, const std::string& body,
                  const std::string& key = test::test_node::admin_key) {
    return node.post("/admin/v1/customers/" + route, body, key);
  };
  const auto& asked = node.fakes().customers.last;

  CHECK(post("search", R"({"query":" ann@example.com\n","event":"show","thorough":true})").status == 200);
  CHECK(asked.text == "ann@example.com");
  CHECK(asked.event != event_number{});
  CHECK(asked.is_thorough);
  for (const auto& query : {std::string{" "}, std::string{"a\\u0000b"}, std::string(513, 'a')})
    CHECK(post("search", R"({"query":")" + query + "\"}").problem() == "422 BAD_VALUE");
  CHECK(post("search", "{}").problem() == "422 MISSING_FIELD");
  CHECK(post("history", R"({"userId":""})").problem() == "422 BAD_VALUE");
  CHECK(post("history", R"({"userId":"ann","event":"none"})").problem() == "404 EVENT_UNKNOWN");
  CHECK(post("export", R"({"userId":"ann","event":"show"})").problem() == "400 UNKNOWN_FIELD");

  auto viewer = node.admin("POST", "/keys", R"({"name":"v","role":"viewer"})").text("/key");
  CHECK(post("search", R"({"query":"ann"})", viewer).problem() == "403 FORBIDDEN");
  for (const char* route : {"history", "export"})
    CHECK(post(route, R"({"userId":"ann"})", viewer).problem() == "403 FORBIDDEN");

  node.fakes().customers.reply = error{errc::node_not_ready, "incomplete"};
  CHECK(post("export", R"({"userId":"ann"})").problem() == "503 NODE_NOT_READY");
}

} // namespace customer_routes_test
