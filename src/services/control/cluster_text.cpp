// The cluster as JSON, from what this node sees and the latest statuses of the others.
#include "base/json/document.hpp"
#include "base/json/times.hpp"
#include "platform/version/version.hpp"
#include "services/control/cluster.hpp"
#include "services/control/cluster_observer.hpp"
#include "services/control/partition_summary.hpp"

namespace sluice::control {

namespace {

const char* word(domain::node_state state) {
  switch (state) {
  case domain::node_state::active:
    return "ACTIVE";
  case domain::node_state::draining:
    return "DRAINING";
  case domain::node_state::removed:
    return "REMOVED";
  }
  return "";
}

void write_node(json::json_writer& w, const domain::node_entry& n, const node_statuses& known, bool reachable) {
  auto said = known.find(n.id);
  w.begin_object().field("id", n.id.value).field("name", n.name);
  w.field("role", n.role == domain::node_role::bridge ? "BRIDGE" : "MEMBER").field("state", word(n.state));
  w.field("peerAddress", n.peer_address).field("httpAddress", n.http_address).field("version", n.version);
  w.field("generation", n.generation).field("reachable", reachable);
  if (!n.zone.empty())
    w.field("zone", n.zone);
  if (n.has_data() && n.liveness == domain::liveness::dead)
    w.field("dead", true);
  if (said != known.end()) {
    const auto& s = *said->second;
    std::size_t leads = 0;
    for (const auto& r : s.replicas())
      leads += r.leading() ? 1 : 0;
    w.field("serving", s.serving()).field("leads", leads).field("diskFreeBytes", s.disk_free());
    w.field("diskUsedBytes", s.disk_used()).field("memoryBytes", s.memory()).field("connections", s.connections());
    w.field("loadPercent", s.load_percent()).field("memoryFull", s.memory_full());
    w.field("featureLevel", s.feature_level());
    if (s.settings_revision() > 0 && !s.awaits_restart())
      w.field("settingsRevision", s.settings_revision());
    if (s.payments_away_since_ms() > 0)
      w.field("paymentProviderAwaySince", json::to_text(wall_time_from_ms(s.payments_away_since_ms())));
  }
  w.end_object();
}

void write_partition(json::json_writer& w, const partition_summary& p) {
  const auto& s = *p.status;
  w.begin_object().field("id", p.id).field("leader", p.leader.value);
  w.field("term", s.term()).field("index", s.applied()).field("commitIndex", s.commit());
  w.field("checkpointIndex", s.checkpoint()).field("firstIndex", s.first());
  w.field("lag", s.commit() - s.applied()).field("activeEntities", s.active_entities());
  w.field("movingSlots", s.moving_slots()).field("openEffects", s.open_effects());
  w.field("stateHash", std::to_string(s.hash()));
  w.key("replicas").begin_array();
  for (const auto& r : p.replicas) {
    w.begin_object().field("node", r.node.value).field("kind", r.is_voter ? "VOTER" : "LEARNER");
    w.field("index", r.status->applied()).field("lag", r.lag);
    w.field("rejoining", r.status->rejoining()).field("halted", r.status->halted());
    w.field("stateHash", std::to_string(r.status->hash())).end_object();
  }
  w.end_array();
  w.key("voters").begin_array();
  for (auto voter : p.voters)
    w.number(voter.value);
  w.end_array().end_object();
}

} // namespace

std::string cluster::describe(std::string_view findings_json) const {
  auto view = observer_->view();
  const auto& catalogue = view.catalogue;
  auto known = observer_->fresh_statuses();
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("clusterId", catalogue->cluster_id).field("epoch", catalogue->epoch);
  w.field("version", version::program_version()).field("replication", catalogue->replication);
  w.field("featureLevel", catalogue->feature_level).field("answeredBy", parts_.who->name);
  w.field("repairAfterSeconds", catalogue->repair_after_seconds);
  if (!catalogue->sealed_settings.empty())
    w.field("settingsRevision", catalogue->settings_revision);
  w.key("nodes").begin_array();
  for (const auto& n : catalogue->nodes)
    write_node(w, n, known, is_responsive(view, n.id));
  w.end_array();
  w.key("partitions").begin_array();
  for (const auto& partition : summarise_partitions(known))
    write_partition(w, partition);
  w.end_array().key("findings").raw(findings_json).end_object();
  return text;
}

} // namespace sluice::control
