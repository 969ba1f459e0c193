// What `cluster setup` needs from the machine that it runs on. Each function throws `failure`.
#pragma once

#include "base/core/text/host_port.hpp"

#include <filesystem>
#include <functional>
#include <string>
#include <vector>

#include <sys/types.h>

namespace sluice::ctl {

constexpr const char* package_config = "/etc/sluice/sluiced.toml";

struct unix_user {
  uid_t user = 0;
  gid_t group = 0;
};

unix_user service_user();
/// This process's user if the path does not exist.
unix_user owner_of(const std::filesystem::path& path);

/// Runs `task` in a child process of that user, which reports an exception itself. False: it has failed.
bool run_as(const unix_user& who, const std::function<void()>& task);

bool has_systemd();
/// Returns whether it has succeeded.
bool run_program(std::vector<std::string> arguments);
/// Runs `systemctl ACTION sluiced`.
void control_service(const std::string& action);

/// Without its domain.
std::string host_name();
/// The address from which this machine reaches `peer`.
std::string address_towards(const host_port& peer);
/// Its IPv4 address, if it has exactly one beside loopback.
std::string only_address();

} // namespace sluice::ctl
