// key and staff: who may use the admin API and the console.
#pragma once

#include "sluicectl/cli/admin_api.hpp"

#include <CLI/CLI.hpp>

#include <functional>

namespace sluice::ctl {

/// The command that is chosen sets `run`.
void add_key_commands(CLI::App& app, const settings& common, std::function<void()>& run, const CLI::Validator& is_id);

/// Needs no key, but write access to a node's data folder. `output` empty: prints the key.
void recover_key(const settings& s, const std::filesystem::path& data, const std::filesystem::path& output);

} // namespace sluice::ctl
