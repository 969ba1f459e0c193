// The console's sessions: a signed cookie that stands for an API key or a login. No node stores them.
#pragma once

#include "base/core/time/time.hpp"
#include "base/crypto/crypto.hpp"
#include "domain/model/publications.hpp"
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

  /// Begins the `key.name` of a session of staff, whose sealed login follows. No key's name has it.
  static constexpr char login_mark = '@';

  domain::key_entry key;
  std::string csrf_token; // the page keeps it; the cookie is valid only together with it
  wall_time began;
  wall_time expires;

  static admin_session begin(domain::key_entry key, wall_time now);
  void renew(wall_time now);
  /// What signing out ends.
  login_ref ref() const;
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

  /// Empty unless the cookie was made for this token and a login or one of `keys`, and has not expired.
  std::optional<admin_session> verify(std::string_view cookie, std::string_view csrf_token,
                                      std::span<const domain::key_entry> keys, wall_time now);

private:
  std::vector<crypto::hmac_sha256> secrets_;
};

} // namespace sluice::auth
