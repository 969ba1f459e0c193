// A replica that waits before a faulty entry: what it has heard from the others, and what follows from that.
#pragma once

#include "base/core/time/time.hpp"
#include "cluster/partition/entry_fault.hpp"

#include <map>
#include <optional>
#include <set>

namespace sluice::partition {

/// Owned by one partition core.
class stall {
public:
  stall(node_id self, const fault_report& own, host_time now) : self_{self}, reports_{{self, own}}, began_{now} {}

  const fault_report& own() const { return reports_.at(self_); }

  /// Ignores reports about other entries.
  void hear(node_id from, const fault_report& report);

  /// The node has a new process, which may have lost its disk.
  void forget(node_id node) {
    if (node != self_)
      reports_.erase(node);
  }

  /// Whether the replica should repeat its report and act.
  bool take_turn(host_time now);

  host_time next_turn() const { return next_turn_; }

  /// The faults to suspend, if no voter can have acknowledged the entry; otherwise none.
  std::vector<entry_fault> decision(const std::set<node_id>& voters, host_time now) const;

  /// Whether another replica has executed the entry as it is. The log up to `searched` has no decision about it.
  bool is_completed_elsewhere(log_index searched) const { return completed_by_ && *completed_by_ <= searched; }

  /// No decision can follow any more.
  void give_up();

  bool has_given_up() const { return has_given_up_; }

  /// Whether a majority has checkpoints after the entry, so that this replica can delete its data and copy one.
  bool can_be_replaced(const std::set<node_id>& voters) const;

  /// A voter that may be able to lead instead. Released versions send no reports, so the silent ones take turns.
  std::optional<node_id> take_successor(const std::set<node_id>& voters, host_time now);

  log_term decided_in = 0; // the term in which this replica has proposed a decision

private:
  std::optional<fault_stage> stage_of(node_id node) const;

  node_id self_;
  std::map<node_id, fault_report> reports_;
  std::optional<log_index> completed_by_; // the lowest commit index of a replica that had executed the entry
  bool has_given_up_ = false;
  host_time began_;
  host_time next_turn_{};
  std::size_t transfers_ = 0;
  host_time transferred_ = began_;
};

} // namespace sluice::partition
