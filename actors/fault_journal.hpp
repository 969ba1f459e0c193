// Tells a node's next process in which log entry this one failed, and how far each replica had come.
//
// The file is mapped into memory, so a write costs no system call and survives any end of the process. It does not survive a
// loss of power, so it counts only until the machine restarts.
#pragma once

#include "actors/fault_site.hpp"
#include "cluster/partition/entry_fault.hpp"

#include <filesystem>
#include <optional>

namespace sluice::actors {

/// One for each process; it installs the handlers of fatal signals.
class fault_journal {
public:
  /// `start` counts the node's processes. Throws std::system_error.
  fault_journal(const std::filesystem::path& file, std::uint64_t start, const std::string& build);
  ~fault_journal();
  fault_journal(const fault_journal&) = delete;
  fault_journal& operator=(const fault_journal&) = delete;

  /// Call it once for each replica, before that starts. Adds the last process's fault to `records`.
  /// `last_index`: of the replica's log.
  void resume(partition_id partition, log_index last_index, std::vector<partition::fault_record>& records);

  /// Call it before any result of the entry leaves. For one thread per partition.
  void note_completed(partition_id partition, log_index index);

  struct content;

private:
  content* mapped_ = nullptr;
  std::optional<std::pair<partition_id, partition::fault_record>> last_fault_;
};

/// Gives the calling thread a stack for signal handlers, so that a stack overflow is recorded too. Cheap when repeated.
void use_signal_stack();

} // namespace sluice::actors
