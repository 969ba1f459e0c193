// This node's status, for other nodes and for Prometheus.
#include "node/node.hpp"

#include "domain/feature_level.hpp"
#include "version/version.hpp"

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <thread>

#include <sys/statvfs.h>
#include <unistd.h>

namespace sluice::node {

namespace {

/// This process's resident memory, in bytes.
std::uint64_t memory_in_use() {
  std::ifstream statm{"/proc/self/statm"};
  std::uint64_t total = 0;
  std::uint64_t resident = 0;
  statm >> total >> resident;
  return resident * static_cast<std::uint64_t>(sysconf(_SC_PAGESIZE));
}

void describe(const partition::status& s, std::uint32_t partition, proto::NodeStatus::Replica& out) {
  out.set_partition(partition);
  out.set_term(s.consensus.term);
  out.set_leader(s.consensus.leader.value);
  out.set_leading(s.leading);
  out.set_applied(s.applied);
  out.set_commit(s.consensus.commit_index);
  out.set_last(s.consensus.last_index);
  out.set_checkpoint(s.checkpoint_index);
  out.set_hash(s.state_hash);
  out.set_rejoining(s.consensus.rejoining);
  out.set_halted(s.halted);
  out.set_moving_slots(static_cast<std::uint32_t>(s.moving_slots));
  out.set_first(s.consensus.first_index);
  out.set_active_entities(s.active_entities);
  out.set_open_effects(s.open_effects);
  out.set_members_index(s.consensus.members_index);
  out.set_members_term(s.consensus.members_term);
  for (auto v : s.consensus.members.voters)
    out.mutable_members()->add_voters(v.value);
  for (auto l : s.consensus.members.learners)
    out.mutable_members()->add_learners(l.value);
}

} // namespace

disk_room node::room_on_disk() const {
  struct statvfs disk {};

  if (::statvfs(config_.data.c_str(), &disk) != 0)
    return {};
  return {disk.f_bavail * disk.f_frsize, (disk.f_blocks - disk.f_bfree) * disk.f_frsize};
}

proto::NodeStatus node::own_status() const {
  proto::NodeStatus status;
  status.set_version(program_version());
  status.set_feature_level(domain::feature_level());
  status.set_serving(serving_ && !stopping_);
  status.set_memory(memory_in_use());
  status.set_memory_full(edge_.crowded);
  if (auto away = provider_->away_since())
    status.set_payments_away_since_ms(to_ms(*away));
  status.set_connections(edge_.figures.connections);
  status.set_load_percent(load_percent_);
  status.set_disk_full(edge_.disk_full);
  auto disk = room_on_disk();
  status.set_disk_free(disk.free);
  status.set_disk_used(disk.used);
  auto all = seen();
  for (std::uint32_t p = 0; p < all.size(); ++p)
    describe(all[p], p, *status.add_replicas());
  return status;
}

std::string node::metrics(bool with_money) {
  return metrics_text(edge_, models_, seen(), *log_, *store_, desk_figures_, *provider_, *bridge_services_, *cluster_,
                      certificates_.ends(), consumers_->figures(), with_money);
}

} // namespace sluice::node
