#include "actors/runtime.hpp"

#include "actors/scheduler.hpp"

#include <caf/all.hpp>

#include <cstdint>

namespace sluice::actors {

runtime::runtime(const char* name, unsigned threads) : config_{std::make_unique<caf::actor_system_config>()} {
  config_->module_factories.emplace_back([name](caf::actor_system& system) { return new scheduler{system, name}; });
  config_->set("scheduler.max-threads", static_cast<std::int64_t>(threads));
  system_ = std::make_unique<caf::actor_system>(*config_);
}

runtime::~runtime() = default;

void runtime::stop() {
  system_.reset();
}

} // namespace sluice::actors
