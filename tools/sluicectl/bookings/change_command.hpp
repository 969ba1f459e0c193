// Preview, then commit: the options and steps that the commands which change a booking share.
#pragma once

#include "sluicectl/cli/admin_api.hpp"

#include <map>
#include <optional>
#include <string>

namespace CLI {
class App;
} // namespace CLI

namespace sluice::ctl {

struct change_options {
  std::map<std::string, bool> overrides; // by their names in the API
  bool keeps_off_sale = false;
  bool is_paid_out = false;
  bool is_dry_run = false;
  std::string expect;
  std::string idempotency_key; // empty: a random one
};

/// --dry-run, --expect and --idempotency-key. `effect`: such as "refunds".
void add_preview_options(CLI::App& command, change_options& to, const std::string& effect);
/// `has_price`: the command exchanges items.
void add_override_options(CLI::App& command, change_options& to);
/// --keep-off-sale and --paid-out.
void add_return_options(CLI::App& command, change_options& to);

struct change_request {
  std::string command; // such as "refund create"
  std::string path;
  std::string fields;       // a JSON object, without the change's options
  bool asks = false;        // for confirmation
  std::string heading = {}; // printed before the preview
};

/// Prints the preview of a dry run, or asks for confirmation if need be and commits. Empty after a dry run.
std::optional<admin_api::answer> run_change(const settings& s, admin_api& api, const change_request& request,
                                            const change_options& options);

/// `path`: that of the change.
admin_api::answer ask_preview(admin_api& api, const std::string& path, const std::string& body);

} // namespace sluice::ctl
