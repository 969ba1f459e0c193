// Frees the memory of events that nobody uses, and returns unused memory to the operating system.
#pragma once

#include "actors/job_scheduler.hpp"
#include "actors/node_pools.hpp"
#include "platform/views/read_models.hpp"

namespace sluice::node {

class idle_monitor {
public:
  idle_monitor(views::read_models& models, actors::job_scheduler& jobs, actors::node_pools& pools);

  void stop() { queue_.stop(); }

private:
  actors::task_queue queue_;
};

} // namespace sluice::node
