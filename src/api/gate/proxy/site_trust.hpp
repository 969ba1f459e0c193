// How the gate verifies the certificates of HTTPS sites.
#pragma once

#include "api/gate/proxy/stream.hpp"
#include "api/gate/settings.hpp"

#include <memory>
#include <mutex>
#include <string>

namespace sluice::gate {

/// Thread-safe.
class site_trust {
public:
  /// Throws std::runtime_error if the CA file cannot be used.
  explicit site_trust(const settings& how);

  /// Trusts the CA file, or else the system's CAs, which are read on first use.
  std::shared_ptr<asio::ssl::context> context();
  /// The name that the site's certificate must have, and that SNI asks for.
  const std::string& name_of(const web_address& site) const;
  /// For new connections. Throws std::runtime_error; the previous CAs then stay in use.
  void reload();

private:
  const settings& how_;
  std::mutex lock_;
  std::shared_ptr<asio::ssl::context> context_;
};

} // namespace sluice::gate
