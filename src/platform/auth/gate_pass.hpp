// The cookie that opens the gate in front of another site. It says whose visit it is, and is good for nothing else.
#pragma once

#include "platform/auth/tokens.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::auth {

struct gate_pass {
  event_number event;
  ticket_number ticket;
  wall_time given{};    // when the turn was claimed
  std::string device{}; // that claimed it, as the block list names it
  // Of a user whom the organiser names. The login has only its id, serial and key.
  std::uint64_t person = 0;
  login_ref login = {};
};

/// Signs passes with the keys of queue tokens. Not thread-safe.
class gate_seal {
public:
  gate_seal(const key_ring& keys, std::uint32_t epoch);

  std::string sign(const gate_pass& p);
  /// What goes into Set-Cookie. Browsers forget it when they close. They also send it with a form from another site, such
  /// as a bank's: the pass opens only the gate, so a forged request gains nothing by it.
  std::string cookie(std::string_view event, const gate_pass& p);
  /// Empty unless one of the keys signed it, for this event and in this epoch.
  std::optional<gate_pass> verify(std::string_view text, event_number event);

private:
  std::string input_for(const gate_pass& p) const;

  std::uint32_t epoch_;
  std::vector<crypto::hmac_sha256> macs_;
};

} // namespace sluice::auth
