#include "node/services/backup_coverage.hpp"

#include "base/core/text/comma_list.hpp"
#include "base/core/time/wall_clock.hpp"
#include "base/json/document.hpp"
#include "base/json/times.hpp"
#include "node/monitoring/health_observation.hpp"
#include "platform/diagnosis/diagnose.hpp"
#include "services/control/partition_summary.hpp"

#include <algorithm>
#include <limits>

namespace sluice::node {

namespace {

constexpr auto not_restorable = std::numeric_limits<std::int64_t>::max();

/// Times in milliseconds; 0: not yet.
struct backup_span {
  std::int64_t from = not_restorable;
  std::int64_t until = 0;
  std::int64_t base = 0;
};

struct backup_coverage {
  std::optional<backup_span> common;
  std::set<std::uint32_t> missing; // no running voter has a backup
  std::set<std::uint32_t> stalled;
};

backup_coverage coverage_of(const control::node_statuses& statuses, std::uint32_t partitions) {
  backup_coverage all;
  for (std::uint32_t p = 0; p < partitions; ++p)
    all.missing.insert(p);
  for (const auto& p : control::summarise_partitions(statuses)) {
    std::optional<backup_span> best;
    for (const auto& replica : p.replicas) {
      const auto& status = *statuses.at(replica.node);
      if (!replica.is_voter || status.backup().destination().empty())
        continue;
      all.missing.erase(p.id);
      if (replica.status->rejoining()) // it has lost entries, so its backup proves nothing about this partition
        continue;
      const auto& b = status.backup();
      auto other = best.value_or(backup_span{});
      best = {std::min(other.from, b.restorable_from_ms() > 0 ? b.restorable_from_ms() : not_restorable),
              std::max(other.until, b.copied_until_ms()), std::max(other.base, b.base_ms())};
    }
    if (!best && !all.missing.contains(p.id))
      all.stalled.insert(p.id);
    if (best) {
      if (best->until != 0 && wall_time_from_ms(best->until) + diagnosis::backup_lag_max < wall_now())
        all.stalled.insert(p.id);
      auto other = all.common.value_or(*best);
      all.common = {std::max(other.from, best->from), std::min(other.until, best->until),
                    std::min(other.base, best->base)};
    }
  }
  return all;
}

} // namespace

std::string describe_continuous_backup(const control::cluster_observer& observer, std::uint32_t partitions) {
  auto statuses = observer.fresh_statuses();
  std::string destination;
  std::int64_t verified = 0;
  std::map<std::string, std::string> failures; // the nodes that have each
  for (const auto& [node, status] : statuses) {
    const auto& b = status->backup();
    if (!b.destination().empty() && (destination.empty() || status == observer.own_status()))
      destination = b.destination();
    verified = std::max(verified, b.verified_ms());
    for (const auto& failure : b.failures())
      append_to_list(failures[failure], observer.name_of(node));
  }
  std::string text;
  if (destination.empty())
    return text;
  auto coverage = coverage_of(statuses, partitions);
  auto separate = diagnosis::nodes_with_separate_backups(observe_cluster(observer.view(), statuses));
  for (const auto& name : separate)
    append_to_list(failures["the destination is a different folder on each node"], name);
  auto span = coverage.missing.empty() && separate.empty() ? coverage.common.value_or(backup_span{}) : backup_span{};
  json::json_writer w{text};
  w.begin_object().field("destination", destination);
  for (const auto& [name, ms] : {std::pair{"restorableFrom", span.from},
                                 {"copiedUntil", span.until},
                                 {"baseBackupAt", span.base},
                                 {"verifiedAt", verified}})
    if (ms != 0 && ms != not_restorable)
      w.field(name, json::to_text(wall_time_from_ms(ms)));
  w.key("failures").begin_array();
  for (const auto& [failure, nodes] : failures)
    w.string(statuses.size() > 1 ? std::string{failure}.append(" (on ").append(nodes).append(")") : failure);
  w.end_array().key("missingPartitions").begin_array();
  coverage.missing.merge(coverage.stalled);
  for (auto partition : coverage.missing)
    w.number(partition);
  w.end_array().end_object();
  return text;
}

} // namespace sluice::node
