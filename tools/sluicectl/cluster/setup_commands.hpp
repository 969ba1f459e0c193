// The commands for a cluster that distributes its own settings and certificates.
#pragma once

#include "sluicectl/cli/admin_api.hpp"
#include "sluicectl/cluster/local_machine.hpp"

#include <CLI/CLI.hpp>

#include <functional>

namespace sluice::ctl {

struct setup_options {
  std::filesystem::path config = package_config;
  std::string name;
  std::string address;
  std::string zone;
  std::string role;
  std::string join;
  std::string token;
  std::filesystem::path settings_file;
  std::filesystem::path authority_key;
};

/// Makes this machine's node the first of a new cluster, lets it join one, or converts the node that it has.
void set_up_machine(const settings& s, const setup_options& options);

/// Waits until the nodes that run use this revision of the settings; 0: the latest. Returns the cluster's description.
json::document await_settings(const settings& s, std::int64_t revision, std::chrono::seconds timeout);

/// `run` is set to the command once it is parsed.
void add_setup_commands(CLI::App& cluster, const settings& common, std::function<void()>& run,
                        const CLI::Validator& is_id, const CLI::Validator& is_duration);

} // namespace sluice::ctl
