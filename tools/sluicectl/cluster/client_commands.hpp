// An event's largest clients in `fairness`, and `edge remove` and `edge end-hold`.
#pragma once

#include "sluicectl/cli/admin_api.hpp"

#include <CLI/CLI.hpp>

#include <functional>
#include <string>

namespace sluice::ctl {

/// The event's clients; empty if the node or the cluster's feature level is too old for that.
std::optional<admin_api::answer> ask_largest_clients(admin_api& api, const std::string& event);
void print_largest_clients(const json::document& told, const std::string& event);

/// `run` is set to the command once it is parsed.
void add_client_commands(CLI::App& edge, const settings& common, std::function<void()>& run,
                         const CLI::Validator& is_id, const CLI::Validator& is_duration);

} // namespace sluice::ctl
