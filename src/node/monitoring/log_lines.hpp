// The node's log on standard error, one line per message. Some messages quote outside text (names, a provider's
// answer), so line breaks, control characters and direction marks are escaped, as in \u001b.
#pragma once

#include <spdlog/formatter.h>

#include <memory>
#include <string>

namespace sluice::node {

std::unique_ptr<spdlog::formatter> log_lines(const std::string& node_name);

/// Call once, before anything is logged.
void log_to_stderr(const std::string& node_name, const std::string& level, bool as_json);

} // namespace sluice::node
