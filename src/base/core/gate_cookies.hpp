// The names of the gate's cookies for an event. Browsers keep names with this prefix to one host, and to TLS.
#pragma once

#include <string>
#include <string_view>

namespace sluice {

/// The pass, which names a visit.
inline std::string gate_cookie(std::string_view event) {
  return "__Host-sluice-" + std::string{event};
}

/// A random value for a client that passed without a visit. A client that returns it keeps cookies, and gets a visit.
inline std::string gate_probe_cookie(std::string_view event) {
  return "__Host-sluice_probe-" + std::string{event};
}

/// The secret of an exemption with `pass=`, which lets staff bypass the queues of all events. A site that sets the cookie
/// itself adds a suffix to the name, so that a pass from a link stays.
inline constexpr std::string_view gate_staff_cookie = "__Host-sluice_pass";

inline constexpr std::string_view gate_cookie_attributes = "; Path=/; Secure; HttpOnly; SameSite=None";

} // namespace sluice
