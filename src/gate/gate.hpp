// A reverse proxy that keeps people in line before a site: a process of its own, so that a slow site costs the engine nothing.
#pragma once

#include "gate/settings.hpp"

#include <memory>
#include <string>

namespace sluice::gate {

/// Runs from its constructor, which throws std::runtime_error if the port or the certificate cannot be used, to its end.
class gate {
public:
  explicit gate(settings s);
  ~gate();

  /// Reloads the certificate for new connections. Returns the error, if any; the old one then stays in use.
  std::string reload_certificate();

private:
  struct machinery;
  std::unique_ptr<machinery> machinery_;
};

} // namespace sluice::gate
