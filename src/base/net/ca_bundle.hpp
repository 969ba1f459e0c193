// The CA certificates that outbound HTTPS and SMTP connections trust. Thread-safe.
#pragma once

#include <chrono>
#include <string>

namespace sluice::net {

/// The file that SSL_CERT_FILE names, or else the system's bundle; empty if libcurl has none.
std::string ca_bundle_file();

/// Makes new connections read the file again.
void reload_ca_bundle();

/// How old libcurl's cached copy of the bundle may be. A copy from before the last reload is always too old.
std::chrono::seconds ca_cache_age_max();

} // namespace sluice::net
