// Executes a partition's log into a store, without a node. Its core follows a leader that does not exist, and is no voter. It can
// therefore never lead, and only leaders call payment providers.
#pragma once

#include "actors/entity_shell.hpp"
#include "base/storage/log_store.hpp"
#include "cluster/partition/core.hpp"
#include "cluster/partition_map.hpp"

#include <unordered_map>

namespace sluice::backup {

/// All functions throw restore_error.
class offline_replica {
public:
  /// Starts from the store's checkpoint, if it has one, whose membership all later checkpoints keep.
  offline_replica(storage::log_store& store, partition_id partition, const partition_map& assigned);

  /// Executes the next entry. `payload` is null if it has no commands.
  void execute(log_term term, std::shared_ptr<const std::string> payload);
  /// Adds an entry that was not in the log, and executes it at no lower feature level and no earlier time.
  void append(const entity_ref& to, std::string command, std::uint32_t level, wall_time at = {});
  /// Afterwards, a node can start from the store.
  void take_checkpoint();

  const partition::core& core() const { return core_; }

private:
  void run(partition::input first);
  void call_entities(partition::outputs& out);
  void write(partition::outputs& out);
  void write_buffered();

  storage::log_store& store_;
  partition_id partition_;
  partition::core core_;
  log_term term_ = 0;
  std::string members_;
  std::deque<partition::input> inputs_;
  std::unordered_map<entity_ref, std::unique_ptr<actors::entity_shell>> entities_;
  std::uint64_t checkpoint_ = 0; // that is being taken
  std::vector<storage::piece_write> pieces_;
  std::vector<storage::feed_write> feed_;
  std::vector<std::pair<entity_ref, std::uint32_t>> replaced_; // pieces whose older versions can go
};

} // namespace sluice::backup
