#include "node/services/cluster_admin_service.hpp"

#include "base/crypto/crypto.hpp"
#include "platform/auth/tokens.hpp"
#include "platform/diagnosis/finding_json.hpp"

namespace sluice::node {

namespace {

void write_peer_metrics(metrics::scrape& out, control::cluster& peers) {
  auto lines = peers.lines().count();
  auto* transfer = peers.desk().transfer();
  auto transfers = transfer ? transfer->count() : actors::snapshot_transfer::figures{};
  auto desk = peers.desk().count();
  out.counter("sluice_peer_sent_bytes_total", "sent to other nodes", lines.bytes_sent);
  out.counter("sluice_peer_received_bytes_total", "received from other nodes", lines.bytes_received);
  out.counter("sluice_peer_sent_envelopes_total", "envelopes sent to other nodes", lines.envelopes_sent);
  out.counter("sluice_peer_received_envelopes_total", "envelopes received", lines.envelopes_received);
  out.counter("sluice_peer_refused_total", "messages dropped because no connection was open or its queue was full",
              lines.refused);
  out.counter("sluice_peer_lines_lost_total", "connections to other nodes that were lost", lines.lines_lost);
  out.gauge("sluice_peer_queued_bytes", "waiting for other nodes", lines.queued);
  out.counter("sluice_peer_nonsense_total", "invalid messages from other nodes", desk.nonsense);
  out.counter("sluice_peer_packed_bytes_total", "of entries sent to catch up, before they were compressed",
              desk.packed);
  out.counter("sluice_peer_packed_to_bytes_total", "of the same, after", desk.packed_to);
  out.counter("sluice_snapshots_pulled_total", "checkpoints fetched from other nodes", transfers.pulled);
  out.counter("sluice_snapshots_failed_total", "checkpoints that could not be fetched", transfers.failed);
  out.counter("sluice_snapshot_parts_given_total", "parts of checkpoints given to other nodes", transfers.parts_given);
  out.counter("sluice_snapshot_bytes_taken_total", "of checkpoints fetched, compressed", transfers.bytes_taken);
  out.gauge("sluice_snapshots_pulling", "checkpoints being fetched", transfers.pulling);
}

} // namespace

cluster_admin_service::cluster_admin_service(const parts& p) : parts_{p} {
  p.metrics.add([this](metrics::scrape& out) { write_peer_metrics(out, parts_.peers); });
}

std::string cluster_admin_service::describe() const {
  return parts_.peers.describe(diagnosis::to_json(parts_.health.findings(rpc::audience::operators)));
}

void cluster_admin_service::move(event_number event, partition_id to, rpc::on_moved done) {
  if (parts_.backups.is_running())
    return done(rpc::move_state::not_now, "this node is making a backup; try again when it is done");
  parts_.peers.move(event, to, done);
}

std::string cluster_admin_service::renew_keys(const std::string& wrapped) const {
  auto opened = crypto::unseal(parts_.who.seal_key, wrapped);
  return opened ? crypto::seal(parts_.who.seal_key, auth::key_ring::renewed(*opened)) : std::string{};
}

} // namespace sluice::node
