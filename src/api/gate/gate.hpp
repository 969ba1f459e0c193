// A reverse proxy that puts a queue in front of a site. It is a process of its own, so a slow site costs the nodes nothing.
#pragma once

#include "api/gate/settings.hpp"

#include <cstddef>
#include <memory>
#include <string>

namespace sluice::gate {

/// Serves from its constructor, which throws std::runtime_error if the port or a certificate cannot be used, to its
/// destructor, which cuts the remaining connections. Call its functions from one thread.
class gate {
public:
  explicit gate(settings s);
  ~gate();

  // These apply to new connections. They return the error, if any; the previous files then stay in use.
  std::string reload_certificate();
  std::string reload_site_ca();

  /// Reloads the rules file if asked to, or if it has changed and then stayed the same from one call to the next, so
  /// that a half-written file does not take effect. After an error the previous rules stay in force.
  void look_at_rules(bool is_requested);

  /// Frees the port, and ends idle connections and endless streams. Requests in flight go on. Call it once.
  void begin_drain();
  std::size_t open_connections() const;

private:
  struct machinery;
  std::unique_ptr<machinery> machinery_;
};

} // namespace sluice::gate
