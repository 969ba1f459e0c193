#include "sluicectl/cli/task_help.hpp"

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

namespace sluice::ctl {

namespace {

const std::vector<std::pair<std::string, std::vector<std::string>>> commands_by_task{
    {"set up and run a sale", {"event", "seats", "area", "group", "waiting-list", "mail", "edge", "load-test"}},
    {"serve customers", {"find", "customer", "reservations", "reservation", "refund", "tickets", "checkin"}},
    {"report and audit",
     {"report", "audit", "reconcile", "verify", "fairness", "verify-order", "replay", "certificate"}},
    {"connect other systems", {"payment", "webhook", "feed", "consumer", "deadletter"}},
    {"manage access", {"key", "staff"}},
    {"operate the cluster", {"status", "cluster", "backup", "alerts", "log-level", "inspect"}},
};

/// CLI11's own groups appear in the order in which their commands were added.
class task_formatter final : public CLI::Formatter {
public:
  std::string make_subcommands(const CLI::App* app, CLI::AppFormatMode mode) const override {
    if (mode == CLI::AppFormatMode::All)
      return Formatter::make_subcommands(app, mode);
    std::string text;
    for (const auto& [task, commands] : commands_by_task) {
      text += "\nCommands to " + task + ":\n";
      for (const auto& command : commands)
        text += make_subcommand(app->get_subcommand(command));
    }
    auto has_no_task = [](const CLI::App* command) {
      return !command->get_group().empty() && std::ranges::none_of(commands_by_task, [&](const auto& task) {
        return std::ranges::count(task.second, command->get_name()) > 0;
      });
    };
    for (const auto* command : app->get_subcommands(has_no_task))
      text += make_subcommand(command);
    return text;
  }
};

} // namespace

void group_commands_by_task(CLI::App& app) {
  app.formatter(std::make_shared<task_formatter>());
}

} // namespace sluice::ctl
