#include "actors/runtime.hpp"

#include <caf/all.hpp>

#include <cstdint>

namespace sluice::actors {

runtime::runtime(unsigned threads) : config_{std::make_unique<caf::actor_system_config>()} {
  // Measured on few cores: one global job queue is much faster than work stealing, and idle workers cost wake-ups.
  config_->set("scheduler.policy", caf::atom("sharing"));
  config_->set("scheduler.max-threads", static_cast<std::int64_t>(threads));
  system_ = std::make_unique<caf::actor_system>(*config_);
}

runtime::~runtime() = default;

void runtime::stop() {
  system_.reset();
}

} // namespace sluice::actors
