#include "node/replicas/startup_job.hpp"

#include "base/core/assert.hpp"
#include "base/core/hash/hash.hpp"
#include "base/crypto/crypto.hpp"
#include "base/logging/logging.hpp"

namespace sluice::node {

startup_job::startup_job(const parts& p)
    : parts_{p}, key_recovery_{{p.settings.data, p.who.name, p.folder.store(), p.models, p.routes}} {
  p.jobs.add(
      "startup", [this](time_point now) { return step(now); }, &queue_);
  p.jobs.every(milliseconds{100}, "signing keys", [this](time_point) { refresh_keys(); });
  p.jobs.add("moved events", [this](time_point) -> std::optional<milliseconds> {
    if (parts_.health.has_served())
      return std::nullopt;
    locate_missing_events();
    return std::chrono::seconds{1};
  });
  p.jobs.every(
      milliseconds{500}, "admin key recovery", [this](time_point) { recover_key(); }, &queue_);
}

/// Waits for the bootstrap, which may delete earlier keys. It does not wait for readiness: an operator may need the key to
/// fix the node.
void startup_job::recover_key() {
  if (auto catalogue = parts_.models.catalogue(); catalogue->founded && catalogue->epoch >= parts_.who.founding_epoch)
    key_recovery_.step();
}

/// A node does not wait for the events of a leaderless partition. After a restart it may not know that an event has moved
/// to one; asking the partition that the event came from corrects its router.
void startup_job::locate_missing_events() {
  constexpr std::size_t calls_max = 256;
  auto leaderless = parts_.peers.leaderless();
  if (leaderless.empty())
    return;
  std::size_t calls = 0;
  for (const auto& event : parts_.models.not_loaded())
    if (!leaderless.contains(parts_.routes.partition_of(event.number).value) && ++calls <= calls_max)
      parts_.peers.place(event.number, [](const auto&) {});
}

void startup_job::refresh_keys() {
  if (parts_.health.has_served())
    install_keys();
}

std::optional<milliseconds> startup_job::step(time_point now) {
  began_ = began_.value_or(now);
  install_keys();
  if (!parts_.health.has_served() && parts_.health.not_ready().empty()) {
    parts_.health.mark_serving();
    auto listen = parts_.server.endpoint();
    logging::info("node.ready name={} listen={}:{} peers={} partitions={} data={} took-ms={}", parts_.who.name,
                  listen.address().to_string(), listen.port(), parts_.peers.peer_address(), parts_.who.partitions,
                  parts_.settings.data.string(), (now - *began_) / milliseconds{1});
  }
  if (parts_.health.has_served())
    return std::nullopt;
  return milliseconds{now - *began_ < std::chrono::seconds{10} ? 5 : 100};
}

void startup_job::install_keys() {
  std::lock_guard lock{installing_};
  const auto& who = parts_.who;
  auto catalogue = parts_.models.catalogue();
  auto keys_hash = hash_of(catalogue->wrapped_keys);
  if (!catalogue->founded || catalogue->epoch < who.founding_epoch || keys_hash == installed_hash_ ||
      catalogue->has_old_data() || awaits_comparison() || !parts_.peers.follows(*catalogue))
    return;
  auto opened = crypto::unseal(who.seal_key, catalogue->wrapped_keys);
  auto ring = opened ? auth::key_ring::parse(*opened) : std::nullopt;
  if (!ring)
    fail_stop("cluster.key does not belong to this data folder", __FILE__, __LINE__,
              "copy it from another node, or put back the one the cluster was founded with");
  parts_.server.set_secrets({catalogue->cluster_id,
                             catalogue->epoch,
                             std::make_shared<const auth::key_ring>(std::move(*ring)),
                             {who.seal_key}});
  if (!who.founded && installed_hash_ == 0)
    logging::info("cluster.founded id={} admin-key={}", catalogue->cluster_id,
                  (parts_.settings.data / "admin.key").string());
  installed_hash_ = keys_hash;
}

/// A restored cluster issues no tokens, and so sells nothing, until it has stopped the sales that may have
/// payments from after its backup.
bool startup_job::awaits_comparison() {
  auto& folder = parts_.folder;
  if (!folder.awaits_comparison())
    return false;
  auto seen = parts_.health.observe_readiness();
  auto inherited = control::load_inherited(folder.store(), parts_.who.founding_epoch);
  bool is_brief = inherited && inherited->is_to_end;
  if (!seen.is_stopping && diagnosis::is_loaded(seen) &&
      parts_.audits.is_restore_secured({folder.has_unlisted_payments(), is_brief}))
    folder.mark_compared();
  return folder.awaits_comparison();
}

} // namespace sluice::node
