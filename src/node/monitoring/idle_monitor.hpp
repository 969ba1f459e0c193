// Frees the memory of events that nobody uses, and returns unused memory to the operating system.
#pragma once

#include "actors/job_scheduler.hpp"
#include "platform/views/read_models.hpp"

namespace sluice::node {

class idle_monitor {
public:
  idle_monitor(views::read_models& models, actors::job_scheduler& jobs);

  void stop() { worker_.stop(); }

private:
  actors::worker worker_{"idle-events", 10};
};

} // namespace sluice::node
