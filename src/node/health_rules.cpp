#include "node/health_rules.hpp"

namespace sluice::node {

namespace {

/// A partition that is leaderless for long is only a warning while others are served: every node lacks it, so a load
/// balancer has no better choice.
void add_partition_reasons(const readiness_observation& o, std::vector<std::string>& reasons) {
  if (o.are_replicas_starting)
    reasons.emplace_back("partitions are starting");
  bool are_all_leaderless = o.leaderless.size() == o.has_leader.size();
  for (std::uint32_t p = 0; p < o.has_leader.size(); ++p)
    if (are_all_leaderless || (!o.has_leader[p] && !o.leaderless.contains(p)))
      reasons.push_back("partition " + std::to_string(p) + " has no leader");
}

void add_event_reasons(const readiness_observation& o, std::vector<std::string>& reasons) {
  for (const auto& event : o.unloaded_events)
    if (!o.leaderless.contains(event.partition))
      reasons.push_back("event " + event.slug + " is not loaded yet");
}

void add_sale_warnings(const sale_observation& sale, std::vector<std::string>& warnings) {
  auto add = [&](const std::string& what) { warnings.push_back("event " + sale.id + what); };
  if (sale.payments_stuck > 0)
    add(" has payments whose outcome is unknown: " + std::to_string(sale.payments_stuck) +
        " (sluicectl deadletter list)");
  if (sale.has_mismatches)
    add(std::string{sale.has_stopped_blocks ? " does not add up, and blocks are off sale" : " does not add up"} +
        " (sluicectl reconcile " + sale.id + ")");
  if (sale.is_before_opening && !sale.warm_up_failure.empty())
    add(" failed its warm-up: " + sale.warm_up_failure +
        (sale.requires_warm_up ? "; it opens once that is mended, or by `sluicectl event open`" : ""));
}

} // namespace

std::vector<std::string> reasons_not_ready(const readiness_observation& o) {
  if (o.is_removed)
    return {"this node was removed from its cluster"}; // any other reason follows from that
  std::vector<std::string> reasons;
  add_partition_reasons(o, reasons);
  if (o.is_stopping)
    reasons.emplace_back("the node is stopping");
  if (!o.has_keys)
    reasons.emplace_back(o.awaits_comparison ? "sales are being compared with the payment provider"
                         : o.is_first_start  ? "the cluster is not founded yet"
                                             : "the cluster's shared keys have not arrived yet");
  if (!o.has_served) // later, a new event that is still loading does not make the node unready
    add_event_reasons(o, reasons);
  return reasons;
}

bool is_loaded(const readiness_observation& o) {
  std::vector<std::string> reasons;
  add_partition_reasons(o, reasons);
  add_event_reasons(o, reasons);
  return reasons.empty();
}

std::vector<std::string> warnings_for(const warning_observation& o) {
  auto all = o.certificate_warnings;
  all.insert(all.end(), o.consumer_warnings.begin(), o.consumer_warnings.end());
  for (const auto& sale : o.sales)
    add_sale_warnings(sale, all);
  for (const auto& name : o.unreachable_nodes)
    all.push_back("node " + name + " cannot be reached");
  for (const auto& rejected : o.rejected_nodes)
    all.push_back(
        "a node is turned away, " + rejected +
        ". If this cluster was recovered or restored from that one's data, stop it: both sell the same seats");
  if (o.is_memory_full)
    all.emplace_back("the memory limit is nearly reached: nobody new can join this node's waiting lines");
  if (o.disk.low || o.disk.full)
    all.push_back("the disk has " + std::to_string(o.disk_free >> 20) + " MiB left" +
                  (o.disk.full ? ": nobody new can join lines led by this node" : "") +
                  "; the node stops when it is full");
  return all;
}

} // namespace sluice::node
