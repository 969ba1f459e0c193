// find; customer history and export.
#pragma once

#include "sluicectl/cli/admin_api.hpp"

#include <CLI/CLI.hpp>

#include <functional>

namespace sluice::ctl {

/// Parsing sets `run` to the command that was given.
void add_customer_commands(CLI::App& app, const settings& common, std::function<void()>& run,
                           const CLI::Validator& is_id, const CLI::Validator& is_text);

/// Accepts an ID, or a booking number with or without spaces.
CLI::Validator is_reservation(const CLI::Validator& is_id);

/// Adds the argument that names a command's "event", "reservation" or "refund". Returns `run`, preceded by the lookup of a
/// booking number.
std::function<void()> with_subject(CLI::App& command, const settings& s, const std::string& subject, std::string& value,
                                   const CLI::Validator& is_id, std::function<void()> run);

/// Looks up a booking number, and returns anything else as it is. Throws `failure` unless exactly one booking has the number.
std::string resolve_reservation(const settings& s, const std::string& typed, const std::string& event = {});

/// The member `id` with its issuer, as in "1001 (campus)".
std::string person_in(const json::document& answer, std::string_view id = "userId");

CLI::Option* add_issuer_option(CLI::App& command, std::string& to);

} // namespace sluice::ctl
