// The console's sessions: a signed cookie that stands for an API key. No node stores anything about them.
#pragma once

#include "base/core/time/time.hpp"
#include "base/crypto/crypto.hpp"
#include "domain/publications.hpp"
#include "platform/auth/credentials.hpp"

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::auth {

struct admin_session {
  static constexpr std::chrono::minutes cookie_life{30};
  static constexpr std::chrono::hours life_max{24}; // renewals included

  domain::key_entry key;
  std::string csrf_token; // the page keeps it; the cookie is valid only together with it
  wall_time began;
  wall_time expires;

  static admin_session begin(domain::key_entry key, wall_time now);
  void renew(wall_time now);
};

/// Each session has its own cookie: browsers share cookies between the ports of a host, but not the page's storage.
std::string session_cookie_name(std::string_view csrf_token);

/// Signs and verifies cookies. Not thread-safe.
class session_cookie_signer {
public:
  /// The newest cluster key signs, and all verify.
  explicit session_cookie_signer(const credentials& secrets);

  /// "NAME:BEGAN:EXPIRES:MAC". The MAC also covers the CSRF token and the key's hash.
  std::string cookie_value(const admin_session& session);

  /// Empty unless the cookie was made for this token and one of `keys`, and has not expired.
  std::optional<admin_session> verify(std::string_view cookie, std::string_view csrf_token,
                                      std::span<const domain::key_entry> keys, wall_time now);

private:
  std::vector<crypto::hmac_sha256> secrets_;
};

} // namespace sluice::auth
