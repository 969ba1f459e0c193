// How routes present the results and errors of the node's services.
#include "support/fake_services.hpp"
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

namespace node_services_test {

using namespace sluice;
using namespace sluice::test;

TEST_CASE("services: /readyz fails for a reason, but not for a warning", "[http]") {
  test_node node;
  diagnosis::add(node.fakes().health.problems, diagnosis::code::disk_low, "the disk is filling up", "free space");
  auto warned = node.get("/readyz");
  CHECK(warned.status == 200);
  CHECK(warned.text("/warnings/0") == "the disk is filling up: free space");
  CHECK(warned.text("/findings/0/code") == "DISK_LOW");
  CHECK(warned.text("/findings/0/severity") == "WARNING");

  node.fakes().health.reasons = {"the node is stopping"};
  auto stopping = node.get("/readyz");
  CHECK(stopping.status == 503);
  CHECK(stopping.text("/reasons/0") == "the node is stopping");
  CHECK(stopping.text("/warnings/0") == "the disk is filling up: free space");
  CHECK(stopping.text("/findings/0/code") == "NODE_STOPPING");
}

TEST_CASE("services: a report's error becomes a problem response", "[http]") {
  test_node node;
  node.put_event("show", {}, R"("receipts":true)");
  auto& fakes = node.fakes();
  fakes.documents.reply = std::string{R"({"joined":3})"};
  CHECK(node.admin("GET", "/events/show/verify").number("/joined") == 3);

  fakes.documents.reply = error{errc::not_found, "no such entry"};
  auto unknown = node.get("/api/v1/events/show/order/proof?ticket=9");
  CHECK(unknown.problem() == "404 NOT_FOUND");
  CHECK(unknown.text("/detail") == "no such entry");

  fakes.documents.reply = error{errc::node_not_ready, "the leader does not answer"};
  fakes.health.leaderless = "partition 0 has no leader";
  auto leaderless = node.get("/admin/v1/events/show/verify", test_node::admin_key);
  CHECK(leaderless.problem() == "503 NODE_NOT_READY");
  CHECK(leaderless.text("/detail") == "partition 0 has no leader");
}

TEST_CASE("services: settings and the repair time reach the catalogue", "[http]") {
  test_node node;
  auto ask = [&](std::string_view method, const std::string& path, const std::string& body = {}) {
    return node.send(method, "/admin/v1/cluster" + path, body, test_node::admin_key);
  };
  auto put = [&](const std::string& list) { return ask("PUT", "/settings", R"({"settings":[)" + list + "]}"); };
  CHECK(put(R"({"name":"public-url"})").status == 422);
  CHECK(put(R"({"name":"a","value":""},{"name":"a","value":""})").status == 422);
  CHECK(put(R"({"name":"public-url","value":"https://a.example"})").number("/settingsRevision") == 1);
  CHECK(put("").problem() == "409 ACTION_NOT_ALLOWED"); // the fake's changes are all made from revision 0
  node.fakes().cluster.shared.stored = error{errc::action_not_allowed, "there are none"};
  CHECK(ask("GET", "/settings").text("/detail") == "there are none");
  CHECK(ask("POST", "/actions/repair", R"({"afterSeconds":5})").status == 422);
  CHECK(ask("POST", "/actions/repair", R"({"afterSeconds":0})").status == 204);
}

TEST_CASE("services: a failed backup says why, and invites a retry only if that can help", "[http]") {
  test_node node;
  node.fakes().documents.reply = error{errc::node_not_ready, "an event is moving"};
  auto postponed = node.post("/admin/v1/backups", "{}", test_node::admin_key);
  CHECK(postponed.problem() == "503 NODE_NOT_READY");
  CHECK(postponed.text("/detail") == "an event is moving");

  node.fakes().documents.reply = error{errc::backup_failed, "the disk is full"};
  auto failed = node.post("/admin/v1/backups", "{}", test_node::admin_key);
  CHECK(failed.problem() == "507 BACKUP_FAILED");
  CHECK(failed.text("/detail") == "the disk is full");
  CHECK(failed.field("Retry-After").empty());
}

TEST_CASE("services: a command of a feature level that is not active is refused", "[http]") {
  test_node node{domain::repair_level - 1, domain::repair_level - 1};
  auto refused = node.post("/admin/v1/cluster/actions/repair", R"({"afterSeconds":60})", test_node::admin_key);
  CHECK(refused.problem() == "409 ACTION_NOT_ALLOWED");
  CHECK(refused.text("/cause") == "FEATURE_LEVEL");
}

} // namespace node_services_test
