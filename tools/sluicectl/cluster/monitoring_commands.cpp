#include "sluicectl/cluster/monitoring_commands.hpp"

#include "sluicectl/cli/api_fields.hpp"
#include "sluicectl/cli/fields.hpp"

#include <algorithm>

namespace sluice::ctl {

namespace {

void print_alert(const json::document& a) {
  bool is_firing = text_in(a, "state") == "FIRING";
  auto row = [&a](const char* label, std::string_view name) {
    if (auto text = text_in(a, name); !text.empty())
      put_line(label + printable(text));
  };
  const auto* title = a.find("title");
  put_line(printable(text_in(a, is_firing ? "severity" : "state") + " " + text_in(a, "code") +
                     (title != nullptr ? ": " + text_in(*title, "en") : "")));
  row("  node     ", "node");
  row("  problem  ", "message");
  row("  detail   ", "detail");
  row("  since    ", "startedAt");
  row("  until    ", "resolvedAt");
  if (is_firing) {
    row("  fix      ", "fix");
    row("  runbook  ", "runbook");
  }
  put("\n");
}

void print_destinations(const json::document& told) {
  table t{{"DESTINATION", "TARGET", "DELIVERED", "FAILED", "LAST ERROR"}};
  for (const auto& d : list_in(told, "destinations"))
    t.add({printable(text_in(d, "name")), printable(text_in(d, "target")), figure_in(d, "delivered"),
           figure_in(d, "failed"), printable(text_in(d, "error"))});
  if (t.size() > 0)
    return t.print();
  put_line("node " + printable(text_in(told, "node")) +
           " sends alerts nowhere; set alert-webhook or alert-mail-to in its configuration file");
}

} // namespace

void list_alerts(const settings& s, bool with_resolved) {
  auto told = admin_api{s}.get("/admin/v1/alerts");
  if (s.json)
    return put_line(told.text);
  const auto& all = list_in(told.body, "alerts");
  auto is_firing = [](const json::document& a) { return text_in(a, "state") == "FIRING"; };
  if (std::none_of(all.begin(), all.end(), is_firing))
    put("no alert is firing\n\n");
  for (const auto& a : all)
    if (with_resolved || is_firing(a))
      print_alert(a);
  print_destinations(told.body);
}

void send_test_alert(const settings& s) {
  auto told = admin_api{s}.send(verb::post, "/admin/v1/alerts/test", "{}", "sending", true);
  table t{{"DESTINATION", "TARGET", "RESULT"}};
  bool is_delivered = true;
  for (const auto& d : list_in(told.body, "destinations")) {
    t.add({printable(text_in(d, "name")), printable(text_in(d, "target")),
           flag_in(d, "delivered") ? "delivered" : printable(text_in(d, "error"))});
    is_delivered = is_delivered && flag_in(d, "delivered");
  }
  s.json ? put_line(told.text) : t.print();
  if (!is_delivered)
    throw failure{exit_code::refused, "node " + printable(text_in(told.body, "node")) +
                                          " could not deliver the test alert to every destination"};
}

void change_log_level(const settings& s, const std::string& level, std::uint32_t seconds) {
  const std::string path = "/admin/v1/log-level";
  admin_api api{s};
  api_fields change;
  change.texts["level"] = level;
  change.numbers["durationSeconds"] = seconds;
  auto told = level.empty() ? api.get(path) : api.send(verb::put, path, change.json());
  table t{{"NODE", "LEVEL", "CONFIGURED", "LASTS"}};
  for (const auto& n : list_in(told.body, "nodes"))
    t.add({printable(text_in(n, "name")), printable(text_in(n, "level")), printable(text_in(n, "configuredLevel")),
           n.find("remainingSeconds") != nullptr                  ? figure_in(n, "remainingSeconds") + " s"
           : text_in(n, "level") != text_in(n, "configuredLevel") ? "until a restart"
                                                                  : ""});
  s.json ? put_line(told.text) : t.print();
  if (auto missed = texts_in(told.body, "unreached"); !missed.empty())
    say("sluicectl: these nodes are unreachable: " + printable(missed));
}

} // namespace sluice::ctl
