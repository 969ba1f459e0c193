// The rules for the continuous backup, for damage and crashes, and for faults of state machines.
#include "base/json/times.hpp"
#include "platform/diagnosis/diagnose.hpp"

namespace sluice::diagnosis {

namespace {

std::string entry_of(const fault_observation& f) {
  return "entry " + std::to_string(f.index) + " of partition " + std::to_string(f.partition);
}

} // namespace

findings diagnose_continuous_backup(const observation& o) {
  constexpr std::chrono::days verification_age_max{8};
  const auto& b = o.node.continuous_backup;
  findings out;
  if (b.lag > backup_lag_max || (!b.copied_until && !b.failure.empty())) // a restart must not hide a failure
    add(out, code::backup_lagging,
        "this node's continuous backup " +
            (b.copied_until ? "ends at " + json::to_text(*b.copied_until) : "is not complete yet"),
        "check the destination; see: sluicectl backup list")
        .detail = b.failure.empty() ? b.maintenance_failure : b.failure;
  else if (!b.maintenance_failure.empty())
    add(out, code::backup_maintenance_failing,
        "this node cannot check its backup, make a base backup, or delete expired ones",
        "check the destination; see: sluicectl backup list")
        .detail = b.maintenance_failure;
  for (auto& f : out)
    f.node = o.readiness.node;
  if (b.verified && (!b.verification_failure.empty() || o.node.now - *b.verified > verification_age_max))
    add(out, code::backup_unverified,
        "the continuous backup " +
            std::string{b.verification_failure.empty() ? "was last verified" : "failed its verification"} + " at " +
            json::to_text(*b.verified),
        "on the machine with the private key, run: sluicectl backup verify --from DESTINATION --restore-identity FILE")
        .detail = b.verification_failure;
  else if (!b.unverified_recipients.empty())
    add(out, code::backup_unverified, "the continuous backup was never verified with the key of a backup-recipient",
        "on the machine with that private key, run: sluicectl backup verify --from DESTINATION --restore-identity FILE")
        .detail = b.unverified_recipients.front();
  if (b.is_on_data_disk)
    add(out, code::backup_on_data_disk, "a node's continuous backup is on the disk that has its data",
        "mount the backup's disk, or set backup-destination to another disk or a bucket")
        .detail = "node " + o.readiness.node;
  if (b.is_needed)
    add(out, code::backup_not_continuous, "a member of this live cluster has no continuous backup",
        "set backup-destination on every member, or set it to none")
        .detail = "node " + o.readiness.node;
  return out;
}

findings diagnose_store(const observation& o) {
  constexpr std::chrono::hours repair_shown{1};
  const auto& s = o.node.store;
  findings out;
  if (!s.damage.empty()) {
    bool is_alone = o.cluster.replication == 1;
    add(out, code::store_damaged, "files of this node's store are damaged",
        !s.obstacle.empty() ? "check the disk. The node cannot repair itself; see: sluicectl cluster status"
        : is_alone          ? "check the disk, and restart the node: it then repairs what it can"
                   : "check the disk, and keep the other nodes running: it repairs itself once they can do without it")
        .detail = s.obstacle.empty() ? s.damage : s.damage + "; " + s.obstacle;
  } else if (s.repaired_at && o.node.now - *s.repaired_at < repair_shown) {
    add(out, code::store_repaired, "this node replaced its damaged store at " + json::to_text(*s.repaired_at),
        "check the disk")
        .detail = s.repaired_damage;
  }
  if (s.restarts >= crashes_min)
    add(out, code::node_crashing,
        "this node has restarted " + std::to_string(s.restarts) + " times in " + std::to_string(crash_window.count()) +
            " minutes without a clean stop",
        "find the cause in its log, and in the kernel's if it ran out of memory");
  return out;
}

findings diagnose_faults(const observation& o) {
  findings out;
  for (const auto& stall : o.node.stalls) {
    auto& f =
        add(out, code::entry_failing,
            "this node cannot execute " + entry_of(stall) + ", which fails in event " + stall.event,
            stall.awaits_voters ? "start the members that are down; the event is then suspended, and the others go on"
                                : "run a version of sluiced without this fault; see the runbook");
    f.node = o.readiness.node;
    f.subject = "partition " + std::to_string(stall.partition);
    f.detail = stall.cause;
  }
  for (const auto& fault : o.cluster.suspensions) {
    auto& f =
        add(out, code::event_suspended, "event " + fault.event + " is suspended after a fault in " + entry_of(fault),
            "see the runbook, then: sluicectl event release " + fault.event);
    f.subject = "event " + fault.event;
    f.detail = fault.cause;
  }
  return out;
}

} // namespace sluice::diagnosis
