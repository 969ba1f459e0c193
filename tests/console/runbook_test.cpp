// Alerts link to the runbook that the node serves.
#include "services/alerts/alert_format.hpp"
#include "support/source_tree.hpp"
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

#include <fstream>

namespace runbook_test {

using namespace sluice;

TEST_CASE("runbook page: every code's link has its anchor, and no link leaves the node", "[console]") {
  auto page = test::test_node{}.get("/admin/runbook").body;
  std::vector<std::string> codes{"TEST"};
  std::ifstream runbook{test::source_tree() / "docs/reference/runbook.md"};
  for (std::string line; std::getline(runbook, line);)
    if (line.starts_with("### "))
      codes.push_back(line.substr(4));
  REQUIRE(codes.size() > 40);
  for (const auto& code : codes) {
    INFO(code);
    CHECK(page.find(" id=\"" + alerts::runbook_link("", code).substr(1) + '"') != std::string::npos);
  }
  for (auto at = page.find("<a href=\""); at != std::string::npos; at = page.find("<a href=\"", at + 1))
    CHECK_THAT(page.substr(at, 60), Catch::StartsWith("<a href=\"#"));
}

TEST_CASE("runbook URL: it names an address that others can reach", "[console]") {
  CHECK(alerts::own_runbook_url("10.0.0.5:8080", false, "n1") == "http://10.0.0.5:8080/admin/runbook");
  CHECK(alerts::own_runbook_url("[fd00::5]:443", true, "n1") == "https://[fd00::5]:443/admin/runbook");
  CHECK(alerts::own_runbook_url("0.0.0.0:8080", true, "n1") == "https://n1:8080/admin/runbook");
  CHECK(alerts::own_runbook_url("[::]:8080", false, "n1") == "http://n1:8080/admin/runbook");
}

} // namespace runbook_test
