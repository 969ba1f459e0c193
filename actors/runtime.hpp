// A CAF actor system with its configuration.
#pragma once

#include <caf/fwd.hpp>

#include <memory>

namespace sluice::actors {

class runtime {
public:
  /// The threads have `name` in `top -H`.
  runtime(const char* name, unsigned threads);
  ~runtime();

  caf::actor_system& system() { return *system_; }

  /// Waits until all actors have ended, then ends the threads.
  void stop();

private:
  std::unique_ptr<caf::actor_system_config> config_;
  std::unique_ptr<caf::actor_system> system_;
};

} // namespace sluice::actors
