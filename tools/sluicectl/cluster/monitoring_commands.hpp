// alerts and log-level.
#pragma once

#include "sluicectl/cli/admin_api.hpp"

#include <cstdint>
#include <string>

namespace sluice::ctl {

/// `with_resolved`: also those of the last day.
void list_alerts(const settings& s, bool with_resolved);
/// Fails unless every destination accepts it.
void send_test_alert(const settings& s);
/// `level` empty: only shows the levels. `seconds` 0: until the nodes restart.
void change_log_level(const settings& s, const std::string& level, std::uint32_t seconds);

} // namespace sluice::ctl
