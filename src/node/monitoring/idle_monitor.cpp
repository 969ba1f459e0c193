#include "node/monitoring/idle_monitor.hpp"

#include <cstddef>

/// jemalloc's control interface. Weak, since builds with sanitizers have another allocator.
extern "C" [[gnu::weak]] int mallctl(const char* name, void* old_value, std::size_t* old_size, void* new_value,
                                     std::size_t new_size);

namespace sluice::node {

namespace {

/// jemalloc returns pages about ten seconds after they were freed, but only while their arena is in use. This applies
/// the same rule to all arenas, for which 4096 stands.
void return_unused_pages() {
  if (mallctl != nullptr)
    mallctl("arena.4096.decay", nullptr, nullptr, nullptr, 0);
}

} // namespace

idle_monitor::idle_monitor(views::read_models& models, actors::job_scheduler& jobs, actors::node_pools& pools)
    : queue_{pools.scans} {
  auto step = [&models](auto) {
    models.release_idle();
    return_unused_pages();
  };
  jobs.every(std::chrono::seconds{1}, "idle events", step, &queue_);
}

} // namespace sluice::node
