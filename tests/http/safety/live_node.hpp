// The in-process node as a live cluster, to which tests apply YAML files.
#pragma once

#include "api/http/admin/event_upload.hpp"
#include "api/http/bridge_services.hpp"
#include "support/fake_services.hpp"
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

namespace sluice::test {

struct live_node : test_node {
  /// It has nothing that a live sale needs.
  live_node() {
    services().node.is_test = false;
    setup() = {.accounts = {{"", domain::account_mode::unknown}}, .nodes = {{"n1", true, true, true}}};
  }

  domain::cluster_setup& setup() { return fakes().health.cluster; }

  void complete_setup() {
    setup() = {.accounts = {{"", domain::account_mode::live}}, .has_public_url = true, .nodes = {{"n1"}}};
    fakes().accounts.add("", payments::provider_kind::sluice, "", domain::account_mode::live);
    add_mail_server();
  }

  /// With `/plan` or a query as `suffix`.
  http_response apply(const std::string& yaml, const std::string& suffix = {}) {
    std::vector<json::document_error> mistakes;
    auto file = http::convert_event_text("event.yaml", yaml, mistakes);
    INFO((mistakes.empty() ? "" : mistakes.front().pointer + " " + mistakes.front().detail));
    REQUIRE(mistakes.empty());
    auto answer =
        send(suffix.starts_with("/plan") ? "POST" : "PUT",
             (file.is_series ? "/admin/v1/series/" : "/admin/v1/events/") + file.id + suffix, file.json, admin_key);
    pass(std::chrono::milliseconds{200});
    return answer;
  }
};

} // namespace sluice::test
