// Marks the log entry that a thread is executing, so that a fatal signal can be attributed to it.
#pragma once

#include "base/core/entity.hpp"

namespace sluice::actors {

/// Plain data, for a signal handler.
struct fault_site {
  partition_id partition;
  log_index index = 0; // 0: the thread executes no entry
  event_number event = {};
  entity_kind kind{};
};

/// Clear it before a failure that omitting commands must not hide, such as a lack of memory or an unknown command.
inline thread_local fault_site current_fault_site{};

class fault_scope {
public:
  fault_scope(partition_id partition, log_index index, const entity_ref& entity) {
    current_fault_site = {partition, index, entity.event, entity.kind};
  }

  ~fault_scope() { current_fault_site = {}; }

  fault_scope(const fault_scope&) = delete;
  fault_scope& operator=(const fault_scope&) = delete;
};

} // namespace sluice::actors
