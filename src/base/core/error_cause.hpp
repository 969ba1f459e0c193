// Tells apart the errors that share a code, where a program acts on the difference. No program reads an error's wording.
#pragma once

#include <cstdint>
#include <string_view>

namespace sluice {

/// Numbers are on the wire: never reused, never renumbered.
enum class error_cause : std::uint8_t {
  none = 0,
  temporary = 1, // the same request may succeed later, although its code says otherwise
  key_expired = 2,
  feature_level = 3, // the cluster has not activated the level that the request needs
  access_code = 4,
  seats_owned = 5, // only force lets the change affect held or sold seats
  payment_account = 6,
  file_missing = 7,
  needs_confirmation = 8, // an event file risks money, access or seats
  not_for_live = 9,       // only a test cluster accepts it
};

/// A newer node's cause must not make its reply invalid.
constexpr bool is_known(error_cause) {
  return true;
}

/// As in the API, such as "KEY_EXPIRED". Empty for none, and for that of a newer version.
std::string_view code_of(error_cause cause);
error_cause error_cause_named(std::string_view code);

} // namespace sluice
